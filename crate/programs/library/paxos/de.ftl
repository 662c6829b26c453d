about-paxos = Paxos
    .summary = Ein Proposer sammelt zuerst Zusagen von einer Mehrheit der Knoten. Haben einige von
        ihnen schon einen Wert angenommen, schlägt er den Wert mit der höchsten Ballot-Nummer vor,
        andernfalls seinen eigenen. Ein Wert ist gewählt, sobald eine Mehrheit den Vorschlag
        annimmt. Damit ein Knoten einen Wert vorschlägt, sende ihm diesen Wert als Anfrage.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Die Entscheidung ist ein Wert, den ein Knoten
        vorgeschlagen hat.
    .guarantee-3 = [termination:Terminierung]: Ein Proposer entscheidet sich, wenn eine Mehrheit der
        Knoten vor Ablauf seines Timers antwortet und kein anderer Proposer ihn stört.
    .assumption-1 = Knoten dürfen ausfallen und neu starten, aber keiner ist byzantinisch. Was sie
        zugesagt und angenommen haben, speichern sie auf der Festplatte.
    .assumption-2 = Nachrichten dürfen sich verspäten, verloren gehen oder doppelt ankommen.

example-paxos-two-proposers = Paxos
    .text = Knoten 0 schlägt A vor. Danach will Knoten 4 den Wert B mit einer höheren Ballot-Nummer
        vorschlagen. Er erfährt aber, dass A schon angenommen wurde, und muss deshalb ebenfalls A
        vorschlagen.
