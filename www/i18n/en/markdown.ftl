### Mistakes in the text of a lesson.

lesson-problem-long = This lesson is { $got } characters long, but the limit is { $max }.
lesson-problem-deep-list = This list or quote is nested too deeply. Its marker is in column
    { $got }, but must not be beyond column { $max }.
lesson-problem-not-closed = This part is not closed. End it with { $fence } on a line of its own.
lesson-problem-indented = Write ::: at the start of the line. A part cannot be inside a list or
    a quote.
lesson-problem-inside = ::{ $name } cannot be inside a list, a quote or another part. Move it
    outside, to the start of a line.
lesson-problem-address =
    .link = The link to “{ $got }” is not allowed. A URL must begin with https://, http:// or
        mailto:.
    .image = An image cannot be loaded from “{ $got }”. It must be a PNG, JPEG, GIF or WebP image
        embedded in the text, as in data:image/png;base64,…
lesson-problem-formula = The formula “{ $got }” could not be parsed ({ $reason }). Formulas use
    LaTeX maths syntax. For a plain dollar sign, write \$.
    .syntax = syntax error
    .command = A formula cannot contain { $command }. You can use LaTeX maths, except for command
        definitions, links, labels, images and a few rare commands.
    .characters = This formula is { $got } characters long, but the limit is { $max }.
    .depth = The braces in this formula are nested { $got } levels deep, but the limit is { $max }.
lesson-problem-large-run = This run is too large for a lesson. Use fewer participants.
lesson-problem-large-text = The text contains { $got } { lesson-problem-unit }, but the limit is
    { $max }. Long scenarios and images do not count towards it.
lesson-problem-large-paragraph = This paragraph contains { $got } { lesson-problem-unit }, but the
    limit is { $max }. Split it with a blank line.
lesson-problem-unit =
    { $unit ->
        [characters] characters
        [lines] lines
        [items] list items
       *[markup] of the characters * _ ` $ [ { "{" }
    }

lesson-picture-not-shown = { $description } (This image cannot be shown. Images must be PNG, JPEG,
    GIF or WebP files with at most { $max } pixels in total, counting every frame of an animation.)
lesson-line = Line { $line }
