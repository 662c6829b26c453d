### What a step of a lesson shows: runs side by side, and the inbox of the followed general.

lesson-beside = Beside the animation
lesson-picture = Picture
    .stage = Run
lesson-right-answer = the correct answer
lesson-trial = You have tried them all
    .fails = fails
    .works = works

worlds-number = World { $world }
worlds-moment = All worlds are shown at the same moment.
worlds-end = The runs have ended.
worlds-violated = World { $world }: { $label }.
worlds-verdict =
    { CAPITALIZE($property) } { $verdict ->
        [held] holds.
       *[other] is violated.
    }

## Mistakes in the text of a lesson.

lesson-problem-value = { $name } cannot have “{ $got }”. Allowed: { $allowed }.
lesson-problem-remark = This remark has { $got } characters. Allowed: 1 to { $most }.
lesson-problem-worlds = A step can have at most { $most } worlds.
lesson-problem-no-worlds = :::try needs at least one ::world in its step.
lesson-problem-groups = Groups of { $size } need a commander, and three times as many generals in all.
