## The export.

export-title = Export
export-pictures = Bilder
export-pictures-note = Die Bilder zeigen diesen Zeitpunkt.
export-nothing =
    .tree = Es gibt keinen General, der eine Nachricht bekommen könnte.
    .chain = In diesem Lauf werden keine Blöcke geschürft.
export-save = { $form }: { $what }
export-data = Daten
export-data-note =
    Tabellen zeigen diesen Zeitpunkt. Listen von Ereignissen und Nachrichten enthalten den ganzen
    Lauf.
export-table =
    .nodes = Teilnehmer
    .rounds = Der Wert jedes Knotens in jeder Runde
    .table = Die gezeigte Tabelle
    .stores = Die Zahlungen zweier Knoten
    .items = Alle Zahlungen
    .settled = Die Entscheidung über jede Zahlung
    .blocks = Alle Blöcke
    .book = Die Zahlungen des Händlers
    .map = Die Karte
    .sweep = Die Ergebnisse vieler Läufe
    .states = Alle Änderungen von Zuständen und Timern
    .rows = Alle Ereignisse
    .messages = Alle Nachrichten
    .log = Die Ereignisse als Sätze
    .trace = Der aufgezeichnete Lauf (binär)
    .scenario = Das Szenario
    .python = Das Programm im Editor (.py)
export-csv = CSV
export-file = Datei
export-text = Text
export-python = Python
export-citation = Zitat
export-copy = Kopieren
export-copied = Kopiert.
export-not-copied = Die Seite kann hier nicht kopieren. Bitte kopiere es selbst:
export-writing = Wird gespeichert…
export-done = Gespeichert als { $file }.
export-failed = Das Bild konnte nicht gezeichnet werden.
export-no-png =
    Dieser Browser lässt eine Seite nicht speichern, was sie gezeichnet hat. Bitte SVG wählen.
export-no-run = Es gibt keinen Lauf, den die Seite exportieren kann.
export-cite = Bivouac, Lauf „{ $title }“, Szenario { $scenario }, Digest { $digest }. { $link }
export-map-caption = Bivouac · Karte von { $scenario }
export-caption = Bivouac · { $title } · Tick { $tick } von { $ticks } · Digest { $digest }
export-format =
    .svg = SVG
    .png = PNG
