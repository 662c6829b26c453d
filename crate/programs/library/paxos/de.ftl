about-paxos = Paxos
    .summary = Ein Proposer sammelt Zusagen einer Mehrheit. Von den Werten, die sie angenommen
        haben, schlägt er den mit dem höchsten Ballot vor, sonst seinen eigenen. Ein Wert ist
        gewählt, wenn eine Mehrheit den Vorschlag annimmt. Sende einem Knoten eine Anfrage, damit er
        diesen Wert vorschlägt.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Die Entscheidung ist ein Wert, den ein Knoten
        vorgeschlagen hat.
    .guarantee-3 = [termination:Terminierung]: Ein Proposer entscheidet sich, wenn eine Mehrheit
        antwortet, bevor sein Timer abläuft, und kein anderer Proposer ihn stört.
    .assumption-1 = Knoten dürfen ausfallen und neu starten, aber keiner ist byzantinisch. Was sie
        zugesagt und angenommen haben, liegt auf der Festplatte.
    .assumption-2 = Nachrichten dürfen sich verspäten, verloren gehen oder doppelt ankommen.

example-paxos-two-proposers = Paxos
    .text = Knoten 0 schlägt A vor. Dann will Knoten 4 mit einer höheren Nummer B vorschlagen. Er
        erfährt, dass A angenommen wurde, und muss auch A vorschlagen.
