### The texts of index.html.

markup-title = Bivouac: Byzantine generals, step by step
markup-skip = Skip to the timeline
markup-controls = Run settings
markup-run = The run
markup-actions = Actions
markup-panel = Details
markup-worlds = Runs side by side
markup-lesson = Lesson
markup-needs = Bivouac needs JavaScript, WebAssembly and web workers to compute its runs.
markup-too-old = This browser is too old for Bivouac. Please use Safari 17, Firefox 125,
    Chrome 114, Edge 114 or a later version.
markup-start-failed = Bivouac could not start because of this error:
markup-loading = Loading…
markup-load-failed = A download failed. Your work has been kept. If trying again does not help,
    reload the page.
markup-load-missing = A file that Bivouac needs is missing from the server. Your work has been kept.
    If the site was updated, reload the page. Otherwise, the site's owner must upload this file
    again:
markup-load-forbidden = The host's content security policy blocked a download. The site's owner must
    allow 'self' in this directive:
markup-retry = Try again
