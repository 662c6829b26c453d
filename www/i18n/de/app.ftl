header-frame-open-title = Diesen Lauf in einem eigenen Fenster öffnen
header-frame-open = Ganze Seite öffnen
header-more = Mehr
header-theme = Farben
    .auto = wie das System
    .light = hell
    .dark = dunkel
header-language = Sprache
header-algorithm = Algorithmen
    .om = Generäle
    .neighbours = Nachbarn
    .lottery = Lotterie
header-others = Weitere Algorithmen
    .short = Weitere
header-group =
    .replication = In echten Systemen
    .liars = Gegen Lügner
    .crashes = Gegen Abstürze und Verluste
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
    .back = Zurück zum vorigen Halt
    .skip = Zum nächsten Halt springen
    .blank = Schwarzer Bildschirm
    .fullscreen = Vollbild
    .start = Zum Anfang
    .end = Zum Ende
    .slower = Langsamer
    .faster = Schneller
    .undo = Eine Änderung rückgängig machen
    .redo = Eine Änderung wiederholen
    .tab = Einen Tab öffnen
    .share = Teilen
    .help = Diese Liste
    .escape = Schließen oder nichts auswählen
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

notice-link-too-long = Dieser Link hat mehr als { $max } Zeichen. Die Seite hat ihn nicht geöffnet.
notice-ignored = Die Seite ignoriert es.
notice-fallback = Die Seite verwendet { $value }.
notice-edited-link = Dieser Link wurde bearbeitet oder abgeschnitten und zeigt deshalb vielleicht nicht
    den Lauf, der geteilt wurde.
notice-other-digest = Dieser Lauf weicht von dem ab, der geteilt wurde. Entweder wurden seine
    Einstellungen geändert, oder er stammt aus einer anderen Version von Bivouac.
notice-no-move = Wiederhole einen, um ihn aufzuheben.
notice-outdated-edit = Deine letzte Aktion wurde nicht ausgeführt, weil die Änderung davor entfernt
    hat, worauf sie sich bezog.
notice-report-copied = Der Bericht ist kopiert.
notice-report = Fehlerbericht
notice-copy-report = Bericht kopieren
notice-stalled = Die Simulation hat seit 5 Sekunden nicht geantwortet.
notice-stop = Anhalten
notice-keep-waiting = Weiter warten
notice-dismiss = Schließen
notice-program-failed = { $node } brach bei { $time } mit einem Fehler ab.
notice-failure =
    .NO_CORE = Dieser Browser konnte die Simulation nicht übersetzen. Dein Szenario bleibt erhalten.
    .NO_WASM =
        Diese Seite darf kein WebAssembly ausführen. Entweder ist es im Browser ausgeschaltet, oder
        in der Content Security Policy des Servers fehlt 'wasm-unsafe-eval' in script-src.
    .NO_WORKER =
        Diese Seite darf keinen Web Worker starten. Die Content Security Policy des Servers muss
        blob: in worker-src erlauben.
    .NO_START = Die Simulation ist nicht gestartet. Dein Szenario bleibt erhalten.
    .SILENT =
        Die Simulation hat 20 Sekunden lang nicht geantwortet. Die Seite hat sie neu gestartet. Dein
        Szenario bleibt erhalten.
    .E_MEMORY =
        Dieser Lauf braucht mehr als die 256 MB Speicher, die eine Seite verwenden darf. Dein
        Szenario bleibt erhalten. Du kannst es mit dem Befehl bivouac starten.
    .CRASH =
        Die Simulation ist abgestürzt. Die Seite hat sie neu gestartet. Dein Szenario bleibt
        erhalten.
    .other = Der Lauf ist fehlgeschlagen: { $detail }. Dein Szenario bleibt erhalten.
notice-change-undone =
    Mit dieser Änderung braucht der Lauf mehr als die 256 MB Speicher, die eine Seite verwenden
    darf. Deshalb ist dies der letzte Lauf, für den der Speicher reicht.
notice-no-moment =
    Dieser Lauf hat keinen Moment namens { $moment }. Er hat { $allowed } oder eine Zahl.

file-drop = Ziehe ein Szenario, ein Programm, eine Lektion oder eine Kantenliste zum Öffnen
    auf die Seite.
file-only-one = Du kannst nur eine Datei auf einmal öffnen.
file-sandboxed =
     Wenn es keine Datei gibt, öffne den Lauf in einem eigenen Fenster und versuche es noch einmal.
file-too-long = { $name } ist zu groß. Erlaubt sind höchstens { $max } Byte.
file-unreadable =
    { $name } ist leer oder kein Text in UTF-8. Die Seite öffnet Szenarien (.bivouac), Programme
    (.py), Lektionen (.md), Aufgaben (.toml) und Kantenlisten.
file-edges =
    .refused = Diese Datei lässt sich nicht als Kantenliste öffnen. { $reason }
    .neighbours = Der vorige Algorithmus nimmt keine Kantenliste an, darum stimmen hier Nachbarn ab.
    .removed = Diese Einstellungen des alten Netzes wurden entfernt: { $keys }.
file-open = Datei öffnen

drafts-title = Deine Entwürfe
## Dialogs.

dialog-close = Schließen

## The way to the lessons

lesson-title = Lektionen
