//! The areas of the lab's screen that a lesson's experiment also has. `style/lab-screen.css` lays
//! them out.

pub mod answer;
pub mod stage;
