verdict-list = Bisherige Urteile
verdict-label =
    { $verdict ->
        [vacuous] { CAPITALIZE($property) } entfällt
       *[other] { CAPITALIZE($property) }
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

property-generals-agreement = Alle loyalen Leutnants entscheiden gleich.
property-generals-validity = Die loyalen Leutnants gehorchen einem loyalen Befehlshaber.
    .vacuous = Hier wurde der Befehlshaber zum Verräter oder fiel aus, oder kein loyaler Leutnant hat
        sich entschieden.
property-generals-termination = Jeder loyale Leutnant entscheidet sich.
property-agreement =
    Keine zwei ehrlichen Knoten entscheiden verschieden, auch wenn einer später abstürzt.
property-nonuniform-agreement = Keine zwei korrekten Knoten entscheiden verschieden.
property-termination = Jeder korrekte Knoten, der sich entscheiden muss, tut es.
property-all-or-none =
    Alle korrekten Knoten entscheiden sich. Ist Knoten 0 fehlerhaft, tun es alle oder keiner.
property-convergence = Am Ende halten alle ehrlichen Knoten, die noch laufen, denselben Wert.
property-majority = Die ehrlichen Knoten, die noch laufen, einigen sich auf einen Wert, der unter
    ihnen am Anfang am häufigsten war.
property-unanimous =
    Wenn alle ehrlichen Knoten mit demselben Wert beginnen, entscheiden sie sich für diesen Wert.
property-any-value = Ehrliche Knoten entscheiden sich für einen Wert aus me.values.
property-sender =
    Wenn Knoten 0 korrekt ist, entscheiden sich die ehrlichen Knoten für den Wert, mit dem er
    beginnt.
property-commit = Einen Commit gibt es nur, wenn alle mit dem Wert für Commit beginnen. Fällt nichts
    aus, brechen sie dann nicht ab.
property-election =
    Die Knoten entscheiden sich für eine Eingabe, und kein korrekter Knoten hat eine größere.
property-log-agreement = Festgeschriebene Einträge bleiben, und keine zwei Knoten schreiben am selben
    Index verschiedene Einträge fest.
property-requested = Knoten schreiben nur Befehle fest, die ein Client angefragt hat.
property-log-termination = Alle korrekten Knoten schreiben jeden Befehl des Clients fest.
property-linearizability = Jede Operation scheint in einem Moment zwischen ihrer Anfrage und ihrer
    Antwort zu wirken.
property-answered = Jeder Befehl eines Clients wird beantwortet.
property-answered-if-reached = Jeder Befehl, der einen korrekten Knoten erreicht, wird beantwortet.
property-delivery = Am Ende hat jeder korrekte Knoten jede Zahlung.
property-payments-convergence = Am Ende haben alle korrekten Knoten dieselbe Version jeder Zahlung.
property-same-chain =
    Am Ende haben alle ehrlichen Miner, die noch laufen, dieselben bestätigten Blöcke.
property-finality = Kein ehrlicher Miner gibt einen bestätigten Block auf, und keine zwei bestätigen
    verschiedene Blöcke auf einer Höhe.
property-no-double-spend = Keine Kette enthält beide Versionen einer Zahlung, und die Kette des
    Händlers bekommt nach der Lieferung nie die andere Version.
property-python =
    { $kind ->
        [always] Die Funktion { $name } ist in jedem Moment wahr.
       *[eventually] Die Funktion { $name } ist am Ende wahr.
    }
