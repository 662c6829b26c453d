about-floodset = FloodSet
    .summary = In jeder Runde sendet jeder Knoten alle Werte, die er kennt. Nach f + 1 Runden
        entscheidet er sich für den kleinsten.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Die Entscheidung ist die Eingabe eines Knotens.
    .guarantee-3 = [termination:Terminierung]: Alle korrekten Knoten entscheiden sich nach f + 1
        Runden.
    .assumption-1 = Höchstens f Knoten fallen aus, und keiner ist byzantinisch.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-floodset-late-value = FloodSet
    .text = Knoten 0 fällt aus, während er A sendet, darum bekommen es nicht alle. In der zweiten
        Runde wird es weitergegeben, und alle entscheiden sich für A.

example-floodset-fails = FloodSet: eine Runde zu wenig
    .text = Ein Ausfall braucht zwei Runden. Hier entscheiden sich die Knoten nach einer, wenn noch
        nicht alle A kennen.
