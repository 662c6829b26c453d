about-missing-line = Übung: Eine Zeile fehlt
    .summary = Knoten 0 sendet einen Befehl. Schreibe die fehlende Zeile, damit vier Knoten einen
        byzantinischen Knoten tolerieren können.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Ist Knoten 0 korrekt, entscheiden sich die korrekten
        Knoten für seine Eingabe.
    .assumption-1 = Die fehlende Zeile ist ergänzt. Es gibt mindestens vier Knoten, und höchstens
        einer davon fällt aus oder ist byzantinisch.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-missing-line-fails = Übung: Eine Zeile fehlt
    .text = Knoten 0 sendet widersprüchliche Befehle, deshalb werden sich die anderen nicht einig.
        Ergänze die fehlende Zeile, um das zu beheben.
