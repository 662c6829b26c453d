### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

neighbours-help =
    .update = Ob Knoten ihre Werte in fester Reihenfolge, alle gleichzeitig oder in zufälligen Zügen
        ändern. Eine Runde hat so viele Züge wie Knoten.
    .rounds = Nach dieser Runde endet der Lauf, auch ohne Einigung. Ohne Angabe sind es
        1.000 Runden, bei mehr als 256 Knoten 10.000, und mit fehlerhaften Knoten ein Zehntel davon.
    .positions = Wo die Seite die Knoten zeichnet: nacheinander x und y jedes Knotens, von links oben.
    .own_vote =
        Ob ein Knoten seinen eigenen Wert als eine Stimme zählt, neben denen seiner Nachbarn. Viele
        Arbeiten definieren die Mehrheit so.
    .sample =
        Wie viele Nachbarn ein Knoten in jedem Zug fragt. Sie werden zufällig und mit Zurücklegen
        gezogen. Ohne Angabe zählt er alle. 1 ist das Voter-Modell, und 3 ist 3-Majority.
