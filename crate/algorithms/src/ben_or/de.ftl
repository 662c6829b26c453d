### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

ben-or-help =
    .variant = Welche Version des Algorithmus läuft: byzantine wird mit Lügen fertig, crash mit
        Ausfällen. course ist wie byzantine, übernimmt einen Wert aber bei mehr als 5 Vorschlägen
        und entscheidet bei mehr als 15.
    .coin = Ob jeder Knoten seine eigene Münze wirft oder alle Knoten dieselbe Münze sehen.
    .miss = Wie viele der n Nachrichten jeder Phase einen Knoten nicht erreichen. Sie werden zufällig
        gewählt.
