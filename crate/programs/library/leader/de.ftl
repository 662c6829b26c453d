about-leader = Ein Anführer, der nie fehlerhaft ist
    .summary = Knoten 0 sendet seine Eingabe an alle Knoten, und sie entscheiden sich dafür.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Ist Knoten 0 korrekt, entscheiden sich die korrekten
        Knoten für seine Eingabe.
    .assumption-1 = Knoten 0 ist ehrlich.
    .assumption-2 = Jede Nachricht kommt an, mit beliebiger Verzögerung.

example-leader-holds = Ein ehrlicher Anführer
    .text = Knoten 0 sagt allen Knoten seine Eingabe. Die beiden byzantinischen Knoten können daran
        nichts ändern.
