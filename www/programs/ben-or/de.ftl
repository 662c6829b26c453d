about-ben-or = Ben-Or-Algorithmus in Python
    .summary = Ein Knoten wartet auf n − f Werte und schlägt einen vor, der eine große Mehrheit hat.
        Dann übernimmt er einen Wert mit mehr als f Vorschlägen oder wirft eine Münze.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [validity:Gültigkeit]: Haben alle ehrlichen Knoten dieselbe Eingabe, entscheiden
        sie sich dafür.
    .guarantee-3 = [termination:Terminierung]: Alle ehrlichen Knoten entscheiden sich mit
        Wahrscheinlichkeit 1.
    .assumption-1 = Höchstens f Knoten sind byzantinisch, und es gilt n > 5f.
    .assumption-2 = Jede Nachricht kommt an, mit beliebiger Verzögerung.
