
## Many runs.

runs-question-gossip = Wie lange dauert es, bis der letzte Knoten es gehört hat?
runs-question-forks = Wie viele Blöcke verwaisen, wenn das Netz langsam ist?
runs-question-attacker = Wann lohnt sich der Angriff? Wo die Punkte über der gestrichelten Linie liegen.
runs-question-merchant = Wie oft verliert der Händler sein Geld?
runs-honest = wenn er ehrlich wäre
runs-setting-power = Leistung des Angreifers
runs-setting-confirmations = Bestätigungen
runs-fact-faulty_blocks = Blöcke des Angreifers von 100
runs-fact-stale = verwaiste Blöcke
runs-fact-forks = Forks
runs-fact-shipped_lost = ohne Zahlung gelieferte Ware
    .is-0 = der Händler verliert nicht
    .is-1 = der Händler verliert
runs-fact-last_heard_ms = ms bis zum letzten Knoten
runs-fact-coverage_pm = erhaltene Zahlungen, Promille
runs-fact-tampered_pm = gefälschte Versionen, Promille
runs-bound-block_gap-10-delay = mindestens zehn Verzögerungen zwischen zwei Blöcken
runs-formula-rosenfeld = Formel von Rosenfeld
    .note =
        Rosenfeld (2014). Wie in diesen Läufen beginnt der Angreifer mit einem Block Vorsprung und
        hat Zeit aufzuholen.
runs-formula-eyal-sirer = Formel von Eyal und Sirer
    .note =
        Eyal und Sirer (2014), Gleichung 8, mit der Rechenleistung und den Gleichständen dieser Läufe.
runs-formula-power = sein Anteil an der Rechenleistung
    .note = Der Anteil eines ehrlichen Miners an den Blöcken ist sein Anteil an der Rechenleistung.

## The controls above the stage.

control-miners = Miner
control-attacker = Angreifer
    .none = keiner
    .selfish = eigennütziger Miner
    .private = gibt doppelt aus
    .withhold = behält seine Blöcke
    .silent = schweigt
    .honest = schürft ehrlich
control-power = Seine Rechenleistung
control-block-time = Zeit für einen Block
control-confirmations = Bestätigungen
