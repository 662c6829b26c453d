### Mistakes in the text of a lesson.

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
    ::run{ "{" }scenario="v=2&alg=om&n=4&t=1"{ "}" }
lesson-problem-unknown = Es gibt keinen Teil namens „{ $name }“. Es gibt ::run, ::show, ::world,
    :::question, :::goal, :::try und :::lies.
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
        Text gespeichert als data:image/png;base64,…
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
