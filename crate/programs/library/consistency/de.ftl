about-consistency = Interaktive Konsistenz
    .summary = Jeder Knoten sagt den anderen seine Eingabe. Dann gibt er weiter, was er gehört hat.
        Für jeden anderen Knoten nimmt er den Wert, den die meisten Berichte nennen, und entscheidet
        sich für den Vektor aller Werte.
    .guarantee-1 = [agreement:Übereinstimmung]: Alle ehrlichen Knoten entscheiden sich für denselben
        Vektor.
    .guarantee-2 = Der Vektor enthält die Eingabe jedes ehrlichen Knotens.
    .assumption-1 = Höchstens ein Knoten ist byzantinisch, und es gibt mindestens vier Knoten.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.

example-consistency-holds = Interaktive Konsistenz
    .text = Jeder Knoten hat einen eigenen Wert, und Knoten 3 lügt. Die ehrlichen Knoten sagen
        einander, was sie gehört haben. So entscheiden sich alle für denselben Vektor.
