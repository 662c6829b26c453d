
## Many runs.

runs-question-votes = Wie viele Runden brauchen die Knoten, um sich zu einigen?
runs-setting-values = Werte
runs-setting-degree = Nachbarn
runs-fact-tosses = geworfene Münzen
runs-bound-n-5f-1 = mehr als fünf Knoten je Lügner
runs-bound-n-2f-1 = mehr als zwei Knoten je Absturz

## The table of nodes by rounds.

votes-key = Kreis: von einer Münze · Rahmen: entschieden · ohne Farbe: fehlerhaft
votes-diagram = Der Wert jedes Knotens nach jeder Runde
    .note =
        Der Wert jedes Knotens nach jeder Runde, und wie viele ehrliche Knoten die häufigsten Werte
        haben. Klicke auf ein Feld, um dorthin zu springen.

## The controls above the stage.

control-liars = Lügner
control-strategy = Was sie tun
control-graph = Graph
    .ring = Ring
    .grid = Gitter
    .random = zufällig
    .regular = zufällig, regulär
    .complete = alle verbunden
    .edges = von Hand gewählt

## The messages of phase 2.

votes-event-send = { event-send }
    .proposal = { CAPITALIZE($node) } schlägt { $peer } { $value } vor.
    .no-proposal = { CAPITALIZE($node) } schlägt { $peer } nichts vor ({ $value }).
votes-view-diagram = Stimmen
details-vote =
    .observer = ein Beobachter beendet die Abstimmung
    .proposal = Schlägt vor
    .coin = Münze der letzten Runde
    .faulty =
        Dieser Knoten ist fehlerhaft, darum zählt sein Wert nicht. Ein ehrlicher Knoten würde diesen
        Wert halten.
    .heard = Zuletzt gehört
