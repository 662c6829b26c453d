### Share: the link, the files, and the HTML for a frame.

share-part =
    .qr = QR-Code
    .export = Als Datei speichern
    .embed = In die eigene Seite einbetten
    .homework = Als Hausaufgabe stellen
    .digest = Digest des Laufs
share-digest = Läufe mit demselben Digest haben dieselben Ereignisse.
share-copy = Kopieren
    .done = Kopiert
share-copied = Der Link ist kopiert. Er öffnet diesen Lauf zu diesem Zeitpunkt.
share-not-copied = Kopiere diesen Link. Er öffnet diesen Lauf zu diesem Zeitpunkt.
share-link = Link
share-local = Dieser Link funktioniert nur auf diesem Computer. Um mit anderen zu teilen, veröffentliche
    die Seite auf einem Webserver, oder schicke ihnen den Lauf als Datei.
share-long = Dieser Link hat { $count } Zeichen. Manche Mail- und Chatprogramme schneiden solche
    Links ab. Du kannst stattdessen das Szenario als Datei senden.
share-code = Der Link als QR-Code
share-no-code = Dieser Link ist zu lang für einen QR-Code. Verwende den Link oder die Datei.
share-too-long = Dieser Lauf ist zu lang für einen Link von { $max } Zeichen. Speichere ihn als
    Datei. Ziehe die Datei auf die Seite, um sie wieder zu öffnen.
share-title = Diesen Zeitpunkt teilen

export-file =
    .svg = Abbildung (SVG)
    .png = Abbildung (PNG)
    .csv = Ereignisse (CSV)
    .bivouac = Szenario
    .py = Programm
export-figure = Abbildung
    .stage = Bild dieses Zeitpunkts
export-without-answers = Ohne Lösungen, für eine Klausur
export-question = aufgabe
exam-obstacle = Diese Abbildung ergibt keine faire Aufgabe. Geeignet sind: Ausführungsgraph und Baum
    der Berichte von OM(m), der Ausführungsgraph von SM(m), „Stimmen“ einer Mehrheitsabstimmung
    und der Blockbaum.
    .faults = Das ist keine faire Aufgabe: Das Ergebnis hängt von Fehlern, Verzögerungen oder
        Grenzen ab, die die Abbildung nicht zeigt.
    .size = Das ist keine faire Aufgabe: Die Abbildung würde zusammenfassen oder weglassen, was man
        zum Lösen braucht. Bitte eine andere Abbildung oder einen kleineren Lauf wählen.
export-no-figure = Dieser Lauf hat keine Abbildung „{ $view }“. Erlaubt: { $allowed }.
export-writing = Wird gespeichert…
export-done = Gespeichert als { $file }.
export-failed = Die Datei konnte nicht erstellt werden.
export-no-png =
    Dieser Browser lässt eine Seite nicht speichern, was sie gezeichnet hat. Bitte SVG wählen.

embed-preview = Vorschau
embed-guide = Mehr zum Einbetten (englisch)
embed-code = Kopiere diesen Code in deine Seite
embed-controls = Bedienung
    .full = alles
    .basic = Zeitleiste
    .none = keine
embed-view = Ansicht
embed-kind = Rahmen
    .site = lädt schnell
    .strict = streng, eine Datei
embed-autoplay = Spielt von selbst
    .off = nein
    .on = ja

## What a frame says about its parameters.

frame-step-list = durch Kommas getrennte Schrittnummern wie 1,2,4
frame-bad-value = { $key } kann nicht „{ $got }“ sein. Erlaubt: { $allowed }. { notice-ignored }
