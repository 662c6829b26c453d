### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

neighbours-help =
    .update = Ob Knoten ihre Werte nacheinander oder alle gleichzeitig ändern.
    .rounds = Nach dieser Runde endet der Lauf, auch ohne Einigung. Ohne Angabe sind es
        1.000 Runden, bei mehr als 256 Knoten 10.000, und mit fehlerhaften Knoten ein Zehntel davon.
    .positions = Wo die Seite die Knoten zeichnet: nacheinander x und y jedes Knotens, von links oben.
