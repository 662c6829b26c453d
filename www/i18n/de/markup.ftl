### The texts of index.html.

markup-title = Bivouac: byzantinische Generäle, Schritt für Schritt
markup-skip = Zur Zeitleiste springen
markup-controls = Einstellungen des Laufs
markup-run = Der Lauf
markup-actions = Aktionen
markup-panel = Details
markup-lesson = Lektion
markup-needs = Bivouac braucht JavaScript, WebAssembly und Web Worker, um seine Läufe zu berechnen.
markup-loading = Wird geladen…
markup-load-failed = Ein Download ist fehlgeschlagen. Deine Arbeit bleibt erhalten. Wenn ein neuer
    Versuch nicht hilft, lade die Seite neu.
markup-retry = Noch einmal versuchen
