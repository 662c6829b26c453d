### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

ben-or-help =
    .variant = Die Version des Algorithmus. „byzantine“ toleriert lügende Knoten, „crash“ toleriert
        Ausfälle. „course“ entspricht „byzantine“ mit festen Schwellen: Ein Knoten übernimmt einen
        Wert bei mehr als 5 Vorschlägen und entscheidet sich bei mehr als 15.
    .coin = Ob jeder Knoten seine eigene Münze wirft oder alle Knoten dieselbe Münze sehen.
    .miss = Wie viele der n Nachrichten jeder Phase ein Knoten verpasst. Welche das sind, wird
        zufällig bestimmt.
