about-floodset = FloodSet
    .summary = In jeder Runde sendet jeder Knoten den anderen alle Werte, die er kennt. Nach f +
        1 Runden entscheidet er sich für den kleinsten dieser Werte.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Die Entscheidung ist die Eingabe eines Knotens.
    .guarantee-3 = [termination:Terminierung]: Alle korrekten Knoten entscheiden sich nach f + 1
        Runden.
    .assumption-1 = Höchstens f Knoten fallen aus, und keiner ist byzantinisch.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-floodset-late-value = FloodSet
    .text = Knoten 0 fällt aus, während er A sendet, sodass A nicht alle erreicht. In der zweiten
        Runde wird der Wert weitergegeben, und alle übrigen Knoten entscheiden sich für A.

example-floodset-fails = FloodSet: eine Runde zu wenig
    .text = Um einen Ausfall zu tolerieren, sind zwei Runden nötig. Hier entscheiden sich die Knoten
        schon nach der ersten, bevor alle von A erfahren haben.
