### The panel.

## The tabs. All five must fit into one row of 320 pixels.

tab-story = Story
tab-details = Details
tab-diagram = Diagram
tab-code = Code
tab-many-runs = Many runs

## The title of each view in views/index.js.

view-stage = Animation
view-story = { tab-story }
view-details = Details
view-diagram = { tab-diagram }
view-code = Code
view-spacetime = Space-time
view-many-runs = Many runs
view-events = All events

## Around the views.

panel-tabs = Views of the run
panel-enlarge = Enlarge
panel-no-run = There is no run to show.

## The digest, in the dialog Share.

digest-label = Digest of the run:
digest-note = Runs with the same digest have the same events.

## Undo and redo.

history-undo = Undo
history-redo = Redo
