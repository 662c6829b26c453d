about-two-generals = Zwei Generäle
    .summary = Der Befehlshaber sendet seinen Befehl. Dann bestätigen die zwei Generäle jede
        Nachricht mit einer Quittung, eine in jeder [round:Runde]. Ein General zieht sich zurück,
        wenn eine Nachricht für ihn fehlt.
    .guarantee-1 = [agreement:Übereinstimmung]: Beide Generäle entscheiden gleich.
    .assumption-1 = Beide sind loyal, und jede Nachricht kommt innerhalb ihrer Runde an. Geht die
        letzte verloren, kann ein General allein angreifen. Keine Zahl von Quittungen verhindert
        das.

example-two-generals-fails = Zwei Generäle
    .text = Beide sind loyal, aber die letzte Quittung geht verloren. Ihr Absender kann das nicht
        wissen und greift allein an.
