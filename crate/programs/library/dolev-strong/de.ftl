about-dolev-strong = Dolev-Strong
    .summary = Knoten 0 signiert einen Wert. In Runde r nimmt ein Knoten einen Wert mit r Signaturen
        an, signiert ihn und gibt ihn weiter. Er gibt höchstens zwei Werte weiter.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Ist Knoten 0 korrekt, entscheiden sich die korrekten
        Knoten für seine Eingabe.
    .guarantee-3 = [termination:Terminierung]: Alle korrekten Knoten entscheiden sich nach f + 1
        Runden.
    .assumption-1 = Höchstens f Knoten fallen aus oder sind byzantinisch. Niemand kann die Signatur
        eines ehrlichen Knotens fälschen.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-dolev-strong-holds = Dolev-Strong
    .text = Drei von fünf Knoten sind byzantinisch. Mit Signaturen einigen sich die beiden anderen
        nach vier Runden.
