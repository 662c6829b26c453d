### The texts of index.html.

markup-title = Bivouac: Byzantine generals, step by step
markup-skip = Skip to the timeline
markup-controls = Settings of the run
markup-run = The run
markup-actions = Actions
markup-panel = Details
markup-worlds = Runs side by side
markup-lesson = Lesson
markup-needs = Bivouac needs JavaScript, WebAssembly and web workers to compute its runs.
markup-loading = Loading…
markup-load-failed = A download failed. Your work is kept. If trying again does not help, reload the page.
markup-load-missing = Your work is kept, but the host did not send a file of the page. If the site was updated, reload the page. Otherwise its owner must upload this file again:
markup-load-forbidden = The host's content security policy blocks a download. Its owner must allow 'self' in this directive:
markup-retry = Try again
