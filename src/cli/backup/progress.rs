//! Progress bars for backup, restore, verify and import.
//!
//! They are drawn on standard error, and only if that is a terminal.

use std::sync::Arc;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use mesto_storage::{SnapshotReader, StorageError};

const REDRAW_INTERVAL: Duration = Duration::from_millis(200);

/// Styles and shows a bar. It disappears when its last clone is dropped.
fn begin(bar: ProgressBar, label: &'static str, template: &str) -> ProgressBar {
    let style = ProgressStyle::with_template(template).expect("the templates are valid");
    let bar = bar
        .with_style(style.progress_chars("=> "))
        .with_prefix(label)
        .with_finish(ProgressFinish::AndClear);
    if !bar.is_hidden() {
        bar.enable_steady_tick(REDRAW_INTERVAL);
        bar.force_draw();
    }
    bar
}

pub(in crate::cli) fn bytes(label: &'static str, total: u64) -> ProgressBar {
    let template = "{prefix} [{wide_bar}] {bytes} of {total_bytes}, {eta} left";
    begin(ProgressBar::new(total), label, template)
}

/// For rows, whose number is set later.
pub(in crate::cli) fn rows(label: &'static str) -> ProgressBar {
    let template = "{prefix} [{wide_bar}] {human_pos} of {human_len} rows, {elapsed}";
    begin(ProgressBar::no_length(), label, template)
}

/// For a stream of unknown length.
pub(in crate::cli) fn stream(label: &'static str) -> ProgressBar {
    let template = "{prefix} {spinner} {bytes}, {bytes_per_sec}, {elapsed}";
    begin(ProgressBar::no_length(), label, template)
}

/// Wraps a backup's reader, to show on a bar how far it has been read.
pub(in crate::cli) fn reading(
    label: &'static str,
    reader: Arc<dyn SnapshotReader>,
) -> Arc<dyn SnapshotReader> {
    let bar = bytes(label, reader.len());
    Arc::new(ProgressReader { reader, bar })
}

struct ProgressReader {
    reader: Arc<dyn SnapshotReader>,
    bar: ProgressBar,
}

impl SnapshotReader for ProgressReader {
    fn len(&self) -> u64 {
        self.reader.len()
    }

    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> Result<(), StorageError> {
        self.reader.read_at(offset, buffer)?;
        self.bar.set_position(offset + buffer.len() as u64);
        Ok(())
    }
}
