//! Marks glossary terms in a drawing, for a page that shows their definitions.

use highwater_i18n::{Text, say};

use super::ChartDrawing;

impl ChartDrawing {
    /// The markup, with a `data-term` on each "high watermark" and "LEO" in its texts.
    pub fn markup_with_terms(&self, text: &Text) -> String {
        let terms = [
            ("hw", say!(text, ChartHighWatermark)),
            ("leo", "LEO".to_owned()),
        ];

        let mut markup = String::with_capacity(self.markup.len());
        let mut reached = 0;
        for label in &self.texts {
            let mut element = self.markup[label.bytes.clone()].to_owned();
            for (id, words) in &terms {
                let marked = format!(r#"<tspan class="term" data-term="{id}">{words}</tspan>"#);
                element = element.replace(words, &marked);
            }
            markup.push_str(&self.markup[reached..label.bytes.start]);
            markup.push_str(&element);
            reached = label.bytes.end;
        }
        markup + &self.markup[reached..]
    }
}
