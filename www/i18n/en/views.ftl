### The panel.

## The tabs. All five must fit into one row of 320 pixels.

tab-story = Story
tab-details = Details
tab-diagram = Diagram
tab-code = Code
# The same tab for a built-in algorithm, which has a description and no code.
tab-algorithm = Algorithm
tab-many-runs = Many runs

## The title of each view in views/index.js.

view-stage = Animation
view-story = { tab-story }
view-details = Details
view-diagram = { tab-diagram }
view-code = { tab-code }
view-algorithm = { tab-algorithm }
view-spacetime = Space-time
view-many-runs = Many runs
view-blocks = Blocks
view-tree = Tree of reports
view-comparison = Comparison
view-events = All events

## Around the views.

panel-tabs = Views of the run
panel-enlarge = Enlarge
panel-no-run = There is no run to show.

## Undo and redo.

history-undo = Undo
history-redo = Redo

## Two runs side by side.

comparison-toggle = Compare
comparison-moment = Both runs are shown at the same moment. Your changes, the Details tab and the
    diagrams apply to the second run.
comparison-side =
    .before = Before
    .after = After
comparison-ended = { $name } · ended at { $time }
    .untimed = { $name } · ended
comparison-same = Same settings
comparison-setting = { $fact }: { $value }
comparison-none = none
comparison-differs = not the same as in the other run
comparison-only =
    Only in this run: { $items }{ $more ->
        [0] {""}
       *[other] ; and { $more } more
    }
comparison-refused = These runs cannot be compared. { $reason }
    .algorithm = Only runs of the same algorithm can be compared.
comparison-not-shared = The first of the two runs differs from the run that the sender of this link
    saw.

## Runs side by side

worlds-number = World { $world }
worlds-moment = All worlds run at the same time.
worlds-end = The runs have ended.
worlds-violated = World { $world }: { $label }.
worlds-verdict =
    { CAPITALIZE($property) } { $verdict ->
        [held] holds.
       *[other] is violated.
    }
