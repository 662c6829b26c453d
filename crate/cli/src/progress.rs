//! Reports the progress of long work: as a bar in a terminal, or as lines that the Python package
//! parses.

use indicatif::{ProgressBar, ProgressStyle};
use std::io::{self, Write};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::thread;
use std::time::Duration;

/// Whether progress is printed to standard error as lines such as `progress 640 20000`.
pub(crate) static AS_LINES: AtomicBool = AtomicBool::new(false);

/// Creates a progress bar for `length` units of work. `template` is an `indicatif` template.
pub(crate) fn create_bar(length: u64, template: &str) -> ProgressBar {
    let style = ProgressStyle::with_template(template).expect("a valid template");
    let bar = ProgressBar::new(length).with_style(style);
    if AS_LINES.load(Relaxed) {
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
