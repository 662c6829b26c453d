about-reliable-broadcast = Zuverlässiger Broadcast
    .summary = Knoten 0 sendet einen Wert, und jeder Knoten wiederholt ihn als Echo. Ein Knoten
        meldet „ready“, sobald er genug Echos oder von f + 1 Knoten „ready“ erhalten hat. Er nimmt
        den Wert an, wenn 2f + 1 Knoten „ready“ gemeldet haben.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Ist Knoten 0 korrekt, entscheiden sich die korrekten
        Knoten für seine Eingabe.
    .guarantee-3 = Totalität: Entscheidet sich ein ehrlicher Knoten, entscheiden sich auch alle
        korrekten Knoten.
    .assumption-1 = Höchstens f Knoten fallen aus oder sind byzantinisch, und es gilt n > 3f.
    .assumption-2 = Jede Nachricht kommt irgendwann an, kann sich aber beliebig verspäten.

example-reliable-broadcast-faulty-sender = Zuverlässiger Broadcast
    .text = Knoten 0 lügt, indem er verschiedene Werte sendet. Die anderen berichten einander aber,
        was sie gehört haben. Deshalb nehmen zwei ehrliche Knoten nie verschiedene Werte an.
