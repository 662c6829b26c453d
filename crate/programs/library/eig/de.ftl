about-eig = Exponential Information Gathering (EIG)
    .summary = Jeder Knoten gibt f + 1 Runden lang alles weiter, was er gehört hat, und nennt dabei
        die Quelle. Er speichert die Werte in einem Baum. Dann bestimmt er von den Blättern bis zur
        Wurzel jeweils den Mehrheitswert.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Haben alle ehrlichen Knoten dieselbe Eingabe, entscheiden
        sich die korrekten Knoten für diesen Wert.
    .guarantee-3 = [termination:Terminierung]: Alle korrekten Knoten entscheiden sich nach f + 1
        Runden.
    .assumption-1 = Höchstens f Knoten fallen aus oder sind byzantinisch, und es gilt n > 3f.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-eig-holds = Exponential Information Gathering
    .text = Vier Knoten können einen Lügner tolerieren. In der zweiten Runde berichtet jeder den
        anderen, was er in der ersten gehört hat.
