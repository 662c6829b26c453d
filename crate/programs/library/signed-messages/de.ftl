about-signed-messages = Signierte Nachrichten SM(m)
    .summary = Knoten 0 signiert einen Befehl. Erhält ein Knoten einen neuen Befehl, signiert er ihn
        und gibt ihn weiter. Zwei verschiedene Befehle beweisen, dass Knoten 0 fehlerhaft ist.
        Erhält ein Knoten keinen Befehl oder mehrere, entscheidet er sich für den Standardwert (den
        ersten möglichen Wert).
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Ist Knoten 0 korrekt, entscheiden sich die korrekten
        Knoten für seine Eingabe.
    .assumption-1 = Höchstens f Knoten fallen aus oder sind byzantinisch. Niemand kann die Signatur
        eines ehrlichen Knotens fälschen.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-signed-messages-holds = Signierte Nachrichten
    .text = Zwei der vier Knoten sind byzantinisch. Die ehrlichen Knoten einigen sich trotzdem, denn
        niemand kann ihre Signaturen fälschen.
