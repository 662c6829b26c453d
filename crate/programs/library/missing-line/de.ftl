about-missing-line = Übung: Eine Zeile fehlt
    .summary = Knoten 0 sendet einen Befehl. Schreibe die fehlende Zeile, damit vier Knoten einen
        byzantinischen tolerieren.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Ist Knoten 0 korrekt, entscheiden sich die korrekten
        Knoten für seine Eingabe.
    .assumption-1 = Die Zeile ist geschrieben, und von mindestens vier Knoten fällt höchstens einer
        aus oder ist byzantinisch.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-missing-line-fails = Übung: Eine Zeile fehlt
    .text = Knoten 0 sendet verschiedene Befehle, und die anderen sind uneinig. Schreibe die
        fehlende Zeile.
