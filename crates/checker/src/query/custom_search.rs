//! Reads the faults, bounds and property of a custom search from [`SettingOverrides`].

use highwater_core::check::{Bounds, Budget, Fault, NoBudget, Property, Question};
use highwater_core::scenario::{Expected, SettingError};

use super::{InvalidParameter, SettingOverrides};

impl SettingOverrides {
    /// How often a fault may happen: a number or `unbounded`.
    pub fn fault(&self, fault: Fault) -> String {
        let times = self.faults().unwrap_or_default().budget(fault);
        times.map_or_else(|| "unbounded".to_owned(), |times| times.to_string())
    }

    /// Changes how often one fault may happen.
    pub fn set_fault(&mut self, fault: Fault, times: &str) {
        let items = Fault::ALL.into_iter().filter_map(|kind| {
            let times = if kind == fault {
                times.to_owned()
            } else {
                self.fault(kind)
            };
            (times != "0").then(|| format!("{}={times}", kind.name()))
        });
        let faults = items.collect::<Vec<_>>().join(",");
        self.set("faults", &faults);
    }

    /// The checker's input for a custom search: the settings, faults, bounds and property.
    pub fn question(&self) -> Result<Question, InvalidParameter> {
        let name = self.raw_value("property");
        let known = || Expected::Words(Property::ALL.map(Property::name).into());
        let property =
            Property::from_name(name).ok_or_else(|| invalid("property", name, known()))?;

        Ok(Question {
            faults: self.faults()?,
            bounds: Bounds {
                records: self.parse_bound("records", Bounds::MOST_RECORDS)?,
                epochs: self.parse_bound("epochs", Bounds::MOST_EPOCHS)?,
            },
            properties: [property].into_iter().collect(),
            ..Question::of(self.settings()?)
        })
    }

    fn faults(&self) -> Result<Budget, InvalidParameter> {
        Budget::read(self.raw_value("faults")).map_err(|error| match error {
            NoBudget::Kind(kind) => {
                let known = Fault::ALL.map(Fault::name).into();
                invalid("faults", &kind, Expected::Words(known))
            }
            NoBudget::Times(_, times) => out_of_range_error("faults", &times, 0, Budget::MOST),
        })
    }

    fn parse_bound(&self, name: &str, max: u8) -> Result<u8, InvalidParameter> {
        let value = self.raw_value(name);
        let number = value.parse().ok().filter(|n| (1..=max).contains(n));
        number.ok_or_else(|| out_of_range_error(name, value, 1, max))
    }
}

fn out_of_range_error(name: &str, found: &str, min: u64, max: u8) -> InvalidParameter {
    let max = max.into();
    invalid(name, found, Expected::Number { min, max })
}

fn invalid(name: &str, found: &str, expected: Expected) -> InvalidParameter {
    InvalidParameter {
        name: name.to_owned(),
        error: SettingError::new(found, expected),
    }
}
