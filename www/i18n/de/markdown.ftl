### Mistakes in the text of a lesson.

lesson-problem-long = Diese Lektion ist { $got } Zeichen lang, erlaubt sind aber höchstens
    { $max }.
lesson-problem-deep-list = Diese Liste oder dieses Zitat ist zu tief verschachtelt. Die Markierung
    steht in Spalte { $got }, erlaubt ist aber höchstens Spalte { $max }.
lesson-problem-not-closed = Dieser Teil ist nicht abgeschlossen. Beende ihn mit { $fence } in einer
    eigenen Zeile.
lesson-problem-indented = Schreibe ::: an den Anfang der Zeile. Ein Teil kann nicht in einer Liste
    oder einem Zitat stehen.
lesson-problem-inside = ::{ $name } darf nicht in einer Liste, einem Zitat oder einem anderen Teil
    stehen. Nimm es dort heraus und setze es an den Anfang einer Zeile.
lesson-problem-address =
    .link = Der Link zu „{ $got }“ ist nicht erlaubt. Eine URL muss mit https://, http:// oder
        mailto: beginnen.
    .image = Von „{ $got }“ kann kein Bild geladen werden. Bilder müssen als PNG, JPEG, GIF oder
        WebP in den Text eingebettet sein, etwa als data:image/png;base64,…
lesson-problem-formula = Die Formel „{ $got }“ konnte nicht gelesen werden ({ $reason }). Formeln
    werden in LaTeX-Syntax geschrieben. Ein normales Dollarzeichen schreibst du als \$.
    .syntax = Syntaxfehler
    .command = Eine Formel darf { $command } nicht enthalten. Du kannst LaTeX-Formeln verwenden.
        Ausgenommen sind Befehlsdefinitionen, Links, Labels, Bilder und einige seltene Befehle.
    .characters = Diese Formel hat { $got } Zeichen. Erlaubt sind höchstens { $max }.
    .depth = Die geschweiften Klammern in dieser Formel sind { $got } Ebenen tief verschachtelt,
        erlaubt sind aber höchstens { $max }.
lesson-problem-large-run = Dieser Lauf ist zu groß für eine Lektion. Verwende weniger Teilnehmer.
lesson-problem-large-text = Der Text enthält { $got } { lesson-problem-unit }, erlaubt sind aber
    höchstens { $max }. Lange Szenarien und Bilder zählen nicht mit.
lesson-problem-large-paragraph = Dieser Absatz enthält { $got } { lesson-problem-unit }, erlaubt
    sind aber höchstens { $max }. Teile ihn mit einer Leerzeile.
lesson-problem-unit =
    { $unit ->
        [characters] Zeichen
        [lines] Zeilen
        [items] Listenpunkte
       *[markup] der Zeichen * _ ` $ [ { "{" }
    }

lesson-picture-not-shown = { $description } (Dieses Bild kann nicht angezeigt werden. Erlaubt sind
    PNG, JPEG, GIF und WebP mit insgesamt höchstens { $max } Pixeln, wobei jedes Einzelbild einer
    Animation zählt.)
lesson-line = Zeile { $line }
