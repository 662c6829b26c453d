## The section of "Share"

homework-about = Das SCORM-Paket enthält alles, was für diese Lektion nötig ist. Moodle stellt es bereit und hält fest, wer sie
    abgeschlossen hat.
homework-save = Paket speichern
homework-guide = Einrichtung in Moodle
homework-saved = Gespeichert als { $file } ({ $size } MiB).
homework-needs-site = Diese Kopie von Bivouac kann kein Paket erstellen. Öffne die Lektion auf einer
    veröffentlichten Website, die embed.html enthält, oder verwende den Befehl „bivouac open“.

## The status line above the lesson. It says which steps are missing, and then what has happened to the progress.

homework-status =
    .absent = Ohne Lernplattform wird nichts gespeichert.
    .review = In einer Vorschau oder Rückschau wird nichts gespeichert.
    .sending = Dein Ergebnis wird gesendet …
    .sent = Dein Ergebnis wurde an die Lernplattform gesendet.
    .changed = Die Lektion wurde geändert, deshalb beginnst du von vorn.
    .unsent = Dein Fortschritt wurde möglicherweise noch nicht an die Lernplattform übertragen.
        Diese Seite versucht es weiter.
    .copy = Falls du die Seite verlassen musst, bevor die Warnung verschwindet, öffne die Aktivität
        später noch einmal im selben Browser.
    .expired = Dein neuester Fortschritt wurde nicht gesendet, vermutlich weil deine Anmeldung
        abgelaufen ist. Melde dich bei der Lernplattform an und öffne diese Aktivität im selben
        Browser noch einmal.
    .doubtful = Dein Ergebnis wurde möglicherweise nicht an die Lernplattform übertragen. Um es
        erneut zu senden, verlasse diese Aktivität und öffne sie im selben Browser noch einmal.
    .missing = Offene Schritte:
    .complete = Du hast alle Aufgaben erledigt.
    .recorded = Laut der Lernplattform hast du diese Aktivität abgeschlossen.
