### The texts of index.html.

markup-title = Bivouac: byzantinische Generäle, Schritt für Schritt
markup-skip = Zur Zeitleiste springen
markup-controls = Einstellungen des Laufs
markup-run = Der Lauf
markup-actions = Aktionen
markup-panel = Details
markup-lesson = Lektion
markup-needs = Bivouac braucht JavaScript, WebAssembly und Web Worker, um seine Läufe zu berechnen.
