about-reliable-broadcast = Zuverlässiger Broadcast
    .summary = Knoten 0 sendet einen Wert, und jeder Knoten sendet ein Echo. Ein Knoten sendet
        „ready“, sobald er genug Echos erhalten hat oder f + 1 Knoten bereit sind. Er nimmt den Wert
        an, wenn 2f + 1 Knoten bereit sind.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Ist Knoten 0 korrekt, entscheiden sich die korrekten
        Knoten für seine Eingabe.
    .guarantee-3 = Totalität: Entscheidet sich ein ehrlicher Knoten, dann tun es alle korrekten.
    .assumption-1 = Höchstens f Knoten fallen aus oder sind byzantinisch, und es gilt n > 3f.
    .assumption-2 = Jede Nachricht kommt irgendwann an, kann sich aber beliebig verspäten.

example-reliable-broadcast-faulty-sender = Zuverlässiger Broadcast
    .text = Knoten 0 lügt, indem er verschiedene Werte sendet. Da die anderen einander berichten,
        was sie gehört haben, nehmen zwei ehrliche Knoten nie verschiedene Werte an.
