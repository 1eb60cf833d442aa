//! Benchmark samples, and their comparison with budgets.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};

/// Measured values by figure name.
#[derive(Default)]
pub struct Samples(BTreeMap<String, Vec<f64>>);

impl Samples {
    /// Adds a benchmark's output: one `name: value` per line.
    pub fn add(&mut self, output: &str) -> Result<()> {
        for line in output.lines() {
            let (name, value) = line
                .rsplit_once(": ")
                .with_context(|| format!("found `{line}`, expected `name: value`"))?;
            self.0
                .entry(name.to_owned())
                .or_default()
                .push(value.parse()?);
        }
        Ok(())
    }

    pub fn median(&self, name: &str) -> Result<f64> {
        let mut values = self
            .0
            .get(name)
            .with_context(|| format!("no benchmark measured `{name}`"))?
            .clone();
        values.sort_by(f64::total_cmp);
        Ok(values[values.len() / 2])
    }
}

#[derive(Clone, Copy)]
pub enum Budget {
    AtMost(f64),
    AtLeast(f64),
    /// At most this multiple of the baseline's median.
    TimesBaseline(f64),
    /// At most this multiple of the median of another figure of the same build.
    TimesFigure(f64, &'static str),
    Unlimited,
}

/// Prints each median beside its budget, and fails if any is missed.
pub fn judge(budgets: &[(&str, Budget)], current: &Samples, baseline: &Samples) -> Result<()> {
    let mut missed = Vec::new();
    for &(name, budget) in budgets {
        let value = current.median(name)?;
        let (met, limit) = match budget {
            Budget::Unlimited => (true, "no budget".to_owned()),
            Budget::AtMost(limit) => (value <= limit, format!("at most {limit}")),
            Budget::AtLeast(limit) => (value >= limit, format!("at least {limit}")),
            Budget::TimesBaseline(factor) => (
                value <= factor * baseline.median(name)?,
                format!("at most {factor} ×"),
            ),
            Budget::TimesFigure(factor, other) => {
                let limit = factor * current.median(other)?;
                (
                    value <= limit,
                    format!("at most {limit:.2}, {factor} × {other}"),
                )
            }
        };

        let comparison = baseline.median(name).map_or(String::new(), |base| {
            format!("baseline {base:.2}, {:.2} ×", value / base)
        });
        let status = if met { "ok" } else { "MISSED" };
        println!("{name:<40}{value:>10.2}  {status:<7} {limit:<15} {comparison}");
        if !met {
            missed.push(name);
        }
    }

    ensure!(missed.is_empty(), "missed budgets: {}", missed.join("; "));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_median_decides_and_a_miss_fails() {
        let (mut current, mut baseline) = (Samples::default(), Samples::default());
        current.add("load: 1\nload: 90\nload: 12").unwrap();
        current.add("click: 6").unwrap();
        baseline.add("load: 10").unwrap();
        let met = |name, budget| judge(&[(name, budget)], &current, &baseline).is_ok();
        assert!(met("load", Budget::AtMost(12.0)) && met("load", Budget::TimesBaseline(1.25)));
        assert!(!met("load", Budget::AtMost(11.0)) && !met("load", Budget::TimesBaseline(1.1)));
        assert!(met("load", Budget::TimesFigure(2.0, "click")));
        assert!(!met("load", Budget::TimesFigure(1.9, "click")));
        assert!(!met("load", Budget::AtLeast(13.0)) && !met("unmeasured", Budget::AtMost(1.0)));
    }
}
