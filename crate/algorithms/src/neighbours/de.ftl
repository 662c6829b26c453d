### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

neighbours-help =
    .update = Wie die Knoten ihre Werte aktualisieren: nacheinander in fester Reihenfolge, alle
        gleichzeitig oder einzeln in zufälliger Folge. Im letzten Fall wird pro Runde n-mal einer
        der n Knoten ausgelost, sodass ein Knoten mehrmals oder gar nicht abstimmen kann.
    .rounds = Die maximale Anzahl der Runden. Danach endet der Lauf auch ohne Einigung. Der
        Standardwert ist 1.000, bei mehr als 256 Knoten 10.000. Mit fehlerhaften Knoten gilt ein
        Zehntel davon, mit Rauschen sind es 200.
    .noise = Die Wahrscheinlichkeit, dass ein Knoten in einem Zug einen zufälligen Wert annimmt,
        statt Stimmen zu zählen. Knoten ohne Nachbarn sind davon nicht betroffen. Mit Rauschen
        kommen die Werte nie zur Ruhe. Der Lauf geht deshalb bis zur letzten Runde, und die Urteile
        bleiben offen.
    .own_vote = Ob ein Knoten neben den Werten seiner Nachbarn auch den eigenen als Stimme zählt.
        Viele Fachartikel definieren die Mehrheitsregel so.
    .sample = Wie viele Nachbarn ein Knoten in jedem Zug fragt. Sie werden zufällig und mit
        Zurücklegen gezogen. Standardmäßig fragt er alle. Mit 1 erhältst du das Voter-Modell, mit 3
        die Regel „3-Majority“.
