### The texts of index.html.

markup-title = Bivouac: byzantinische Generäle, Schritt für Schritt
markup-skip = Zur Zeitleiste springen
markup-controls = Einstellungen des Laufs
markup-run = Der Lauf
markup-actions = Aktionen
markup-panel = Details
markup-worlds = Läufe nebeneinander
markup-lesson = Lektion
markup-needs = Bivouac braucht JavaScript, WebAssembly und Web Worker, um seine Läufe zu berechnen.
markup-too-old = Dieser Browser ist zu alt für Bivouac. Bitte verwende mindestens Safari 17,
    Firefox 125, Chrome 114 oder Edge 114.
markup-start-failed = Bivouac konnte wegen dieses Fehlers nicht starten:
markup-loading = Wird geladen…
markup-load-failed = Ein Download ist fehlgeschlagen. Deine Arbeit bleibt erhalten. Wenn ein neuer
    Versuch nicht hilft, lade die Seite neu.
markup-load-missing = Auf dem Server fehlt eine Datei, die Bivouac braucht. Deine Arbeit bleibt
    erhalten. Falls die Website aktualisiert wurde, lade die Seite neu. Andernfalls muss diese Datei
    noch einmal hochgeladen werden:
markup-load-forbidden = Die Content Security Policy des Servers blockiert einen Download. Sie muss
    'self' in dieser Direktive erlauben:
markup-retry = Noch einmal versuchen
