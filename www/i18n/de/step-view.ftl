### Was ein Schritt einer Lektion zeigt: Läufe nebeneinander und den Posteingang eines Generals.

lesson-view =
    .worlds = Läufe nebeneinander
    .beside = Was der verfolgte Knoten empfangen hat
lesson-right-answer = die richtige Antwort
lesson-trial = Du hast alle ausprobiert
    .fails = versagt
    .works = funktioniert

worlds-number = Welt { $world }
worlds-moment = Du siehst alle Welten im selben Moment.
worlds-end = Die Läufe sind zu Ende.
worlds-violated = In Welt { $world } ist { $property } verletzt.
worlds-verdict =
    { $name ->
        [agreement] Überein{ "\u00AD" }stimmung
       *[other] { CAPITALIZE($property) }
    } { $verdict ->
        [held] gilt.
       *[other] verletzt.
    }
worlds-votes = Was { $node } zählt
    .two = Die Stimmen, die zwei Generäle zählen
    .about = Befehl an
    .heard = gehört
    .does = tut
worlds-known = Was sie über die Nachrichten von { $node } wissen
    .to = { $name } sagte zu
    .row = { $node } weiß
    .vote = Stimme
worlds-lie = Lüge
worlds-two-orders = ungleiche Befehle
worlds-no-rule = Ein Verräter folgt keiner Regel.
worlds-acts-as = als { $role }
worlds-same = derselbe Posteingang
    .why =
        { $count ->
            [one] { CAPITALIZE($node) } kann
           *[other] Sie können
        } Welt { $one } und Welt { $other } nicht unterscheiden.
    .must =
        In Welt { $one } ist { $order ->
            [a] Angriff
           *[r] Rückzug
        } Pflicht, also auch in Welt { $other }.
    .rule = { CAPITALIZE($node) } bekommt in Welt { $one } und Welt { $other } dieselben Nachrichten.

inbox-of = Posteingang von { $node }
inbox-question = Er fragt die anderen: „Welchen Befehl bekam dieser General?“
inbox-asked-about = Frage nach
inbox-answer-from = Antwort von General
inbox-own = vom Befehlshaber
    .row = sein Befehl,
inbox-opened = Das markierte Feld: Was sagte der loyale { $from } über { $about }? Keine Nachricht
    läuft zweimal über einen General, also bleiben nur diese Wege:
    .flat = Die Wege der Nachrichten im markierten Feld:
inbox-copy = die Kopie einer Lüge
inbox-other = Stimmen bei { $node }
inbox-vote = Mehrheit
inbox-tie = gleich { $count } : { $count }
inbox-votes = Stimmen: { $a } × { $attack }, { $r } × { $retreat }
inbox-so = also
    .a = Angriff
    .r = Rückzug
    .tie = Gleichstand,
inbox-note =
    .recursive = Die Mehrheit jeder Zeile ist eine Stimme. Gleichstand zählt als Rückzug. Gestrichelt:
        eine Lüge. Gestrichelt und hohl: die Kopie einer Lüge, unverändert weitergegeben.
    .recursive-deep = Ein Buchstabe über zwei Zahlen ist die Mehrheit weiterer Nachrichten. Die
        Mehrheit jeder Zeile ist eine Stimme. Gleichstand zählt als Rückzug.
    .flat = Jede Nachricht ist eine Stimme. Gestrichelt: eine Lüge. Gestrichelt und hohl: die Kopie
        einer Lüge, unverändert weitergegeben.
    .flat-deep = Jede Nachricht ist eine Stimme. Ein Feld zählt die Nachrichten mehrerer Wege.

## Fehler im Text einer Lektion.

lesson-problem-value = „{ $got }“ ist bei { $name } nicht möglich. Erlaubt: { $allowed }.
lesson-problem-remark = Diese Anmerkung hat { $got } Zeichen. Erlaubt: 1 bis { $most }.
lesson-problem-rows = Nur der Posteingang eines Generals hat Zeilen. Folge einem General mit ::show.
lesson-problem-tally = In ::remark braucht „liars“ auch „tally“, und „tally“ braucht „node“.
lesson-problem-view = Dieser Lauf hat die Ansicht „{ $view }“ nicht.
lesson-problem-worlds = Ein Schritt kann höchstens { $most } Welten haben.
lesson-problem-no-worlds = :::try braucht mindestens ein ::world in seinem Schritt.
lesson-problem-groups = Gruppen zu { $size } brauchen einen Befehlshaber und insgesamt dreimal so viele
    Generäle.
