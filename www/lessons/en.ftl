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
lesson-worksheet = The picture of the exercise
worksheet-values = The values so far
worksheet-solution = The solution. Its values are listed in the lesson.
worksheet-wrong = Not quite.
worksheet-your-answer = your answer
worksheet-go-on = right: press to go on
worksheet-right = Correct. Now the next one.
worksheet-score = { $right } of { $count } right
worksheet-another = Another one
worksheet-own-picture = A worksheet has its own picture, so its step cannot have ::show, ::world or ::remark.
worksheet-unfit = The query “{ $query }” does not fit this algorithm. “decisions” and “votes of 2” need
    alg=om, “values after round 1” needs alg=neighbours, and “stale blocks” needs alg=lottery.
worksheet-blanks = This run has { $count } blanks. Allowed: 1 to { $most }.
worksheet-no-seed = None of { $tries } seeds gives an exercise. With the last one: { $reason }
    .same = All blanks have the same answer.

## The views of a step

lesson-beside = Beside the animation
lesson-picture = Picture
    .stage = Run
lesson-trial = You have tried them all
    .result =
        { $count ->
            [0] works in every world
            [one] fails in world { $worlds }
           *[other] fails in worlds { $worlds }
        }

lesson-problem-value = { $name } cannot have “{ $got }”. Allowed: { $allowed }.
lesson-problem-remark = This remark has { $got } characters. Allowed: 1 to { $most }.
lesson-problem-worlds = A step can have at most { $most } worlds.
lesson-problem-no-worlds = :::try needs at least one ::world in its step.
lesson-problem-groups = Groups of { $size } need a commander, and three times as many generals in all.

## Mistakes in the text of a lesson, for its author

lesson-problem-outside-step = This part is in no step. Move it below a line such as: ## First step
lesson-problem-no-title = The lesson has no title. Begin the text with a line such as: # My lesson
lesson-problem-no-steps = The lesson has no step. A step begins with a line such as: ## First step
lesson-problem-many-steps = A lesson may have at most { $most } steps.
lesson-problem-no-run = This step has no run. Write a line such as:
    ::run{ "{" }scenario="v=2&alg=om&n=4&t=1"{ "}" }
lesson-problem-unknown = There is no part called "{ $name }". There are ::run, ::show, ::world,
    :::question, :::worksheet, :::goal, :::try and :::lies.
lesson-problem-both = This step has a task already. Begin a new step for the next one.
lesson-problem-attribute = The { $part } needs { $name }="…".
lesson-problem-answers = A question needs a list of at least two answers.
lesson-problem-explanation = The answer "{ $value }" has no explanation. Write one below it,
    indented by two spaces, or one for all answers below a line with ---.
lesson-problem-settings = A goal needs a list of settings that the student can change.
lesson-problem-reached = A goal needs a line with --- and, below it, what is said once it is
    reached.
lesson-problem-backticks = Each item of this list begins with a value in backticks, such as `a`.
lesson-problem-mark = The answer “{ $got }” has no mark. Begin the right answer with [x] and the others
    with [ ], or let the page compute it with ask="…".
lesson-problem-marks = { $got } answers are marked with [x]. Mark exactly one.
lesson-problem-number = { $name } cannot be “{ $got }”. Allowed: a number such as 7 or 0.25.
lesson-problem-number-explanation = A question for a number needs a line with --- and, below it, the
    explanation.
lesson-problem-answer-missing = The correct answer is "{ $answer }", but the answers to choose from
    are { $choices }.
lesson-problem-out-of-reach = The student cannot set the solution { $solution } with the settings in
    the list.
lesson-problem-puzzle = A puzzle needs change="inputs", "edges" or "faulty", and a run of at most
    { $most } neighbours.
lesson-problem-moves = The solution may set only { $key }, and differ from that list in the step’s run
    by at most moves="{ $moves }".
lesson-problem-reached-before = The goal is reached before the student has changed anything.
lesson-problem-not-reached = The solution { $solution } does not reach the goal.

## Links that lead to no lesson

lesson-unknown-lesson = There is no lesson called “{ $name }”.
lesson-damaged = This link to a lesson is incomplete or damaged. Ask for it again.
