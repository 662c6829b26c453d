about-two-phase-commit = Zwei-Phasen-Commit
    .summary = Jeder Knoten sendet seine Stimme an den Koordinator, Knoten 0: A für Commit, B für
        Abbruch. Der Koordinator sendet das Ergebnis an alle.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Es gibt nur dann ein Commit, wenn alle dafür gestimmt
        haben.
    .guarantee-3 = [termination:Terminierung]: Alle korrekten Knoten entscheiden sich, sofern der
        Koordinator nicht ausfällt.
    .assumption-1 = Knoten dürfen ausfallen, aber keiner ist byzantinisch.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-two-phase-commit-fails = Zwei-Phasen-Commit blockiert
    .text = Der Koordinator, Knoten 0, fällt aus. Die anderen Knoten warten deshalb endlos auf das
        Ergebnis.
