about-missing-line = Übung: Eine Zeile fehlt
    .summary = Knoten 0 sendet einen Befehl. Schreibe die fehlende Zeile, damit vier Knoten einen
        byzantinischen tolerieren.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Ist Knoten 0 korrekt, entscheiden sich die korrekten
        Knoten für seine Eingabe.
    .assumption-1 = Bis du die Zeile schreibst, muss Knoten 0 ehrlich sein.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-missing-line-fails = Übung: Eine Zeile fehlt
    .text = Knoten 0 sendet verschiedene Befehle, und die anderen sind uneinig. Schreibe die
        fehlende Zeile.
