### What the page says to those who write and present lessons.

## The editor.

lesson-editor-title = Deine Lektion
lesson-editor-text = Text der Lektion
lesson-editor-close = Text schließen
lesson-editor-add = Einfügen:
lesson-editor-save-file = Als Datei speichern
lesson-editor-copy-link = Link kopieren
lesson-editor-copy-frame = HTML für eine Webseite kopieren
lesson-editor-copied = Kopiert.
lesson-editor-not-copied = Dieser Browser lässt die Seite nicht kopieren. Speichere stattdessen eine
    Datei.
lesson-editor-too-long = Der Text ist zu lang für einen Link. Speichere ihn als Datei.
lesson-editor-save-scorm = Als SCORM-Paket speichern
lesson-editor-no-package = Das Paket konnte nicht geladen werden. Öffne die Seite unter ihrer
    Webadresse und versuche es noch einmal.
lesson-editor-no-tasks = Füge zuerst eine Frage oder ein Ziel ein: Ein Paket meldet, was davon
    erledigt ist.
lesson-editor-no-picture = { $name } ist kein Bild, das dieser Browser zeigen kann. Erlaubt: PNG,
    JPEG, GIF, WebP und SVG.
lesson-editor-new = Neue Lektion

## The texts that the editor inserts.

lesson-template =
    .title = Meine Lektion
    .hook = Ein Satz, der sagt, worum es in der Lektion geht.
lesson-template-step = Schritt
    .first = Erster Schritt
    .next = Nächster Schritt
    .text = Sag, worauf man achten soll.
lesson-template-question = Frage
    .text = Werden die loyalen Generäle dasselbe tun?
    .yes = Ja
    .no = Nein
    .why = Sag, warum das richtig oder falsch ist.
lesson-template-quiz = Quiz
    .text = Stelle eine Frage, deren Antwort du selbst vorgibst.
    .right = Die richtige Antwort
    .wrong = Eine falsche Antwort
    .why = Sag, warum.
lesson-template-picture = Bild
    .text = Sag, was das Bild zeigt
lesson-template-goal = Ziel
    .text = Ändere die Zahl der Generäle, bis keine Lüge mehr schaden kann.
    .setting = Generäle
    .why = Sag, warum das genügt.
lesson-template-notes = Notizen
    .text = Das siehst nur du, im Fenster mit deinen Notizen.

## Mistakes in the text of a lesson.

lesson-problem-long = Der Text hat { $got } Zeichen. Eine Lektion darf höchstens { $most } haben.
lesson-problem-deep-list = Diese Liste oder dieses Zitat ist zu tief verschachtelt. Das letzte
    Zeichen dafür steht in Spalte { $got }. Erlaubt ist höchstens Spalte { $most }.
lesson-problem-not-closed = Dieser Teil ist nicht abgeschlossen. Schreibe { $fence } in eine eigene
    Zeile, wo er endet.
lesson-problem-indented = Schreibe ::: an den Anfang der Zeile. Ein Teil kann nicht in einer Liste
    oder einem Zitat stehen.
lesson-problem-outside-step = Dieser Teil gehört zu keinem Schritt. Setze ihn unter eine Zeile wie:
    ## Erster Schritt
lesson-problem-no-title = Die Lektion hat keinen Titel. Beginne den Text mit einer Zeile wie: #
    Meine Lektion
lesson-problem-no-steps = Die Lektion hat keinen Schritt. Ein Schritt beginnt mit einer Zeile wie:
    ## Erster Schritt
lesson-problem-many-steps = Eine Lektion darf höchstens { $most } Schritte haben.
lesson-problem-no-run = Dieser Schritt hat keinen Lauf. Schreibe eine Zeile wie:
    ::run{ "{" }scenario="v=1&alg=om&n=4&t=1"{ "}" }
lesson-problem-unknown = Es gibt keinen Teil namens „{ $name }“. Es gibt ::run, ::show, ::world,
    :::question, :::goal, :::try, :::lies, :::notes und ::homework.
lesson-problem-both = Dieser Schritt hat schon eine Aufgabe. Beginne für die nächste einen neuen
    Schritt.
lesson-problem-attribute = Zu { $part } gehört { $name }="…".
lesson-problem-answers = Eine Frage braucht eine Liste mit mindestens zwei Antworten.
lesson-problem-explanation = Die Antwort „{ $value }“ hat keine Erklärung. Schreibe sie darunter, um
    zwei Leerzeichen eingerückt, oder eine für alle Antworten unter eine Zeile mit ---.
lesson-problem-settings = Ein Ziel braucht eine Liste von Einstellungen, die man ändern kann.
lesson-problem-reached = Ein Ziel braucht eine Zeile mit --- und darunter, was gesagt wird, wenn es
    erreicht ist.
lesson-problem-backticks = Jeder Punkt dieser Liste beginnt mit einem Wert in Backticks, zum
    Beispiel `a`.
lesson-problem-inside = ::{ $name } steht in einer Liste, einem Zitat oder einem anderen Teil. Setze
    es außerhalb davon an den Anfang einer Zeile.
lesson-problem-address =
    .link = Ein Link kann nicht zu „{ $got }“ führen. Erlaubt: eine Adresse, die mit https://, http://
        oder mailto: beginnt.
    .image = Ein Bild kann nicht von „{ $got }“ kommen. Erlaubt: PNG, JPEG, GIF, WebP oder SVG, im
        Text gespeichert als data:image/png;base64,… In einer Lektion speichert die Schaltfläche
        „Bild“ eines.
lesson-problem-formula = Die Formel „{ $got }“ ist nicht lesbar ({ $reason }). Erlaubt: die Mathematik
    von LaTeX. Schreibe \$ für ein Dollarzeichen.
    .syntax = Syntaxfehler
    .command = Eine Formel darf { $command } nicht enthalten. Erlaubt: die Mathematik von LaTeX, ohne
        neue Befehle, Links, Labels, Bilder und einige seltene Befehle.
    .characters = Diese Formel hat { $got } Zeichen. Erlaubt sind höchstens { $most }.
    .depth = Die geschweiften Klammern dieser Formel sind { $got }-fach verschachtelt. Erlaubt:
        höchstens { $most }-fach.
lesson-problem-mark = Die Antwort „{ $got }“ ist nicht markiert. Beginne die richtige Antwort mit [x]
    und die anderen mit [ ], oder lass die Seite sie mit ask="…" berechnen.
lesson-problem-marks = { $got } Antworten sind mit [x] markiert. Markiere genau eine.
lesson-problem-number = „{ $got }“ ist bei { $name } nicht möglich. Erlaubt: eine Zahl wie 7 oder 0,25.
lesson-problem-number-explanation = Eine Frage nach einer Zahl braucht eine Zeile mit --- und darunter
    die Erklärung.
lesson-problem-large-run = Dieser Lauf ist zu groß für eine Lektion. Nimm weniger Teilnehmer.
lesson-problem-answer-missing = Die richtige Antwort ist „{ $answer }“, aber zur Wahl stehen
    { $choices }.
lesson-problem-out-of-reach = Mit den Einstellungen der Liste lässt sich die Lösung { $solution }
    nicht einstellen.
lesson-problem-no-lies = Keine Lügen dieser Verräter erreichen dieses Ziel.
lesson-problem-reached-before = Das Ziel ist erreicht, bevor etwas geändert wurde.
lesson-problem-not-reached = Die Lösung { $solution } erreicht das Ziel nicht.
lesson-problem-large-text = Der Text hat { $got } { lesson-problem-unit }. Erlaubt sind höchstens
    { $most }. Lange Läufe und Bilder zählen nicht.
lesson-problem-large-paragraph = Dieser Absatz hat { $got } { lesson-problem-unit }. Erlaubt sind
    höchstens { $most }. Teile ihn mit einer Leerzeile.
lesson-problem-unit =
    { $unit ->
        [characters] Zeichen
        [lines] Zeilen
        [items] Listenpunkte
       *[markup] der Zeichen * _ ` $ [ { "{" }
    }

## The window with the notes.

presenter-notes-title = Notizen zum Vortrag
presenter-no-notes = Zu diesem Schritt gibt es keine Notizen.
presenter-no-window = Dieser Browser lässt die Seite kein zweites Fenster öffnen. Erlaube es und
    versuche es noch einmal.
presenter-next-step = Danach: { $heading }
presenter-last-step = Das ist der letzte Schritt.
presenter-minutes = { $minutes } min, seit die Notizen offen sind
presenter-keys = Tasten, in beiden Fenstern: Bild ab zeigt die Antwort und geht dann weiter, Bild
    auf geht zurück, M geht zur nächsten Marke der Zeitleiste, B macht den Bildschirm schwarz, F
    füllt ihn.

## Role cards and slips, to play a run on paper.

paper-title = Rollenkarten drucken
paper-print = Drucken
paper-how = Gib jeder Person eine Karte und die Zettel, die mit dem Namen darauf beginnen.
paper-loyal = Du bist loyal.
paper-traitor = Du bist ein Verräter. Sag es niemandem.
paper-commander = Dein Befehl ist: { $order }. Schreibe ihn auf alle deine Zettel und verteile sie.
paper-general = Warte auf den Zettel des Befehlshabers. Schreibe seinen Befehl auf alle deine Zettel
    und verteile sie.
paper-lying-commander = Schreibe verschiedene Befehle auf deine Zettel und verteile sie.
paper-lying-general = Warte auf den Zettel des Befehlshabers. Schreibe auf deine Zettel, was du
    willst, und verteile sie. Versuche zu erreichen, dass die loyalen Generäle Verschiedenes tun.
paper-commander-end = Warte dann, bis alle Generäle entschieden haben.
paper-count = Zähle dann die Befehle auf allen Zetteln, die du bekommen hast, auch auf dem des
    Befehlshabers. Tu, was die meisten sagen. Bei Gleichstand: Rückzug.
paper-from = Von: { $name }
paper-to = An: { $name }
paper-order = Mein Befehl ist:
paper-heard = Der Befehlshaber hat mir gesagt:
paper-answers = Ergebnis
paper-win = Die loyalen Generäle gewinnen, wenn alle dasselbe tun und einem loyalen Befehlshaber
    gehorchen.
paper-decision = Entscheidung
