about-two-phase-commit = Zwei-Phasen-Commit
    .summary = Jeder Knoten sendet seine Stimme an den Koordinator, Knoten 0: A für Commit, B für
        Abbruch. Der Koordinator sendet das Ergebnis an alle.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Es gibt nur dann ein Commit, wenn alle dafür gestimmt
        haben.
    .guarantee-3 = [termination:Terminierung]: Alle korrekten Knoten entscheiden sich, außer der
        Koordinator fällt aus.
    .assumption-1 = Knoten dürfen ausfallen, aber keiner ist byzantinisch.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-two-phase-commit-fails = Zwei-Phasen-Commit blockiert
    .text = Knoten 0 koordiniert und fällt aus. Die anderen warten für immer.
