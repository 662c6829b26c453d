about-paxos = Paxos
    .summary = Ein Proposer sammelt Zusagen einer Mehrheit. Er schlägt den neuesten Wert vor, den
        einer von ihnen angenommen hat, sonst seinen eigenen. Ein Wert ist gewählt, wenn eine
        Mehrheit den Vorschlag annimmt.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Die Entscheidung ist die Eingabe eines Knotens.
    .guarantee-3 = [termination:Terminierung]: Die Knoten entscheiden sich, wenn ein Proposer lange
        genug ungestört bleibt.
    .assumption-1 = Weniger als die Hälfte der Knoten fällt aus, und keiner ist byzantinisch.
    .assumption-2 = Nur die Knoten 0 und 1 schlagen vor, darum darf einer von ihnen nicht ausfallen.
    .assumption-3 = Nachrichten dürfen sich verspäten oder verloren gehen.

card-paxos-holds = Paxos
    .text = Zwei Proposer konkurrieren, zwei von fünf Knoten können ausfallen, und Nachrichten gehen
        verloren. Nur ein Wert wird gewählt.
