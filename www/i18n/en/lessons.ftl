### What the page says around a lesson. The lessons themselves are files in www/lessons/content.

lesson-title = Lessons
lesson-intro = Each lesson has a few short steps. You watch, guess and try.
lesson-tutorial = Tutorial: write and check your first program
lesson-course =
    .generals = The Byzantine generals
    .votes = Majorities
    .payments = Payments and blockchains
    .replication = Raft, Paxos and PBFT
    .programs = Algorithms in Python
lesson-step = Step { $step } of { $steps }
lesson-finished = Finished
lesson-close = Close the lesson
lesson-choose = Choose an answer. Then the run plays.
lesson-number = Enter a number. Then the run plays.
    .hint = A number such as 1200 or 0.25, without a unit
    .send = Answer
    .right = The answer is { $number }.
lesson-your-guess = your guess
lesson-watch = Watch what happens.
lesson-to-end = Go to the end
lesson-right = Correct
lesson-wrong = Not correct
lesson-less = One less
lesson-more = One more
lesson-reached = Goal reached
lesson-unreached = It cannot be done
lesson-tries =
    That does not work. Try { $count ->
        [one] one more choice
       *[other] { $count } more choices
    }.
lesson-checking = Computing the result …
lesson-not-yet = Not yet. Try something else.
lesson-waiting = The run waits for you.
lesson-program = The program
lesson-missing-line = The missing line
lesson-try-line = Try this line
lesson-again = Replay
lesson-back = Back
lesson-next = Next
lesson-skip = Skip
lesson-next-lesson = Next lesson
lesson-own-lesson = A lesson of your own
lesson-cannot-open = This lesson has mistakes. Correct them, and open it again.
lesson-line = Line { $line }
lesson-unknown-lesson = There is no lesson called “{ $name }”.
lesson-damaged = This link to a lesson is incomplete or damaged. Ask for it again.
lesson-answer-is = The answer
lesson-play = Play
lesson-pause = Pause

## The task “Be the traitor”.

lesson-lies-count = Your lies: { $lies }.
