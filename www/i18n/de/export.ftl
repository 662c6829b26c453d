## The export.

export-title = Export
export-file =
    .svg = Das Bild dieses Zeitpunkts als SVG speichern
    .png = Das Bild dieses Zeitpunkts als PNG speichern
    .csv = Alle Ereignisse als CSV speichern
    .bivouac = Das Szenario speichern
    .py = Das Programm im Editor speichern
export-writing = Wird gespeichert…
export-done = Gespeichert als { $file }.
export-failed = Die Datei konnte nicht erstellt werden.
export-no-png =
    Dieser Browser lässt eine Seite nicht speichern, was sie gezeichnet hat. Bitte SVG wählen.
export-no-run = Es gibt keinen Lauf, den die Seite exportieren kann.
export-caption = Bivouac · { $title } · { $now } von { $end } · Digest { $digest }
