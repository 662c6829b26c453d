about-three-phase-commit = Drei-Phasen-Commit
    .summary = Jeder Knoten sendet seine Stimme an den Koordinator, Knoten 0: A für Commit, B für
        Abbruch. Vor dem Commit sendet der Koordinator „precommit“ an alle. Fällt er aus, sammelt
        der nächste Knoten die Zustände der anderen und führt das Protokoll zu Ende.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Es gibt nur dann ein Commit, wenn alle dafür gestimmt
        haben.
    .guarantee-3 = [termination:Terminierung]: Alle korrekten Knoten entscheiden sich, auch wenn
        Koordinatoren ausfallen.
    .assumption-1 = Knoten dürfen ausfallen, aber keiner ist byzantinisch.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-three-phase-commit-new-coordinator = Drei-Phasen-Commit blockiert nicht
    .text = Der Koordinator, Knoten 0, fällt aus, während er „precommit“ sendet. Knoten 1 übernimmt,
        und die übrigen Knoten führen das Commit aus.
