verdict-list = Bisherige Urteile
verdict-violation = Verletzt: { $property }
verdict-error = Kein Urteil: Das Programm bricht ab
verdict-agreement =
    { $status ->
        [violated] Übereinstimmung verletzt
        [vacuous] Übereinstimmung: keine Zahlungen
       *[other] Übereinstimmung
    }
verdict-validity =
    { $status ->
        [violated] Gültigkeit verletzt
        [vacuous] { verdict-validity-vacuous }
       *[other] Gültigkeit
    }
verdict-validity-vacuous =
    { $definition ->
        [generals-validity] Gültigkeit: Befehlshaber nicht loyal
        [payments-validity] Gültigkeit: nicht einig
       *[other] Gültigkeit: jeder Wert
    }
verdict-termination =
    { $status ->
        [capped] Terminierung verletzt
       *[other] Terminierung
    }
verdict-no_double_spend =
    { $status ->
        [violated] Double Spend
       *[other] Kein Double Spend
    }
verdict-finality = Endgültige Zahlung rückgängig
verdict-merchant =
    { $status ->
        [violated] Der Händler verliert
        [held] Der Händler ist bezahlt
       *[other] Der Händler wartet
    }
    .help = Ob die Kette des Händlers jede Zahlung enthält, für die er Ware geliefert hat.
verdict-coverage =
    { $all ->
        [0] Bekommen
       *[other] Bekommen { $share }
    }
    .help = Wie viele der Zahlungen die ehrlichen Knoten bekommen haben.
verdict-heads = Gleiche Kette: { $count } von { $all }
    .help = Wie viele ehrliche Knoten denselben letzten Block haben wie die meisten anderen.
verdict-confirmed = Endgültig { $count } von { $all }
    .help = Wie viele Zahlungen für alle ehrlichen Knoten endgültig sind.
verdict-log-leaders =
    { $status ->
        [violated] Zwei Leader in einem { CAPITALIZE($epoch) }
       *[other] Höchstens ein Leader je { CAPITALIZE($epoch) }
    }
    .help = Ob jemals zwei Knoten im selben { CAPITALIZE($epoch) } Leader waren.
verdict-log-entries =
    { $status ->
        [violated] Festgeschriebenes ist verschieden
       *[other] Festgeschriebenes ist gleich
    }
    .help = Ob jemals zwei Knoten am selben Index verschiedene Einträge festgeschrieben haben.
verdict-log-committed = Festgeschrieben: { $count }
    .help = Wie viele Einträge mindestens ein Knoten festgeschrieben hat.
verdict-decided = Entschieden { $count } von { $all }

verdict-status =
    .held = Hier stimmt das.
    .reached = Hier stimmt das.
    .violated = Hier stimmt das nicht.
    .capped = Hier endete der Lauf vorher.
    .vacuous = Hier haben sie sich nicht geeinigt.
    .undecided = Einige haben sich noch nicht entschieden.
verdict-nodes = Beteiligt: { $nodes }.
property-generals-agreement = Alle loyalen Generäle entscheiden gleich.
property-generals-validity = Die loyalen Generäle gehorchen einem loyalen Befehlshaber.
    .violated = Hier hat mindestens einer nicht gehorcht.
    .vacuous = Hier ist der Befehlshaber ein Verräter, also muss niemand gehorchen.
property-generals-termination = Jeder loyale General entscheidet sich.
property-agreement = Alle ehrlichen Knoten entscheiden gleich.
property-termination = Jeder ehrliche Knoten entscheidet sich.
    .observer = Hier gilt ein Wert, den alle halten, als ihre Entscheidung.
    .order = Der Befehlshaber muss sich nicht entscheiden.
property-majority =
    Die ehrlichen Knoten entscheiden sich für den Wert, der unter ihnen am Anfang am häufigsten war.
    .violated = Hier haben sie sich für einen anderen Wert entschieden.
property-unanimous =
    Wenn alle ehrlichen Knoten mit demselben Wert beginnen, entscheiden sie sich für diesen Wert.
    .vacuous =
        Hier beginnen sie mit verschiedenen Werten und dürfen sich für jeden davon entscheiden.
property-sender =
    Wenn Knoten 0 ehrlich ist, entscheiden sich alle ehrlichen Knoten für den Wert, mit dem er beginnt.
    .vacuous = Hier ist Knoten 0 fehlerhaft, also dürfen sie sich für jeden Wert entscheiden.
property-commit =
    Die ehrlichen Knoten entscheiden sich nur dann für { $first },
    wenn alle von ihnen mit { $first } beginnen.
    .vacuous = Hier beginnen alle mit { $first }, also dürfen sie sich für jeden Wert entscheiden.
property-any = Die ehrlichen Knoten dürfen sich für jeden Wert entscheiden.
    .vacuous = Die Gültigkeit wird also nicht geprüft.
property-convergence = Alle ehrlichen Knoten haben dieselbe Version jeder Zahlung.
    .violated = Hier haben zwei von ihnen verschiedene Versionen.
    .undecided = Einige Zahlungen sind noch unterwegs.
    .vacuous = Es gibt noch keine Zahlungen.
property-payments-agreement =
    Alle ehrlichen Knoten entscheiden sich bei jeder Zahlung für dieselbe Version.
property-payments-validity =
    Die ehrlichen Knoten entscheiden sich für eine Version, die einer von ihnen bekommen hatte.
property-payments-termination = Jeder ehrliche Knoten entscheidet über jede Zahlung.
property-chain-agreement = Jede Zahlung ist für alle ehrlichen Knoten in derselben Version endgültig.
    .undecided = Einige Zahlungen sind noch nicht endgültig.
    .vacuous = Es gibt noch keine Zahlungen.
property-no_double_spend = Kein ehrlicher Knoten hat beide Versionen einer Zahlung in seiner Kette.
property-finality = Ist eine Zahlung für einen ehrlichen Knoten endgültig, bleibt sie in seiner Kette.

verdict-flat = jede Nachricht zählt als eine Stimme
verdict-too-many = { $bound }, aber { $faulty } Verräter > m = { $m }
verdict-honest = { $count } von { narration-peers } ehrlich
verdict-messages = { $count } von { inspector-all-messages }
