### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

ben-or-help =
    .variant = Die Version des Algorithmus. „byzantine“ toleriert lügende Knoten, „crash“ toleriert
        Ausfälle. „course“ entspricht „byzantine“ mit festen Schwellen: Erhält ein Knoten mehr als 5
        Vorschläge für einen Wert, übernimmt er ihn. Bei mehr als 15 entscheidet er sich für ihn.
    .coin = Ob jeder Knoten seine eigene Münze wirft oder alle Knoten dieselbe Münze sehen.
    .miss = Wie viele der n an ihn gesendeten Nachrichten ein Knoten in jeder Phase verpasst. Welche
        das sind, wird zufällig bestimmt.
