### The panel.

## The tabs. All five must fit into one row of 320 pixels.

tab-story = Verlauf
tab-details = Details
tab-diagram = Diagramm
tab-code = Code
tab-many-runs = Viele Läufe

## The title of each view in views/index.js.

view-stage = Animation
view-story = { tab-story }
view-details = Details
view-diagram = { tab-diagram }
view-code = Code
view-spacetime = Raum-Zeit
view-many-runs = Viele Läufe
view-events = Alle Ereignisse

## Around the views.

panel-tabs = Ansichten des Laufs
panel-enlarge = Vergrößern
panel-no-run = Es gibt keinen Lauf, den die Seite zeigen kann.

## The digest, in the dialog Share.

digest-label = Digest des Laufs:
digest-note = Läufe mit demselben Digest haben dieselben Ereignisse.

## Undo and redo.

history-undo = Rückgängig
history-redo = Wiederholen
