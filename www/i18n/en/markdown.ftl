### Mistakes in the text of a lesson.

lesson-problem-long = The text has { $got } characters. A lesson may have at most { $most }.
lesson-problem-deep-list = This list or quote is nested too deeply. Its marker is in column
    { $got }. The last allowed column is { $most }.
lesson-problem-not-closed = This part is not closed. Write { $fence } on a line of its own where it
    ends.
lesson-problem-indented = Write ::: at the start of the line. A part cannot be inside a list or
    a quote.
lesson-problem-inside = ::{ $name } stands inside a list, a quote or another part. Move it out of
    there, to the start of a line.
lesson-problem-address =
    .link = A link cannot lead to “{ $got }”. Allowed: an address that begins with https://, http://
        or mailto:.
    .image = A picture cannot come from “{ $got }”. Allowed: PNG, JPEG, GIF or WebP that is
        stored in the text, as data:image/png;base64,…
lesson-problem-formula = The formula “{ $got }” cannot be read ({ $reason }). Allowed: the mathematics
    of LaTeX. Write \$ for a dollar sign.
    .syntax = syntax error
    .command = A formula cannot have { $command }. Allowed: the mathematics of LaTeX, without new
        commands, links, labels, pictures and a few rare commands.
    .characters = This formula has { $got } characters. It may have at most { $most }.
    .depth = The braces of this formula are nested { $got } deep. Allowed: at most { $most }.
lesson-problem-large-run = This run is too large for a lesson. Use fewer participants.
lesson-problem-large-text = The text has { $got } { lesson-problem-unit }. It may have at most
    { $most }. Long runs and pictures do not count.
lesson-problem-large-paragraph = This paragraph has { $got } { lesson-problem-unit }. It may have at
    most { $most }. Divide it with an empty line.
lesson-problem-unit =
    { $unit ->
        [characters] characters
        [lines] lines
        [items] list items
       *[markup] of the characters * _ ` $ [ { "{" }
    }

lesson-picture-not-shown = { $description } (This picture is not shown. Pictures must be PNG, JPEG,
    GIF or WebP files with at most { $most } pixels in total, counting every frame of an animation.)
lesson-line = Line { $line }
