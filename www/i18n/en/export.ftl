## The export.

export-title = Export
export-file =
    .svg = Save the picture of this moment as SVG
    .png = Save the picture of this moment as PNG
    .csv = Save all events as CSV
    .bivouac = Save the scenario
    .py = Save the program in the editor
export-writing = Saving…
export-done = Saved as { $file }.
export-failed = The file could not be made.
export-no-png = This browser does not let a page save what it has drawn. Choose SVG instead.
export-no-run = There is no run to export.
export-caption = Bivouac · { $title } · { $now } of { $end } · digest { $digest }
