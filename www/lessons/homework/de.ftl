## The section of "Share"

homework-about = Ein SCORM-Paket enthält diese Lektion und alles, was sie braucht. Moodle stellt es bereit und hält fest, wer sie
    abgeschlossen hat.
homework-save = Das Paket speichern
homework-guide = Die Schritte in Moodle
homework-saved = Gespeichert als { $file } ({ $size } MiB).
homework-needs-site = Diese Kopie der Seite kann kein Paket erstellen. Öffne die Lektion auf einer veröffentlichten Seite mit der Datei
    embed.html oder mit dem Befehl „bivouac open“.

## The line of the launch page. One of the first five is followed by one of the last two.

homework-status =
    .recorded = Dein Fortschritt wird gespeichert.
    .absent = Ohne Lernplattform wird nichts gespeichert.
    .review = Eine Vorschau oder Rückschau wird nicht gespeichert.
    .offline = Offline: noch nicht gespeichert. Lass die Seite offen.
    .refused = Die Lernplattform hat das nicht gespeichert.
    .missing = Offene Schritte:
    .complete = Die Lektion ist abgeschlossen.
