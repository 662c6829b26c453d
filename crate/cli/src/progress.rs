//! The progress of long work: a bar in a terminal, or lines for the Python package.

use indicatif::{ProgressBar, ProgressStyle};
use std::io::{self, Write};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::thread;
use std::time::Duration;

/// Whether progress is printed to standard error as lines such as `progress 640 20000`.
pub(crate) static AS_LINES: AtomicBool = AtomicBool::new(false);

/// A bar for so many units of work, with a template of `indicatif`.
pub(crate) fn bar(length: u64, template: &str) -> ProgressBar {
    let style = ProgressStyle::with_template(template).expect("a valid template");
    let bar = ProgressBar::new(length).with_style(style);
    if AS_LINES.load(Relaxed) {
        let weak = bar.downgrade();
        thread::spawn(move || {
            while let Some(done) = weak.upgrade().map(|bar| bar.position()) {
                // In one piece, because the process may end at any moment.
                let _ = io::stderr().write_all(format!("progress {done} {length}\n").as_bytes());
                thread::sleep(Duration::from_millis(100));
            }
        });
    }
    bar
}
