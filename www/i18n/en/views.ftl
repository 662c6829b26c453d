### The panel.

## The tabs. All five must fit into one row of 320 pixels.

tab-details = Details
tab-diagram = Diagram
tab-code = Code
tab-events = Events
tab-runs = Many runs

## The title of each view in views/index.js.

view-stage = Animation
view-inspector = Details
view-graph = Execution graph
view-votes = Votes
view-table = Table
view-chain = Chain
view-editor = Program
view-spacetime = Space-time
view-tree = Who told whom
view-compare = Two runs
view-sweep = Compare cases
view-map = Map
view-log = Events
view-algorithm = How it works
view-check = Check

## Around the views.

panel-tabs = Views of the run
panel-no-run = There is no run to show.
panel-load-failed = This view could not be loaded. Reload the page to try again.

## The digest, in the dialog Share.

digest-label = Digest of the run:
digest-note = Runs with the same digest have the same events.

## The branches of a run.

branches-list = Versions of this run
branches-undo = Undo
branches-redo = Redo
branches-trunk = Without changes
branches-compare = Compare with “{ $name }”
branches-at =
    { $tick ->
        [0] { $name }, from the start
       *[other] { $name }, tick { $tick }
    }
