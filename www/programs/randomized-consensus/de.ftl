about-randomized-consensus = Randomisierter Konsens in Runden
    .summary = Das ist der Ben-Or-Algorithmus in synchronen Runden. Ein Knoten, der keine klare
        Mehrheit sieht, wirft eine Münze.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Haben alle ehrlichen Knoten dieselbe Eingabe, entscheiden
        sie sich dafür.
    .guarantee-3 = [termination:Terminierung]: Alle ehrlichen Knoten entscheiden sich mit
        Wahrscheinlichkeit 1.
    .assumption-1 = Höchstens f Knoten sind byzantinisch, und es gilt n > 5f.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.
