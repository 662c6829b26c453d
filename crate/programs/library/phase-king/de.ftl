about-phase-king = Phase King
    .summary = In jeder Phase tauschen alle Knoten ihre Werte aus. Ein Knoten ohne große Mehrheit
        übernimmt den Wert des Königs dieser Phase. Einer der f + 1 Könige ist korrekt.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Haben alle ehrlichen Knoten dieselbe Eingabe, entscheiden
        sich die korrekten dafür.
    .guarantee-3 = [termination:Terminierung]: Alle korrekten Knoten entscheiden sich nach 2(f + 1)
        Runden.
    .assumption-1 = Höchstens f Knoten fallen aus oder sind byzantinisch, und es gilt n > 4f.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-phase-king-holds = Phase King
    .text = Fünf Knoten tolerieren einen, der lügt. Ändere eine Zeile im Code,
        und führe ihn wieder aus.

example-phase-king-fails = Phase King: ein Knoten zu wenig
    .text = Phase King braucht fünf Knoten, um einen zu tolerieren, der lügt. Hier sind es vier, und
        zwei ehrliche entscheiden sich verschieden.
