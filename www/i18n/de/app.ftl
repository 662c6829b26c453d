header-frame-open-title = Diesen Lauf in einem eigenen Fenster öffnen
header-frame-open = Ganze Seite öffnen
header-more = Mehr
header-theme = Farben
    .auto = wie im System
    .light = hell
    .dark = dunkel
header-language = Sprache
header-algorithm = Algorithmen
    .om = Generäle
    .neighbours = Nachbarn
    .lottery = Lotterie
    .gossip = Zahlung
header-others = Weitere Algorithmen
    .short = Weitere
header-group =
    .first = Weitere Abstimmungen
    .replication = In der Praxis im Einsatz
    .liars = Tolerieren Lügner
    .crashes = Tolerieren Abstürze und Verluste
    .rest = Andere
header-open =
    .lessons = Lernen
    .ownProgram = Selbst schreiben
    .share = Teilen
    .glossary = Glossar
    .help = Tastenkürzel
    .guides = Anleitungen (englisch)
    .drafts = Deine Entwürfe

keyboard-action =
    .next = Nächstes Ereignis
    .previous = Voriges Ereignis
    .play = Abspielen oder Pause
    .forward = Bis zum nächsten Eintrag im Verlauf oder zur nächsten Runde abspielen
    .back = Zum vorigen Eintrag oder zur vorigen Runde zurückgehen
    .skip = Zum nächsten Eintrag oder zur nächsten Runde springen
    .blank = Bildschirm abdunkeln (im Vollbild oder auf einer Folie)
    .fullscreen = Vollbild
    .start = Zum Anfang
    .end = Zum Ende
    .slower = Langsamer
    .faster = Schneller
    .undo = Eine Änderung rückgängig machen
    .redo = Eine Änderung wiederholen
    .tab = Einen Tab öffnen
    .share = Teilen
    .help = Diese Liste anzeigen
    .escape = Schließen oder Auswahl aufheben
    .settings = Alle Einstellungen
keyboard-key =
    .Ctrl = Strg
    .Shift = Umschalt
    .Space = Leertaste
    .ArrowRight = →
    .ArrowLeft = ←
    .Home = Pos1
    .End = Ende
    .Escape = Esc
    .PageDown = Bild ab
    .PageUp = Bild auf

notice-link-too-long = Dieser Link konnte nicht geöffnet werden, weil er länger als { $max } Zeichen
    ist.
notice-ignored = Bivouac ignoriert diese Einstellung.
notice-fallback = Bivouac verwendet stattdessen { $value }.
notice-edited-link = Dieser Link wurde bearbeitet oder abgeschnitten und zeigt deshalb vielleicht nicht
    den Lauf, der geteilt wurde.
notice-other-digest = Dieser Lauf weicht von dem ab, der geteilt wurde. Entweder wurden seine
    Einstellungen geändert, oder er stammt aus einer anderen Version von Bivouac.
notice-no-move = Du hast keine Züge mehr. Du kannst einen Zug zurücknehmen, indem du ihn
    wiederholst.
notice-outdated-edit = Deine letzte Aktion wurde nicht ausgeführt, denn sie betraf etwas, das die
    vorige Änderung entfernt hatte.
notice-report-copied = Der Bericht wurde kopiert.
notice-report = Fehlerbericht
notice-copy-report = Bericht kopieren
notice-stalled = Die Simulation reagiert seit 5 Sekunden nicht.
notice-stop = Anhalten
notice-keep-waiting = Weiter warten
notice-dismiss = Schließen
notice-program-failed = { $node } brach zum Zeitpunkt { $time } mit einem Fehler ab.
notice-failure =
    .NO_CORE = Dieser Browser konnte die Simulation nicht kompilieren. Dein Szenario bleibt
        erhalten.
    .NO_WASM = Bivouac darf kein WebAssembly ausführen. Entweder ist es im Browser deaktiviert, oder
        in der Content Security Policy des Servers fehlt 'wasm-unsafe-eval' in script-src.
    .NO_WORKER = Bivouac darf keinen Web Worker starten. Die Content Security Policy des Servers
        muss blob: in worker-src erlauben.
    .NO_START = Die Simulation konnte nicht gestartet werden. Dein Szenario bleibt erhalten.
    .SILENT = Die Simulation hat 20 Sekunden lang nicht reagiert und wurde deshalb neu gestartet.
        Dein Szenario bleibt erhalten.
    .E_MEMORY = Dieser Lauf braucht mehr als die 256 MB Speicher, die im Browser zur Verfügung
        stehen. Dein Szenario bleibt erhalten, und du kannst es stattdessen mit dem Befehl bivouac
        ausführen.
    .CRASH = Die Simulation ist abgestürzt und wurde neu gestartet. Dein Szenario bleibt erhalten.
    .other = Der Lauf ist fehlgeschlagen: { $detail }. Dein Szenario bleibt erhalten.
notice-change-undone = Mit dieser Änderung bräuchte der Lauf mehr als die 256 MB Speicher, die im
    Browser zur Verfügung stehen. Deshalb zeigt Bivouac wieder den letzten Lauf, der funktioniert
    hat.
notice-no-moment = In diesem Lauf gibt es keinen Zeitpunkt namens { $moment }. Verwende eine Zahl
    oder einen dieser Namen: { $allowed }.

file-drop = Ziehe ein Szenario, ein Programm, eine Lektion oder eine Kantenliste auf die Seite, um
    die Datei zu öffnen.
file-only-one = Du kannst nur eine Datei auf einmal öffnen.
file-sandboxed = Falls keine Datei heruntergeladen wurde, öffne den Lauf in einem eigenen Fenster
    und versuche es noch einmal.
file-too-long = { $name } ist zu groß. Erlaubt sind höchstens { $max } Byte.
file-unreadable = { $name } ließ sich nicht lesen. Bivouac öffnet Szenarien
    (.bivouac), Programme (.py), Lektionen (.md), Aufgaben (.toml) und Kantenlisten.
file-picture = { $name } ist ein Bild, das Bivouac nicht öffnen kann. Um den Lauf wieder zu sehen,
    verwende seinen Link oder seine Szenariodatei (.bivouac).
file-has-link = { $name } enthält neben anderem Text einen Link zu Bivouac. Um den Link zu öffnen,
    füge ihn in die Adressleiste deines Browsers ein.
file-edges =
    .refused = Diese Datei lässt sich nicht als Kantenliste öffnen. { $reason }
    .neighbours = Der bisherige Algorithmus kann keine Kantenliste verwenden. Deshalb hat Bivouac
        zur Abstimmung unter Nachbarn gewechselt.
    .removed = Diese Einstellungen gehörten zum bisherigen Netz und wurden entfernt: { $keys }.
file-open = Datei öffnen

drafts-title = Deine Entwürfe
## Dialogs.

dialog-close = Schließen

## The way to the lessons

lesson-title = Lektionen
