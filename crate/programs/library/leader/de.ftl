about-leader = Ein Anführer, der nie fehlerhaft ist
    .summary = Knoten 0 sendet seine Eingabe an alle Knoten, und jeder entscheidet sich für diesen
        Wert.
    .guarantee-1 = [agreement:Übereinstimmung]: Zwei ehrliche Knoten entscheiden sich nie für
        verschiedene Werte.
    .guarantee-2 = [validity:Gültigkeit]: Ist Knoten 0 korrekt, entscheiden sich die korrekten
        Knoten für seine Eingabe.
    .assumption-1 = Knoten 0 ist ehrlich.
    .assumption-2 = Jede Nachricht kommt irgendwann an, kann sich aber beliebig verspäten.

example-leader-holds = Ein ehrlicher Anführer
    .text = Knoten 0 sendet seine Eingabe direkt an alle. Deshalb können die beiden
        byzantinischen Knoten nichts ausrichten.
