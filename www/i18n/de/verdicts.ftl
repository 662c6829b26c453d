verdict-list = Bisherige Urteile
verdict-label =
    { $verdict ->
        [vacuous] { CAPITALIZE($property) } entfällt
       *[other] { CAPITALIZE($property) }
    }
verdict-title =
    .vector-agreement = Übereinstimmung der Vektoren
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
    .error = Das Programm enthält einen Fehler
    .property_error = Eine Eigenschaft enthält einen Fehler
verdict-why = Erklären
verdict-explained = Verlangt ist: { $definition } In diesem Lauf: { $status }
verdict-unseen =
    .no_double_spend = Der Händler hat keinen Double Spend gesehen
verdict-many =
    .held = { $first } und { $more } weitere gelten
    .open = { $count } Eigenschaften
verdict-here =
    { $verdict ->
        [violated] In diesem Lauf ist das nicht erfüllt.
        [held] In diesem Lauf ist das erfüllt.
        [vacuous] Für diesen Lauf gilt die Anforderung nicht.
       *[other] Ob das in diesem Lauf erfüllt ist, steht noch nicht fest.
    }
    .so-far = Bisher ist das erfüllt.

property-generals-agreement = Zwei loyale Leutnants entscheiden sich nie unterschiedlich.
property-generals-validity = Kein loyaler Leutnant entscheidet sich gegen den Befehl eines loyalen
    Befehlshabers.
    .vacuous = In diesem Lauf ist der Befehlshaber ein Verräter oder ausgefallen, oder kein loyaler
        Leutnant hat sich entschieden.
property-generals-termination = Jeder loyale Leutnant entscheidet sich, sofern er nicht dauerhaft
    ausfällt.
property-agreement =
    Zwei ehrliche Knoten entscheiden sich nie für verschiedene Werte, auch wenn einer von ihnen
    später abstürzt.
property-nonuniform-agreement = Zwei korrekte Knoten, die nie abstürzen, entscheiden sich nicht für
    verschiedene Werte.
property-termination = Jeder korrekte Knoten, der sich entscheiden muss, tut das irgendwann.
property-all-or-none = Alle korrekten Knoten entscheiden sich. Ist Knoten 0 fehlerhaft oder stürzt
    er irgendwann ab, ist es auch zulässig, dass sich keiner von ihnen entscheidet.
property-convergence = Am Ende haben alle korrekten Knoten denselben Wert.
property-majority = Wenn sich die korrekten Knoten einigen, dann auf einen Wert, der anfangs bei
    ihnen am häufigsten vorkam.
property-some_input = Wenn sich die korrekten Knoten einigen, dann auf einen Wert, mit dem einer von
    ihnen begonnen hat.
property-unanimous = Wenn alle ehrlichen Knoten mit demselben Wert beginnen, entscheidet sich keiner
    von ihnen für einen anderen.
property-all-unanimous = Wenn alle Knoten mit demselben Wert beginnen, entscheidet sich kein
    ehrlicher Knoten für einen anderen.
property-any-value = Ehrliche Knoten entscheiden sich nur für einen Wert aus me.values oder einen
    angefragten Befehl.
property-sender = Wenn Knoten 0 korrekt ist und nie abstürzt, entscheiden sich ehrliche Knoten nur
    für seine Eingabe.
property-commit = Ehrliche Knoten wählen Commit nur, wenn sie alle mit dem Wert für „Commit“
    beginnen. Ist das der Fall und tritt kein Fehler auf, brechen sie nicht ab.
property-election = Ein ehrlicher Knoten entscheidet sich nur für einen Wert, der die Eingabe
    irgendeines Knotens ist. Kein korrekter Knoten darf eine größere Eingabe haben.
property-log-agreement = Zwei ehrliche Knoten schreiben am selben Index nie verschiedene Einträge
    fest. Festgeschriebene Einträge verliert ein ehrlicher Knoten höchstens bei einem Absturz.
property-requested = Außer None schreiben ehrliche Knoten nur Befehle fest, die ein Client angefragt
    hat.
property-log-termination = Alle korrekten Knoten schreiben jeden Befehl des Clients fest.
property-linearizability = Jede Operation scheint zu einem einzigen Zeitpunkt zwischen Anfrage und
    Antwort wirksam zu werden.
property-answered = Jeder Befehl eines Clients wird beantwortet.
property-answered-if-reached = Ein Befehl wird beantwortet, wenn er einen korrekten Knoten erreicht,
    der nie abstürzt.
property-delivery = Am Ende hat jeder korrekte Knoten jede Zahlung erhalten.
property-payments-convergence = Am Ende gibt es unter den korrekten Knoten keine unterschiedlichen
    Versionen derselben Zahlung.
property-same-chain = Maßgeblich ist die längste Kette, die ein korrekter Miner am Ende hat. Ihre
    bestätigten Blöcke müssen bei allen korrekten Minern vorliegen, nur der neueste Block der Kette
    darf fehlen. Nach diesem gemeinsamen Präfix dürfen sich die Ketten unterscheiden.
property-finality = Kein ehrlicher Miner verwirft einen bestätigten Block, und zwei ehrliche Miner
    bestätigen nie verschiedene Blöcke auf derselben Höhe.
property-no-double-spend = Nachdem ein ehrlicher Händler die Ware geliefert hat, taucht die andere
    Version der Zahlung nie in seiner Kette auf.
property-python =
    { $kind ->
        [always] Die Funktion { $name } ist zu jedem Zeitpunkt wahr.
       *[eventually] Die Funktion { $name } ist am Ende wahr.
    }
