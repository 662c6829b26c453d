### The texts of index.html.

markup-title = Bivouac: Byzantine generals, step by step
markup-skip = Skip to the timeline
markup-controls = Settings of the run
markup-run = The run
markup-actions = Actions
markup-panel = Details
markup-lesson = Lesson
markup-needs = Bivouac needs JavaScript, WebAssembly and web workers to compute its runs.
markup-loading = Loading…
markup-load-failed = A download failed. Your work is kept. If trying again does not help, reload the page.
markup-retry = Try again
