### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

lottery-help =
    .strategy = Was fehlerhafte Knoten tun, wenn sie einen Block schürfen. Mit private oder
        selfish sind sie ein Pool, in dem der erste für alle schürft.
    .draw = Wann Knoten Blöcke schürfen: zu zufälligen Zeitpunkten, nach normalverteilten Zeiten
        oder in festen Zeitfenstern.
    .block_time = Wie lange es dauert, bis ein Knoten den nächsten Block schürft, im Durchschnitt.
        Mit normal ist das die Zeit jedes einzelnen Knotens.
    .power = Die Rechenleistung jedes Knotens, etwa 35,35,30, oder der Anteil der fehlerhaften
        Knoten zusammen, etwa 0.3. Ohne Angabe haben alle Knoten dieselbe.
    .winners = Wie viele Knoten in jedem Zeitfenster einen Block schürfen.
    .leader = Wer Blöcke schürfen kann: alle Knoten oder nur die ehrlichen.
    .confirmations = Wie viele Blöcke eine Zahlung zur Bestätigung braucht, ihr eigener Block
        mitgezählt. Dann liefert der Händler, der erste ehrliche Knoten, die Ware.
    .gamma = Der Anteil der ehrlichen Miner, die mit einem Block der fehlerhaften Knoten
        weitermachen, wenn zwei Ketten gleich lang sind.
    .blocks = Der Lauf endet, wenn die Kette jedes korrekten Knotens, der Blöcke bekommen kann, so
        viele hat, aber frühestens confirmations Blöcke nach dem letzten Fehler. Ohne Angabe gilt
        confirmations + 34 mit strategy=private, 100 mit strategy=selfish, und 60.000, wenn until
        angegeben ist.
    .fanout = An wie viele Knoten ein Block oder eine Zahlung weitergegeben wird, oder wie
        viele Knoten auf einmal gefragt werden.
    .ttl = Wie oft ein Block oder eine Zahlung nach dem ersten Hop weitergegeben wird.
