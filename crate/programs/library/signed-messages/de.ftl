about-signed-messages = Signierte Nachrichten SM(m)
    .summary = Knoten 0 signiert einen Befehl. Jeder Knoten signiert jeden neuen Befehl und gibt ihn
        weiter. Zwei verschiedene Befehle beweisen, dass Knoten 0 fehlerhaft ist. Ohne Befehl oder mit
        mehreren entscheidet sich ein Knoten für den ersten Wert.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Ist Knoten 0 korrekt, entscheiden sich die korrekten
        Knoten für seine Eingabe.
    .assumption-1 = Höchstens f Knoten fallen aus oder sind byzantinisch. Niemand kann die Signatur
        eines ehrlichen Knotens fälschen.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-signed-messages-holds = Signierte Nachrichten
    .text = Zwei von vier Knoten sind byzantinisch. Sie können keine Signatur fälschen, darum
        einigen sich die ehrlichen trotzdem.
