### The texts of index.html.

markup-title = Bivouac: Byzantine generals, step by step
markup-skip = Skip to the controls
markup-run = The run
markup-panel = Details
markup-lesson = Lesson
markup-needs = Bivouac needs JavaScript, WebAssembly and web workers to compute its runs.
