about-dolev-strong = Dolev-Strong
    .summary = Knoten 0 signiert einen Wert und sendet ihn. In Runde r akzeptiert ein Knoten einen
        Wert, der r Signaturen trägt, fügt seine eigene hinzu und gibt ihn weiter. Jeder Knoten gibt
        höchstens zwei Werte weiter.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Ist Knoten 0 korrekt, entscheiden sich die korrekten
        Knoten für seine Eingabe.
    .guarantee-3 = [termination:Terminierung]: Alle korrekten Knoten entscheiden sich nach f + 1
        Runden.
    .assumption-1 = Höchstens f Knoten fallen aus oder sind byzantinisch. Niemand kann die Signatur
        eines ehrlichen Knotens fälschen.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-dolev-strong-holds = Dolev-Strong
    .text = Drei der fünf Knoten sind byzantinisch. Dank der Signaturen einigen sich die beiden
        anderen trotzdem nach vier Runden.
