## The block tree on the stage. Texts inside a block have room for about ten letters.

blocks-title = Block { $height }
blocks-genesis = Genesis
blocks-stale = verwaist
blocks-premined = im Voraus
blocks-by = Miner { $name }
blocks-more = +{ $count }
blocks-pays = zahlt an
    .merchant = Händler
    .attacker = Angreifer
blocks-next = neuer Block
    .chance = Chance
    .power = Leistung
blocks-team =
    .honest =
        { $count ->
            [one] Ehrlicher Miner
           *[other] Ehrliche Miner
        }
    .attacker = Angreifer
    .any = Miner
blocks-miner =
    hat { $share } der Rechenleistung, schürft auf { $secret ->
        [true] seinem geheimen Block { $height }
       *[false] Block { $height }
    }

## Around the tree

blocks-tree = Blockbaum
    .note = Jeder Miner verlängert die längste Kette, die er kennt.
blocks-public = Öffentliche Kette
    .note = Alle sehen sie. Die längste Kette zählt.
blocks-secret = Geheime Kette
    .note = Nur der Angreifer sieht die gestrichelten Blöcke.
    .waits = Wird veröffentlicht, wenn sie nach der Lieferung die längere ist.
blocks-attacker = Die Blöcke des Angreifers
    .note = Er schürft heimlich und veröffentlicht später.
blocks-split = Netz geteilt: Die Knoten { $peers } hören die anderen nicht
    .over = Die Knoten { $peers } waren getrennt und sind wieder verbunden
blocks-race =
    .equal = Gleich lang
    .ahead = Vorsprung: { $count }
    .behind = Rückstand: { $count }
blocks-followers =
    { $count ->
        [one] Gleichstand. Miner { $name } hörte den Block des Angreifers zuerst.
       *[other] Gleichstand. { $count } ehrliche Miner hörten den Block des Angreifers zuerst.
    }
blocks-twice = Dasselbe Geld, zweimal ausgegeben
    .note = Die längere Kette entscheidet, wer es hat.
blocks-confirmations =
    { $ship ->
        [one] 1 Bestätigung
       *[other] { $ship } Bestätigungen
    }
blocks-merchant-waits = Der Händler wartet
    .note = auf { blocks-confirmations }, hat { $depth }
blocks-merchant-shipped = Der Händler hat geliefert
    .note = nach { blocks-confirmations }
blocks-merchant-lost = Zahlung rückgängig: Der Händler verliert
    .note = Er lieferte nach { blocks-confirmations }.
blocks-tally = Blöcke in der längsten Kette: { $all }
    .found = Mit Leistung und Glück fand der Angreifer { $count } von { $all } ({ $share })
    .attacker = In der längsten öffentlichen Kette hat er { $count } von { $all } ({ $share })
blocks-lost = Verwaiste Blöcke, die nicht mehr zählen: { $count }
    .attacker = Verwaist: { $own } seiner Blöcke, { $others } der anderen.
    .ties = Gleichstände: { $won } von { $all } gewonnen.
    .gain = Also wächst sein Anteil.
    .loss = Also sinkt sein Anteil.
blocks-power = seine Rechenleistung: { $share }
