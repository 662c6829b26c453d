verdict-list = Bisherige Urteile
verdict-label =
    { $verdict ->
        [vacuous] { CAPITALIZE($property) } entfällt
       *[other] { CAPITALIZE($property) }
    }
verdict-title =
    .finality = Endgültigkeit nach { $depth } { $depth ->
            [one] Block
           *[other] Blöcken
        }
verdict-violated = { CAPITALIZE($property) } ist verletzt
    .python = „{ CAPITALIZE($property) }“ gilt nicht
    .linearizability = Nicht linearisierbar
    .convergence = Die Knoten konvergieren nicht
    .delivery = Eine Zahlung kam nicht an
    .same_chain = Die Ketten sind verschieden
    .finality = Ein bestätigter Block war nicht endgültig
    .no_double_spend = Eine Münze wurde zweimal ausgegeben
    .error = Das Programm hat einen Fehler
    .property_error = Eine Eigenschaft hat einen Fehler
verdict-many =
    .held = { $count } Eigenschaften gelten
    .open = { $count } Eigenschaften
verdict-here =
    { $verdict ->
        [violated] Hier gilt das nicht.
        [held] Hier stimmt das.
        [vacuous] Von diesem Lauf verlangt das nichts.
       *[other] Hier ist das noch offen.
    }
    .so-far = Bisher stimmt das.

property-generals-agreement = Keine zwei loyalen Leutnants entscheiden verschieden.
property-generals-validity = Kein loyaler Leutnant entscheidet gegen den Befehl eines loyalen
    Befehlshabers.
    .vacuous = Hier wurde der Befehlshaber zum Verräter oder fiel aus, oder kein loyaler Leutnant hat
        sich entschieden.
property-generals-termination = Jeder loyale Leutnant entscheidet sich, außer er fällt für immer
    aus.
property-agreement =
    Keine zwei ehrlichen Knoten entscheiden verschieden, auch wenn einer später abstürzt.
property-nonuniform-agreement = Keine zwei korrekten Knoten, die nie abstürzen, entscheiden
    verschieden.
property-termination = Jeder korrekte Knoten, der sich entscheiden muss, tut es.
property-all-or-none = Alle korrekten Knoten entscheiden sich. Ist Knoten 0 fehlerhaft oder stürzt
    er je ab, tun es alle oder keiner.
property-convergence = Am Ende halten alle korrekten Knoten denselben Wert.
property-majority = Wenn sich die korrekten Knoten einigen, dann auf einen Wert, der unter ihnen am
    Anfang am häufigsten war.
property-some_input = Wenn sich die korrekten Knoten einigen, dann auf einen Wert, mit dem einer von
    ihnen begonnen hat.
property-unanimous = Wenn alle ehrlichen Knoten mit demselben Wert beginnen, entscheidet sich keiner
    von ihnen für einen anderen.
property-all-unanimous = Wenn alle Knoten mit demselben Wert beginnen, entscheidet sich kein
    ehrlicher Knoten für einen anderen.
property-any-value = Ehrliche Knoten entscheiden sich nur für einen Wert aus me.values oder einen
    angefragten Befehl.
property-sender = Wenn Knoten 0 korrekt ist und nie abstürzt, entscheiden sich ehrliche Knoten nur
    für den Wert, mit dem er beginnt.
property-commit = Ehrliche Knoten wählen Commit nur, wenn sie alle mit dem Wert für Commit beginnen.
    Fällt nichts aus, brechen sie dann nicht ab.
property-election = Ehrliche Knoten entscheiden sich nur für eine Eingabe, und kein korrekter Knoten
    hat eine größere.
property-log-agreement = Ein ehrlicher Knoten verliert festgeschriebene Einträge nur bei einem
    Absturz, und keine zwei schreiben am selben Index verschiedene Einträge fest.
property-requested = Ehrliche Knoten schreiben nur Befehle fest, die ein Client angefragt hat, oder
    None.
property-log-termination = Alle korrekten Knoten schreiben jeden Befehl des Clients fest.
property-linearizability = Jede Operation scheint in einem Moment zwischen ihrer Anfrage und ihrer
    Antwort zu wirken.
property-answered = Jeder Befehl eines Clients wird beantwortet.
property-answered-if-reached = Ein Befehl wird beantwortet, wenn er einen korrekten Knoten erreicht,
    der nie abstürzt.
property-delivery = Am Ende hat jeder korrekte Knoten jede Zahlung.
property-payments-convergence = Am Ende haben keine zwei korrekten Knoten verschiedene Versionen
    einer Zahlung.
property-same-chain = Am Ende haben alle korrekten Miner die bestätigten Blöcke ihrer längsten
    Kette, außer vielleicht deren neuesten Block. Nach diesem gemeinsamen Präfix dürfen sich ihre
    Ketten unterscheiden.
property-finality = Kein ehrlicher Miner gibt einen bestätigten Block auf, und keine zwei bestätigen
    verschiedene Blöcke auf einer Höhe.
property-no-double-spend = Nachdem ein ehrlicher Händler geliefert hat, bekommt seine Kette nie die
    andere Version der Zahlung.
property-python =
    { $kind ->
        [always] Die Funktion { $name } ist in jedem Moment wahr.
       *[eventually] Die Funktion { $name } ist am Ende wahr.
    }
