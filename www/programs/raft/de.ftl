about-raft = Raft
    .summary = Die Knoten wählen einen Leader, der sein Log repliziert. Ein Eintrag aus seinem Term
        ist bestätigt, wenn eine Mehrheit ihn hat. Hier entscheiden sich die Knoten für den ersten
        Eintrag.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Die Entscheidung ist die Eingabe eines Knotens.
    .guarantee-3 = [termination:Terminierung]: Die Knoten entscheiden sich, wenn ein Leader sie
        lange genug erreicht.
    .assumption-1 = Weniger als die Hälfte der Knoten fällt aus, und keiner ist byzantinisch.
    .assumption-2 = Nachrichten dürfen sich verspäten oder verloren gehen.

card-raft-holds = Raft
    .text = Fünf Knoten wählen einen Leader und replizieren sein Log. Zwei von ihnen können
        ausfallen, und Nachrichten gehen verloren.
