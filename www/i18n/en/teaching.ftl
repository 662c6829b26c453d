### What the page says to those who write and present lessons.

## The editor.

lesson-editor-title = Your lesson
lesson-editor-text = Text of the lesson
lesson-editor-close = Close the text
lesson-editor-add = Add:
lesson-editor-save-file = Save as a file
lesson-editor-copy-link = Copy the link
lesson-editor-copy-frame = Copy the HTML for a web page
lesson-editor-copied = Copied.
lesson-editor-not-copied = This browser does not let the page copy. Save a file instead.
lesson-editor-too-long = The text is too long for a link. Save it as a file.
lesson-editor-save-scorm = Save as a SCORM package
lesson-editor-no-package = The package could not be loaded. Open the page on its web address, and
    try again.
lesson-editor-no-tasks = Add a question or a goal first: a package reports which of them are done.
lesson-editor-no-picture = { $name } is no picture that this browser can show. Allowed: PNG, JPEG,
    GIF, WebP and SVG.
lesson-editor-new = New lesson

## The texts that the editor inserts.

lesson-template =
    .title = My lesson
    .hook = One sentence that says what the lesson is about.
lesson-template-step = Step
    .first = First step
    .next = Next step
    .text = Say what to look at.
lesson-template-question = Question
    .text = Will the loyal generals do the same?
    .yes = Yes
    .no = No
    .why = Say why this is right or wrong.
lesson-template-quiz = Quiz
    .text = Ask a question whose answer you give yourself.
    .right = The right answer
    .wrong = A wrong answer
    .why = Say why.
lesson-template-picture = Picture
    .text = Say what the picture shows
lesson-template-goal = Goal
    .text = Change the number of generals until no lie can do harm.
    .setting = Generals
    .why = Say why this is enough.
lesson-template-notes = Notes
    .text = Only you see this, in the window with your notes.

## Mistakes in the text of a lesson.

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
    ::run{ "{" }scenario="v=1&alg=om&n=4&t=1"{ "}" }
lesson-problem-unknown = There is no part called "{ $name }". There are ::run, ::show, ::world,
    :::question, :::goal, :::try, :::lies, :::notes and ::homework.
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
        stored in the text, as data:image/png;base64,… In a lesson, the button “Picture” stores one.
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
lesson-problem-no-lies = No lies of these traitors reach this goal.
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

## The window with the notes.

presenter-notes-title = Notes for the presenter
presenter-no-notes = This step has no notes.
presenter-no-window = This browser does not let the page open a second window. Allow it, and try
    again.
presenter-next-step = Next: { $heading }
presenter-last-step = This is the last step.
presenter-minutes = { $minutes } min since the notes were opened
presenter-keys = Keys, in both windows: Page Down shows the answer and then goes on, Page Up goes
    back, M goes to the next mark of the timeline, B makes the screen black, F fills the screen.

## Role cards and slips, to play a run on paper.

paper-title = Print role cards
paper-print = Print
paper-how = Give each student a card, and the slips that begin with the name on it.
paper-loyal = You are loyal.
paper-traitor = You are a traitor. Tell nobody.
paper-commander = Your order is: { $order }. Write it on all your slips, and hand them out.
paper-general = Wait for the slip of the commander. Write its order on all your slips, and hand them
    out.
paper-lying-commander = Write different orders on your slips, and hand them out.
paper-lying-general = Wait for the slip of the commander. Write on your slips what you like, and
    hand them out. Try to make the loyal generals do different things.
paper-commander-end = Then wait until all generals have decided.
paper-count = Then count the orders on all slips that you got, also on that of the commander. Do
    what most of them say. In a tie, retreat.
paper-from = From: { $name }
paper-to = To: { $name }
paper-order = My order is:
paper-heard = The commander told me:
paper-answers = Answers
paper-win = The loyal generals win if all of them do the same, and if they obey a loyal commander.
paper-decision = Decision
