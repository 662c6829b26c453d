about-phase-king = Phase King
    .summary = In jeder Phase tauschen alle Knoten ihre Werte aus. Sieht ein Knoten für keinen Wert
        eine große Mehrheit, übernimmt er den Wert des Königs, also des Knotens, der diese Phase
        leitet. Jede der f + 1 Phasen hat einen anderen König, sodass mindestens ein König korrekt
        ist.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Haben alle ehrlichen Knoten dieselbe Eingabe, entscheiden
        sich die korrekten Knoten für diesen Wert.
    .guarantee-3 = [termination:Terminierung]: Alle korrekten Knoten entscheiden sich nach 2(f + 1)
        Runden.
    .assumption-1 = Höchstens f Knoten fallen aus oder sind byzantinisch, und es gilt n > 4f.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-phase-king-holds = Phase King
    .text = Fünf Knoten können einen Lügner tolerieren. Ändere eine Zeile und führe den Code erneut
        aus.

example-phase-king-fails = Phase King: ein Knoten zu wenig
    .text = Phase King braucht fünf Knoten, um einen Lügner zu tolerieren. Hier sind es nur vier,
        und zwei ehrliche Knoten entscheiden sich unterschiedlich.
