about-local-majority = Mehrheit der Nachbarn in Python
    .summary = In jeder Runde übernimmt ein Knoten den häufigsten Wert unter sich und seinen
        Nachbarn. Nach zehn Runden entscheidet er sich.
    .guarantee-1 = [agreement:Übereinstimmung]: Keine zwei ehrlichen Knoten entscheiden sich
        verschieden.
    .guarantee-2 = [termination:Terminierung]: Alle ehrlichen Knoten entscheiden sich nach 10
        Runden.
    .assumption-1 = Übereinstimmung ist nur in einem vollständigen Graphen ohne byzantinische Knoten
        sicher.
    .assumption-2 = Das Netz ist synchron: Jede Nachricht kommt innerhalb ihrer [round:Runde] an.
