## What the page says around a lesson. The lessons themselves are in content/.

lesson-course =
    .generals = The Byzantine generals
    .votes = Majority voting
    .payments = Payments and blockchains
    .replication = Raft, Paxos and PBFT
    .programs = Algorithms in Python
lesson-tutorial = Tutorial: write and check your first program
lesson-assignments = Assignments
    .intro = Write an algorithm in Python and see which test cases it passes.
lesson-step = Step { $step } of { $steps }
lesson-steps = Steps
lesson-step-link =
    { $credit ->
        [earned] { lesson-step }: done
        [open] { lesson-step }: still to do
       *[none] { lesson-step }
    }
lesson-no-credit = This step does not count yet, because the answer was shown to you.
    .retry = Try it yourself
lesson-finished = Finished
lesson-close = Close the lesson
lesson-scroll = More text ↓
lesson-number = Enter a number
    .hint = A number such as 1200 or 0.25, without a unit
    .send = Answer
lesson-your-guess = Your answer
lesson-wrong = Not quite. The answer is
lesson-watch = Watch what happens.
lesson-to-end = Skip to the result
lesson-right = Correct
lesson-less = Decrease
lesson-more = Increase
lesson-reached = Goal reached
lesson-solution = Solution
lesson-unreached = It cannot be done
lesson-tries =
    That does not work. Try { $count ->
        [one] one more combination
       *[other] { $count } more combinations
    }.
lesson-checking = Computing the result …
lesson-not-yet = That does not work yet. Keep trying.
lesson-puzzle =
    { $count ->
        [one] 1 move left
       *[other] { $count } moves left
    }
    .failed = Not solved yet.
    .play = Try it
lesson-waiting = The run is paused until you make your move.
lesson-program = The program
lesson-missing-line = The missing line
lesson-try-line = Try it
lesson-again = Start over
lesson-back = Back
lesson-next = Next
lesson-skip = Skip
lesson-next-lesson = Next lesson
lesson-own-lesson = Your own lesson
lesson-cannot-open = This lesson contains errors. Correct them and open it again.
lesson-answer-is = Answer

lesson-lies-list = Show your messages as a list
lesson-lies-count = Lies so far: { $lies }

## Worksheets. The algorithms have the texts of their blanks.

lesson-practise = Practise
lesson-worksheet = Diagram for the exercise
worksheet-values = The values so far
worksheet-solution = Diagram of the solution. The values are listed in the lesson text.
worksheet-wrong = Not quite.
worksheet-your-answer = your answer
worksheet-go-on = correct: press it to continue
worksheet-right = Correct. Here is the next question.
worksheet-score = { $right } of { $count } correct
worksheet-another = Another one
worksheet-own-picture = A worksheet has its own diagram, so its step cannot contain ::show, ::world
    or ::remark.
worksheet-unfit = The query “{ $query }” does not work with this algorithm. “decisions” and “votes
    of 2” require alg=om, “values after round 1” requires alg=neighbours, and “stale blocks”
    requires alg=lottery.
worksheet-blanks = This run produces { $count } blanks, but a worksheet must have between 1 and
    { $most }.
worksheet-no-seed = None of the { $tries } seeds tried produces a usable exercise. The last one
    failed for this reason: { $reason }
    .same = All blanks have the same answer.

## The views of a step

lesson-beside = Beside the animation
lesson-picture = Picture
    .stage = Run
lesson-trial = You have tried all the options
    .result =
        { $count ->
            [0] works in every world
            [one] fails in world { $worlds }
           *[other] fails in worlds { $worlds }
        }

lesson-problem-value = { $name } does not accept “{ $got }”. It accepts only { $allowed }.
lesson-problem-remark = This remark is { $got } characters long, but it must have between 1 and
    { $most } characters.
lesson-problem-worlds = A step can have at most { $most } worlds.
lesson-problem-no-worlds = :::try needs at least one ::world in its step.
lesson-problem-groups = To show groups of { $size }, use an algorithm with a commander and exactly
    3 × { $size } generals.

## Mistakes in the text of a lesson, for its author

lesson-problem-outside-step = This part does not belong to a step. Move it below a step heading such
    as: ## First step
lesson-problem-no-title = The lesson has no title. Begin the text with a line such as: # My lesson
lesson-problem-no-steps = The lesson has no steps. A step begins with a line such as: ## First step
lesson-problem-many-steps = A lesson may have at most { $most } steps.
lesson-problem-no-run = This step has no run. Add a line such as:
    ::run{ "{" }scenario="v=2&alg=om&n=4&t=1"{ "}" }
lesson-problem-unknown = There is no part called "{ $name }". The available parts are ::run, ::show,
    ::world, :::question, :::worksheet, :::goal, :::try and :::lies.
lesson-problem-both = This step already has a task. Start a new step for the next task.
lesson-problem-attribute = The { $part } part requires the attribute { $name }="…".
lesson-problem-answers = A question needs a list of at least two answers.
lesson-problem-explanation = The answer "{ $value }" has no explanation. Add one below the answer,
    indented by two spaces, or add a shared explanation for all answers after a line containing ---.
lesson-problem-settings = A goal needs a list of settings that the student can change.
lesson-problem-reached = A goal needs a line containing ---, followed by the text to show when the
    goal is reached.
lesson-problem-backticks = Each item in this list must begin with a value in backticks, such as `a`.
lesson-problem-mark = The answer “{ $got }” is not marked. Begin the correct answer with [x] and the
    others with [ ], or use ask="…" to have Bivouac compute the correct answer.
lesson-problem-marks = { $got } answers are marked with [x]. Mark exactly one.
lesson-problem-number = { $name } cannot be “{ $got }”. It must be a number such as 7 or 0.25.
lesson-problem-number-explanation = A question with a numeric answer needs a line containing ---,
    followed by the explanation.
lesson-problem-answer-missing = The correct answer is "{ $answer }", but the answers to choose from
    are { $choices }.
lesson-problem-out-of-reach = The student cannot reach the solution { $solution } by changing only
    the listed settings.
lesson-problem-puzzle = A puzzle requires change="inputs", "edges" or "faulty", and a vote among
    neighbours with at most { $most } nodes.
lesson-problem-moves = The solution may set only { $key }, and must be reachable from the step’s run
    within the number of moves allowed by moves="{ $moves }".
lesson-problem-reached-before = The goal is already reached before the student has changed anything.
lesson-problem-not-reached = The solution { $solution } does not reach the goal.

## Links that lead to no lesson

lesson-unknown-lesson = There is no lesson called “{ $name }”.
lesson-damaged = This link to a lesson is incomplete or damaged. Ask the sender for a new one.
