### Was ein Schritt einer Lektion zeigt: Läufe nebeneinander und den Posteingang eines Generals.

lesson-view =
    .worlds = Läufe nebeneinander
    .inbox = Posteingang
lesson-right-answer = die richtige Antwort
lesson-trial = Du hast alle ausprobiert
    .fails = versagt
    .works = funktioniert

worlds-number = Welt { $world }
worlds-moment = Du siehst alle Welten im selben Moment.
worlds-end = Die Läufe sind zu Ende.
worlds-broken =
    .agreement = In Welt { $world } ist die Übereinstimmung verletzt.
    .validity = In Welt { $world } ist die Gültigkeit verletzt.
worlds-agreement =
    { $status ->
        [held] Übereinstimmung gilt.
       *[other] Übereinstimmung verletzt.
    }
    .reason =
        { $status ->
            [held] Die loyalen Generäle tun dasselbe.
           *[other] Einer greift an, einer zieht ab.
        }
worlds-validity =
    { $status ->
        [held] Gültigkeit gilt.
       *[other] Gültigkeit verletzt.
    }
    .reason =
        { $status ->
            [held] Der Befehl wird befolgt.
           *[other] Der Befehl wird nicht befolgt.
        }
worlds-two-orders = ungleiche Befehle
worlds-no-rule = Ein Verräter folgt keiner Regel.
worlds-acts-as = als { $role }
worlds-same = derselbe Posteingang
    .why = { CAPITALIZE($node) } kann Welt { $one } und Welt { $other } nicht unterscheiden.

inbox-of = Posteingang von { $node }
inbox-order-to = Befehl an
inbox-according-to = laut
inbox-own = vom Befehlshaber
inbox-vote = Mehrheit
inbox-tie = gleich { $count } : { $count }
inbox-votes = Stimmen: { $a } × { $attack }, { $r } × { $retreat }
inbox-so = also
    .a = Angriff
    .r = Rückzug
    .tie = Gleichstand,
inbox-note =
    .recursive = Die Mehrheit jeder Zeile ist eine Stimme. Gleichstand zählt als Rückzug. Gestrichelt:
        eine Lüge.
    .recursive-deep = Ein Buchstabe über zwei Zahlen ist die Mehrheit weiterer Nachrichten. Die
        Mehrheit jeder Zeile ist eine Stimme. Gleichstand zählt als Rückzug.
    .flat = Jede Nachricht ist eine Stimme, auch eine Lüge, die ein loyaler General weitergibt.
    .flat-deep = Jede Nachricht ist eine Stimme. Die kleinen Zahlen zählen weitere Nachrichten: oben
        für Angriff, unten für Rückzug.

## Fehler im Text einer Lektion.

lesson-problem-value = „{ $got }“ ist bei { $name } nicht möglich. Erlaubt: { $allowed }.
lesson-problem-remark = Diese Anmerkung hat { $got } Zeichen. Erlaubt: 1 bis { $most }.
lesson-problem-view = Dieser Lauf hat die Ansicht „{ $view }“ nicht.
lesson-problem-worlds = Ein Schritt kann höchstens { $most } Welten haben.
lesson-problem-no-worlds = :::try braucht mindestens ein ::world in seinem Schritt.
lesson-problem-groups = Gruppen zu { $size } brauchen einen Befehlshaber und insgesamt dreimal so viele
    Generäle.
