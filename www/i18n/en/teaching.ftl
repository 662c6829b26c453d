### Mistakes in the text of a lesson.

lesson-problem-long = The text has { $got } characters. A lesson may have at most { $most }.
lesson-problem-deep-list = This list or quote is nested too deeply. Its marker is in column
    { $got }. The last allowed column is { $most }.
lesson-problem-not-closed = This part is not closed. Write { $fence } on a line of its own where it
    ends.
lesson-problem-indented = Write ::: at the start of the line. A part cannot be inside a list or
    a quote.
lesson-problem-outside-step = This part is in no step. Move it below a line such as: ## First step
lesson-problem-no-title = The lesson has no title. Begin the text with a line such as: # My lesson
lesson-problem-no-steps = The lesson has no step. A step begins with a line such as: ## First step
lesson-problem-many-steps = A lesson may have at most { $most } steps.
lesson-problem-no-run = This step has no run. Write a line such as:
    ::run{ "{" }scenario="v=2&alg=om&n=4&t=1"{ "}" }
lesson-problem-unknown = There is no part called "{ $name }". There are ::run, ::show, ::world,
    :::question, :::goal, :::try and :::lies.
lesson-problem-both = This step has a task already. Begin a new step for the next one.
lesson-problem-attribute = The { $part } needs { $name }="…".
lesson-problem-answers = A question needs a list of at least two answers.
lesson-problem-explanation = The answer "{ $value }" has no explanation. Write one below it,
    indented by two spaces, or one for all answers below a line with ---.
lesson-problem-settings = A goal needs a list of settings that the student can change.
lesson-problem-reached = A goal needs a line with --- and, below it, what is said once it is
    reached.
lesson-problem-backticks = Each item of this list begins with a value in backticks, such as `a`.
lesson-problem-inside = ::{ $name } stands inside a list, a quote or another part. Move it out of
    there, to the start of a line.
lesson-problem-address =
    .link = A link cannot lead to “{ $got }”. Allowed: an address that begins with https://, http://
        or mailto:.
    .image = A picture cannot come from “{ $got }”. Allowed: PNG, JPEG, GIF, WebP or SVG that is
        stored in the text, as data:image/png;base64,…
lesson-problem-formula = The formula “{ $got }” cannot be read ({ $reason }). Allowed: the mathematics
    of LaTeX. Write \$ for a dollar sign.
    .syntax = syntax error
    .command = A formula cannot have { $command }. Allowed: the mathematics of LaTeX, without new
        commands, links, labels, pictures and a few rare commands.
    .characters = This formula has { $got } characters. It may have at most { $most }.
    .depth = The braces of this formula are nested { $got } deep. Allowed: at most { $most }.
lesson-problem-mark = The answer “{ $got }” has no mark. Begin the right answer with [x] and the others
    with [ ], or let the page compute it with ask="…".
lesson-problem-marks = { $got } answers are marked with [x]. Mark exactly one.
lesson-problem-number = { $name } cannot be “{ $got }”. Allowed: a number such as 7 or 0.25.
lesson-problem-number-explanation = A question for a number needs a line with --- and, below it, the
    explanation.
lesson-problem-large-run = This run is too large for a lesson. Use fewer participants.
lesson-problem-answer-missing = The correct answer is "{ $answer }", but the answers to choose from
    are { $choices }.
lesson-problem-out-of-reach = The student cannot set the solution { $solution } with the settings in
    the list.
lesson-problem-reached-before = The goal is reached before the student has changed anything.
lesson-problem-not-reached = The solution { $solution } does not reach the goal.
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
