### The texts of index.html.

markup-title = Bivouac: byzantinische Generäle, Schritt für Schritt
markup-skip = Zur Steuerung springen
markup-run = Der Lauf
markup-panel = Details
markup-lesson = Lektion
markup-needs = Bivouac braucht JavaScript, WebAssembly und Web Worker, um seine Läufe zu berechnen.
