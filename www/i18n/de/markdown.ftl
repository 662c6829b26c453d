### Mistakes in the text of a lesson.

lesson-problem-long = Der Text hat { $got } Zeichen. Eine Lektion darf höchstens { $most } haben.
lesson-problem-deep-list = Diese Liste oder dieses Zitat ist zu tief verschachtelt. Das letzte
    Zeichen dafür steht in Spalte { $got }. Erlaubt ist höchstens Spalte { $most }.
lesson-problem-not-closed = Dieser Teil ist nicht abgeschlossen. Schreibe { $fence } in eine eigene
    Zeile, wo er endet.
lesson-problem-indented = Schreibe ::: an den Anfang der Zeile. Ein Teil kann nicht in einer Liste
    oder einem Zitat stehen.
lesson-problem-inside = ::{ $name } steht in einer Liste, einem Zitat oder einem anderen Teil. Setze
    es außerhalb davon an den Anfang einer Zeile.
lesson-problem-address =
    .link = Ein Link kann nicht zu „{ $got }“ führen. Erlaubt: eine Adresse, die mit https://, http://
        oder mailto: beginnt.
    .image = Ein Bild kann nicht von „{ $got }“ kommen. Erlaubt: PNG, JPEG, GIF oder WebP, im
        Text gespeichert als data:image/png;base64,…
lesson-problem-formula = Die Formel „{ $got }“ ist nicht lesbar ({ $reason }). Erlaubt: die Mathematik
    von LaTeX. Schreibe \$ für ein Dollarzeichen.
    .syntax = Syntaxfehler
    .command = Eine Formel darf { $command } nicht enthalten. Erlaubt: die Mathematik von LaTeX, ohne
        neue Befehle, Links, Labels, Bilder und einige seltene Befehle.
    .characters = Diese Formel hat { $got } Zeichen. Erlaubt sind höchstens { $most }.
    .depth = Die geschweiften Klammern dieser Formel sind { $got }-fach verschachtelt. Erlaubt:
        höchstens { $most }-fach.
lesson-problem-large-run = Dieser Lauf ist zu groß für eine Lektion. Nimm weniger Teilnehmer.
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

lesson-picture-not-shown = { $description } (Dieses Bild wird nicht gezeigt. Erlaubt sind PNG, JPEG, GIF
    und WebP mit insgesamt höchstens { $most } Pixeln, wobei jedes Einzelbild einer Animation zählt.)
lesson-line = Zeile { $line }
