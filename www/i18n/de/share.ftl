### Share: the link, the files, and the HTML for a frame.

share-part =
    .qr = QR-Code
    .export = Als Datei speichern
    .embed = In die eigene Seite einbetten
    .homework = Als Hausaufgabe stellen
    .digest = Digest des Laufs
share-digest = Läufe mit demselben Digest bestehen aus denselben Ereignissen.
share-copy = Kopieren
    .done = Kopiert
share-copied = Der Link wurde kopiert.
share-not-copied = Kopiere diesen Link.
share-opens-here = Er öffnet Bivouac genau an dieser Stelle.
share-start = Beginnt
    .fresh =
        beim ersten Schritt{ $hasSeed ->
            [true] , mit eigenen Zahlen für jede Person
           *[false] {""}
        }
    .here =
        bei Schritt { $step }{ $hasSeed ->
            [true] , mit deinen Zahlen für alle
           *[false] {""}
        }
share-not-run = Deine Änderungen im Editor wurden noch nicht ausgeführt und fehlen deshalb im Link
    und in den Dateien.
    .run = Ausführen
share-link = Link
share-local = Dieser Link funktioniert nur auf diesem Computer. Damit andere deine Links öffnen
    können, veröffentliche Bivouac auf einem Webserver.
share-long = Dieser Link ist { $count } Zeichen lang. Manche Mail- und Chatprogramme schneiden ihn
    deshalb womöglich ab.
share-code = Der Link als QR-Code
share-no-code = Dieser Link ist zu lang für einen QR-Code. Teile stattdessen den Link selbst.
share-too-long = Dieser Lauf oder diese Lektion passt nicht in einen Link mit höchstens { $max }
    Zeichen.
share-as-file = Du kannst den Lauf auch als Datei senden. Sie öffnet sich, wenn man sie auf die Seite
    zieht.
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
exam-obstacle = Diese Abbildung eignet sich nicht als Klausuraufgabe. Geeignet sind der
    Ausführungsgraph und der Baum der Berichte für OM(m), der Ausführungsgraph für SM(m), die
    Tabelle „Stimmen“ einer Mehrheitsabstimmung und der Blockbaum.
    .faults = Das wäre keine faire Aufgabe, weil das Ergebnis von Fehlern, Verzögerungen oder Limits
        abhängt, die die Abbildung nicht zeigt.
    .size = Das wäre keine faire Aufgabe, weil die Abbildung Details zusammenfassen oder weglassen
        würde, die man zum Lösen braucht. Wähle eine andere Abbildung oder einen kleineren Lauf.
    .empty = In dieser Abbildung gäbe es nichts zu lösen. Wähle einen anderen Lauf oder einen späteren
        Zeitpunkt.
export-no-figure = Für diesen Lauf gibt es keine Abbildung namens „{ $view }“. Verfügbar sind
    { $allowed }.
export-writing = Wird gespeichert…
export-done = Gespeichert als { $file }.
export-abridged = Gespeichert als { $file }. Dieser Lauf ist so groß, dass in der Tabelle
    Nachrichten oder deren Felder fehlen. Der Befehl „bivouac run --format csv“ gibt sie für bis zu
    eine Million Nachrichten aus.
export-failed = Die Datei konnte nicht erstellt werden.
export-no-png = Dieser Browser erlaubt es nicht, Zeichnungen als PNG zu speichern. Wähle stattdessen
    SVG.

embed-preview = Vorschau
embed-guide = Mehr zum Einbetten (englisch)
embed-code = Kopiere diesen Code in deine Seite
embed-controls = Bedienung
    .full = alles
    .basic = Zeitleiste
    .none = keine
embed-view = Ansicht
embed-opens = Beginnt
    .end = am Ende
    .start = am Anfang
embed-caption = Beschriftung
embed-kind = Rahmen
    .site = lädt schnell
    .strict = streng, eine Datei
embed-autoplay = Automatisch abspielen
    .off = nein
    .on = ja

## What a frame says about its parameters.

frame-step-list = durch Kommas getrennte Schrittnummern wie 1,2,4
frame-bad-value = { $key } kann nicht „{ $got }“ sein. Erlaubt sind { $allowed }. { notice-ignored }
