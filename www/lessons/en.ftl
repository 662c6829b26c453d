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
lesson-scroll = Scroll down for more
lesson-number = Enter a number without a unit, such as 1200 or 0.25.
lesson-answer = Answer
    .delete = Delete the last letter
lesson-unreadable = That answer cannot be checked. { $hint }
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
lesson-opening = Opening the lesson …
lesson-own-lesson = Your own lesson
lesson-cannot-open = This lesson contains errors. Correct them and open it again.
lesson-answer-is = Answer

lesson-lies-list = Show your messages as a list
lesson-lies-count = Lies so far: { $lies }

## Exercises and worksheets

lesson-practise = Practise
lesson-another = Another one
lesson-drawing = Preparing the exercise …
worksheet-hint =
    .letters =
        { $count ->
            [one] Enter one letter.
           *[other] Enter { $count } letters.
        } Use only { $letters }.
    .count = Enter a whole number.
    .probability = Enter a fraction such as 2/3, or give three significant digits, as in 0.667 or
        66.7 %.
    .seconds = Enter the number of seconds.
worksheet-wrong-letter = (wrong)
worksheet-score = { $right } of { $count } correct
worksheet-done = End of the exercise
worksheet-no-blanks = A worksheet needs a list of blanks, such as: - `messages` How many messages
    are sent?
worksheet-unknown = There is no blank called “{ $name }”. These blanks exist, where N is the ID of a
    node: { $allowed }.
worksheet-unfit = The blank “{ $name }” does not fit this scenario. It requires { $needs }
worksheet-needs =
    .votes = a loyal lieutenant in OM(1) or OM(2). The run must use the recursive rule, with at most
        10 generals. The scenario must not set “values”. Every message must arrive, and no lie may be random. A
        branch exists only in OM(2), for each of the other lieutenants.
    .cost = a run of OM(m) with a commander and no named values. Every message must be sent and must
        arrive.
    .round = alg=neighbours with update=sync and at most 12 nodes, without faults, samples, random
        ties or a time limit.
    .voter = alg=neighbours with sample=1 and update=random, on a connected graph of at most 12
        nodes, without faults or a time limit. Both A and B must occur, and no other value. To ask
        for changes, A’s chance must be below 50 %.
    .attack = alg=lottery with strategy=private, less than half of the hash power, and at most 6
        confirmations. The network must be the default one, block_time must be at least 100 times
        the delay, and the run needs enough blocks, such as blocks=200.
    .forks = a miner with some hash power in alg=lottery, with honest miners and the default
        network. The chance of a fork also requires jitter=0.
worksheet-same-letter = All answers consist of the same letter, so they would be easy to guess.
lesson-problem-no-draw = None of the settings drawn from these ranges gives a usable exercise.
    { $problem }
lesson-problem-placeholder = The placeholder { $got } is unknown. This run has these settings:
    { $allowed }.

## The tree of OM(2) as a worksheet with buttons. The generals have the texts of its blanks.

lesson-worksheet = Diagram for the exercise
worksheet-values = The values so far
worksheet-solution = Diagram of the solution. The values are listed in the lesson text.
worksheet-wrong = Not quite.
worksheet-your-answer = your answer
worksheet-go-on = correct: press it to continue
worksheet-right = Correct. Here is the next question.
worksheet-own-picture = A worksheet with ask="…" has its own diagram of one fixed run, so its step
    cannot contain ::show, ::world, ::remark or draw="…".
worksheet-ask = A worksheet cannot ask for “{ $got }”. Write ask="votes of 2" for the tree of
    General 2, or leave out ask and list the blanks that the student should type.
worksheet-no-tree = This worksheet is available only for OM(2) with the recursive rule and at most
    { $max } generals.

## The views of a step

lesson-picture = Picture
lesson-trial = You have tried all the options
    .result =
        { $count ->
            [0] works in every world
            [one] fails in world { $worlds }
           *[other] fails in worlds { $worlds }
        }

lesson-problem-value = { $name } does not accept “{ $got }”. It accepts only { $allowed }.
lesson-problem-remark = This remark is { $got } characters long, but it must have between 1 and
    { $max } characters.
lesson-problem-worlds = A step can have at most { $max } worlds.
lesson-problem-no-worlds = :::try needs at least one ::world in its step.

## Mistakes in the text of a lesson, for its author

lesson-problem-outside-step = This part does not belong to a step. Move it below a step heading such
    as: ## First step
lesson-problem-no-title = The lesson has no title. Begin the text with a line such as: # My lesson
lesson-problem-no-steps = The lesson has no steps. A step begins with a line such as: ## First step
lesson-problem-many-steps = A lesson may have at most { $max } steps.
lesson-problem-no-run = This step has no run. Add a line such as:
    ::run{ "{" }scenario="v=2&alg=om&n=4&t=1"{ "}" }
lesson-problem-unknown = There is no part called "{ $name }". The available parts are ::run, ::show,
    ::world, :::question, :::worksheet, :::goal, :::try and :::lies.
lesson-problem-mistyped =
    .part = The line “{ $got }” looks like a part of a step, but its syntax is wrong. Write each
        part, such as ::run{ "{" }scenario="…"{ "}" } or :::question{ "{" }ask="…"{ "}" }, on a line
        of its own. Check the colons, brackets and quotes. Close each task with exactly one line
        that contains only three colons (:::).
    .heading = If “{ $got }” is meant to be the heading of a step, put a space after ##.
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
lesson-problem-ambiguous-number = The value “{ $got }” for { $name } could mean { $whole } or
    { $decimal }. Write the number you mean without a comma.
lesson-problem-number-explanation = A question with a numeric answer needs a line containing ---,
    followed by the explanation.
lesson-problem-answer-missing = The correct answer is "{ $answer }", but the answers to choose from
    are { $choices }.
lesson-problem-out-of-reach = The student cannot reach the solution { $solution } by changing only
    the listed settings.
lesson-problem-puzzle = A puzzle requires change="inputs", "edges" or "faulty", and a vote among
    neighbours with at most { $max } nodes.
lesson-problem-moves = The solution may set only { $key }, and must be reachable from the step’s run
    within the number of moves allowed by moves="{ $moves }". Check that the step’s scenario also sets
    { $key }, because the moves are counted from there.
lesson-problem-reached-before = The goal is already reached before the student has changed anything.
lesson-problem-not-reached = The solution { $solution } does not reach the goal.

## Links that lead to no lesson

lesson-unknown-lesson = There is no lesson called “{ $name }”.
lesson-damaged = This link to a lesson is incomplete or damaged. Ask the sender for a new one.
