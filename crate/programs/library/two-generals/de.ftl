about-two-generals = Zwei Generäle
    .summary = Der Befehlshaber sendet einen Befehl. Danach bestätigen die beiden Generäle
        abwechselnd die Nachricht des anderen, mit einer Quittung pro [round:Runde]. Ein General
        zieht sich zurück, wenn eine erwartete Nachricht ausbleibt.
    .guarantee-1 = [agreement:Übereinstimmung]: Beide Generäle treffen dieselbe Entscheidung.
    .assumption-1 = Beide Generäle sind loyal, und jede Nachricht kommt innerhalb ihrer Runde an.
        Geht die letzte Nachricht verloren, greift ein General womöglich allein an, egal wie viele
        Quittungen die beiden austauschen.

example-two-generals-fails = Zwei Generäle
    .text = Beide Generäle sind loyal, aber die letzte Quittung geht verloren. Ihr Absender kann das
        nicht wissen und greift allein an.
