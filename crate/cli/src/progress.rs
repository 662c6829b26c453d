//! Reports the progress of long work: as a bar in a terminal, or as lines such as
//! `progress 640 20000` on standard error, which the Python package parses.

use crate::python::is_from_python;
use indicatif::{ProgressBar, ProgressStyle};
use std::io::{self, Write};
use std::thread;
use std::time::Duration;

/// Creates a progress bar for `length` units of work. `template` is an `indicatif` template.
pub(crate) fn create_bar(length: u64, template: &str) -> ProgressBar {
    let style = ProgressStyle::with_template(template).expect("a valid template");
    let bar = ProgressBar::new(length).with_style(style);
    if is_from_python() {
        let weak = bar.downgrade();
        thread::spawn(move || {
            while let Some(done) = weak.upgrade().map(|bar| bar.position()) {
                // Write the line with a single call, because the process may end at any moment.
                let _ = io::stderr().write_all(format!("progress {done} {length}\n").as_bytes());
                thread::sleep(Duration::from_millis(100));
            }
        });
    }
    bar
}
