### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

lottery-help =
    .strategy = Was fehlerhafte Knoten tun, wenn sie einen Block schürfen. Mit „private“ oder
        „selfish“ bilden sie einen Pool, in dem der erste von ihnen für alle schürft.
    .draw = Wann Knoten Blöcke schürfen: zu zufälligen Zeitpunkten, in normalverteilten Abständen, in
        festen Zeitfenstern oder nur, wenn du einen Gewinner bestimmst.
    .head_start = Wie viele geheime Blöcke der Angreifer bei einem Double Spend zu Beginn schon hat.
        Dieser Vorsprung darf die Anzahl der Bestätigungen nicht übersteigen.
    .early_end = Ob der Lauf vorzeitig endet, sobald der Double Spend entschieden ist. Dazu müssen
        alle Zahlungen bestätigt sein, und der Angreifer muss entweder gewonnen haben oder darf
        höchstens noch eine Chance von 0,1 % haben.
    .block_time = Die mittlere Zeit zwischen zwei Blöcken im ganzen Netz. Mit draw=normal braucht
        jeder einzelne Miner im Mittel so lange für einen Block. Mit draw=slots ist es die Länge
        eines Zeitfensters.
    .power = Die Rechenleistung jedes Knotens, etwa 35,35,30, oder der gemeinsame Anteil der
        fehlerhaften Knoten, etwa 0.3. Standardmäßig haben alle Knoten dieselbe Rechenleistung.
    .winners = Wie viele Knoten in jedem Zeitfenster einen Block schürfen.
    .leader = Wer Blöcke schürfen kann: alle Knoten oder nur die ehrlichen.
    .confirmations = Wie viele Blöcke nötig sind, um eine Zahlung zu bestätigen, einschließlich des
        Blocks, der sie enthält. Danach liefert der Händler (der erste ehrliche Knoten) die Ware.
    .gamma = Der Anteil der ehrlichen Miner, die auf dem Block der fehlerhaften Knoten aufbauen,
        wenn zwei Ketten gleich lang sind.
    .blocks = Die Kettenlänge, bei der der Lauf endet. Diese Länge muss die Kette bei jedem
        korrekten Knoten erreichen, der Blöcke empfangen kann. Nach dem letzten Fehler geht der Lauf
        außerdem noch mindestens so viele Blöcke weiter, wie zur Bestätigung einer Zahlung nötig
        sind. Der Standardwert ist confirmations + 34 bei strategy=private, 100 bei strategy=selfish
        und 60.000, wenn „until“ gesetzt ist.
    .fanout = Wie viele andere Knoten ein Knoten auf einmal kontaktiert, um ihnen Blöcke und
        Zahlungen weiterzuleiten oder sie danach zu fragen.
    .ttl = Wie oft ein Block oder eine Zahlung von Knoten zu Knoten weitergegeben werden darf. Das
        erste Senden zählt nicht mit.
