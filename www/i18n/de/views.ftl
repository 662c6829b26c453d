### The panel.

## The tabs. All five must fit into one row of 320 pixels.

tab-story = Verlauf
tab-details = Details
tab-diagram = Diagramm
tab-code = Code
# The same tab for a built-in algorithm, which has a description and no code.
tab-algorithm = Algorithmus
tab-many-runs = Viele Läufe

## The title of each view in views/index.js.

view-stage = Animation
view-story = { tab-story }
view-details = Details
view-diagram = { tab-diagram }
view-code = { tab-code }
view-algorithm = { tab-algorithm }
view-spacetime = Raum-Zeit
view-many-runs = Viele Läufe
view-blocks = Blöcke
view-tree = Baum der Berichte
view-comparison = Vergleich
view-events = Alle Ereignisse

## Around the views.

panel-tabs = Ansichten des Laufs
panel-enlarge = Vergrößern
panel-no-run = Es gibt keinen Lauf zum Anzeigen.

## Undo and redo.

history-undo = Rückgängig
history-redo = Wiederholen

## Two runs side by side.

comparison-toggle = Vergleichen
comparison-moment = Du siehst beide Läufe zum selben Zeitpunkt. Deine Änderungen, der Tab „Details“
    und die Diagramme beziehen sich auf den zweiten Lauf.
comparison-side =
    .before = Vorher
    .after = Nachher
comparison-ended = { $name } · zu Ende bei { $time }
    .untimed = { $name } · zu Ende
comparison-same = Gleiche Einstellungen
comparison-setting = { $fact }: { $value }
comparison-none = keine
comparison-differs = anders als im anderen Lauf
comparison-only =
    Nur in diesem Lauf: { $items }{ $more ->
        [0] {""}
       *[other] ; und { $more } weitere
    }
comparison-refused = Diese Läufe lassen sich nicht vergleichen. { $reason }
    .algorithm = Nur Läufe desselben Algorithmus lassen sich vergleichen.
comparison-not-shared = Der erste der beiden Läufe weicht von dem ab, den der Absender dieses Links
    gesehen hat.

## Runs side by side

worlds-number = Welt { $world }
worlds-moment = Alle Welten laufen gleichzeitig.
worlds-end = Die Läufe sind zu Ende.
worlds-violated = Welt { $world }: { $label }.
worlds-verdict =
    { $name ->
        [agreement] Überein{ "\u00AD" }stimmung
       *[other] { CAPITALIZE($property) }
    } { $verdict ->
        [held] gilt.
       *[other] verletzt.
    }
