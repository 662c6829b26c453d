## Many runs.

runs-question-gossip = Wie lange dauert es, bis eine Zahlung den letzten Knoten erreicht?
runs-fact-received = empfangene Nachrichten
runs-fact-bytes = empfangene Bytes
runs-fact-payments = geleistete Zahlungen
runs-fact-overdraft = zu viel ausgegebene Münzen
runs-fact-true_pm = Knoten mit der echten Version, in Promille
runs-fact-false_pm = Knoten mit einer anderen Version, in Promille
runs-fact-none_pm = Knoten ohne die Zahlung, in Promille
runs-fact-full_pm = Zahlungen, die alle erreichten, in Promille
runs-fact-unanimous_pm = Zahlungen ohne Konflikt, in Promille
runs-fact-holders_true_pm = echte Versionen, in Promille
runs-fact-seen_pm = empfangene Kopien je 1.000 gespeicherte
runs-fact-delay_ms = mittlere Zeit bis zu einem Knoten (ms)
runs-fact-delay_p95_ms = Zeit bis zu einem Knoten, 95. Perzentil (ms)
runs-fact-contested = Zahlungen mit widersprüchlichen Versionen
runs-fact-settled = Zahlungen, über die sich alle einig sind
runs-fact-last_heard_ms = ms bis zum letzten Knoten
runs-fact-coverage_pm = erhaltene Zahlungen, in Promille
runs-fact-tampered_pm = gefälschte Versionen, in Promille
## These replace sentences of the same id without “payments-”.

payments-event-send = { CAPITALIZE($node) } sendete { $message } an { $peer }.
payments-event-arrive = { CAPITALIZE($message) } von { $peer } kam bei { $node } an.
payments-event-miss = { CAPITALIZE($node) } war ausgefallen und verpasste { $message } von { $peer }.
payments-event-reject = { CAPITALIZE($node) } lehnte { $message } von { $peer } als ungültig ab.
payments-event-withhold = { CAPITALIZE($node) } hätte { $message } an { $peer } senden sollen,
    sendete aber nichts.
payments-event-decide = { CAPITALIZE($node) } hörte auf.
payments-event-message = { event-message }
    .hello = ein Hello
    .ping = ein Ping
    .pong = ein Pong
    .bye = eine Abmeldung
    .item = { $value }
    .known = eine Liste mit { event-payments }
    .news =
        eine Liste mit { $count } { $count ->
            [one] neuer Zahlung
           *[other] neuen Zahlungen
        }
    .request = eine Anfrage nach { event-payments }
    .response = eine Antwort mit { event-payments }
    .block = { $block }
    .block_request = eine Anfrage nach { $block }
payments-event-handle =
    { $waited ->
        [none] { CAPITALIZE($node) } las { $message } von { $peer }.
       *[other]
            { CAPITALIZE($node) } las { $message } von { $peer } ({ $waited } nach dem Eintreffen).
    }
payments-event-refuse =
    { CAPITALIZE($node) } war nicht mit { INFLECT($peer, "dem") } verbunden und ignorierte
    { $message }.
payments-event-link = { CAPITALIZE($node) } verband sich mit { $peer }.
payments-event-unlink = { CAPITALIZE($node) } trennte die Verbindung zu { $peer }.
payments-event-produce =
    { $amountA ->
        [0] { CAPITALIZE($node) } tätigte Zahlung { $payment }.
       *[other] { CAPITALIZE($node) } tätigte Zahlung { $payment } über den Betrag { $amountA }.
    }
    .conflict =
        { CAPITALIZE($node) } betrog, indem er zwei Versionen von Zahlung { $payment } erzeugte:
        { $a } und { $b }.
payments-event-skip = { CAPITALIZE($node) } zahlte nicht, weil er zu wenig Geld hatte.
payments-event-store = { CAPITALIZE($node) } speicherte { $value } von { $peer }.
    .alone = { CAPITALIZE($node) } speicherte { $value }.
payments-view-diagram = Zahlungen

## Sentences that only payments have.

details-holder =
    .payments = Zahlungen
    .region = Standort
    .inbox = Ungelesene Nachrichten
    .part = { $count } von { $all }
details-content = Enthält
    .block = Enthält
    .block_request = Fordert an
    .listed = Listet auf
    .hop = Hop
    .forged = Diese Zahlung ist gefälscht: Ein Knoten hat verändert, was der Client gesendet hat.
stage-count =
    .payment = Zahlung { $payment } bei { stage-honest-nodes }
    .versions = Versionen der Zahlung bei { stage-honest-nodes }
    .payments = alle Zahlungen bei { stage-honest-nodes }

table-title = Welcher Knoten hat welche Version?
table-note = Jede nummerierte Spalte ist eine Zahlung. „Guthaben“ ist das Geld, das dem Client nach
    den Versionen in dieser Zeile bleibt.
table-node-head = Knoten
table-client = Client
table-balance = Guthaben
table-holds =
    { $letter ->
        [T] Gefälscht
       *[other] Hat { $letter }
    }
table-confirmed = bestätigt
table-missing = Knoten ohne die Zahlung
table-page = { $what } { $from } bis { $to } von { $all }
table-payments = Zahlungen
table-nodes = Knoten
table-earlier = Vorige
table-later = Nächste
table-payment = Zahlung { $name }, getätigt zum Zeitpunkt { $time }
table-version =
    Version { $version } hat den Betrag { $amount }. Danach bleibt ein Guthaben von
    { $balance }{ $hasHash ->
        [true] {" "}(Hash { $hash })
       *[false] {""}
    }.
table-overdrawn = Das Konto ist überzogen.
table-order = Zahlungen in der Reihenfolge ihrer Ankunft
table-no-version = keine

details-type-hello = Ein Hello, das eine Verbindung öffnet
details-type-ping = Ein Ping, der prüft, ob der Empfänger online ist
details-type-pong = Ein Pong, der einen Ping beantwortet
details-type-bye = Eine Abmeldung, die eine Verbindung trennt
details-type-item = Eine Zahlung
details-type-known = Eine Liste der Zahlungen, die der Absender hat
details-type-news = Eine Liste von Zahlungen, die der Empfänger nicht hat
details-type-request = Eine Anfrage nach Zahlungen
details-type-response = Eine Antwort mit Zahlungen
stage-client = Client
stage-undelivered = verloren, ignoriert oder verpasst
stage-request = Verbindung oder Anfrage
stage-pie = erhaltene Zahlungen
stage-complete = jeder Knoten ist mit jedem verbunden
stage-follow = Zeigen
    .all = alle Zahlungen

answers-table = Die Knoten haben { $counts }. Welche Version von Zahlung { $payment } gewinnt?
    .show = Welche Version gewinnt?
    .method = Verfahren
    .winner = Sieger
    .when = Wann
    .none = keiner
    .waiting = wird berechnet …
    .too-large = zu groß für diese Tabelle
    .failed = der Lauf ist fehlgeschlagen
    .others = Oder probiere:
answers-method =
    .majority = Alle stimmen ab
    .neighbours = Nachbarn
    .lottery = Lotterie
    .om = OM
    .ben-or = Ben-Or
    .program = Dein Programm
answers-rule =
    .majority = Jeder Knoten zählt die Stimmen des ganzen Netzes.
    .neighbours = Jeder Knoten zählt nur die Stimmen seiner Nachbarn.
    .lottery = Niemand zählt Stimmen. Der Zufall bestimmt, wer einen Block schürft.
answers-rounds =
    nach { $rounds ->
        [one] 1 Runde
       *[other] { $rounds } Runden
    }
    .stuck = { answers-rounds } festgefahren
    .open = { answers-rounds } noch offen
answers-blocks =
    nach { $blocks ->
        [one] 1 Block
       *[other] { $blocks } Blöcken
    }
    .open = { answers-blocks } noch offen
answers-note =
    .versions = Nicht alle Knoten beginnen mit der Version, die sie jetzt haben.
    .honest = Die fehlerhaften Knoten sind in diesem Lauf ehrlich.
    .schedule = Diese Läufe lassen die geplanten Ereignisse weg.

event-version =
    { $letter ->
        [u] keine Version
        [t] eine gefälschte Version
       *[other] Version { $value }
    } { $payment ->
        [none] einer Zahlung
       *[other] der Zahlung { $payment }
    }
event-payments =
    { $count ->
        [one] 1 Zahlung
       *[other] { $count } Zahlungen
    }
payments-word =
    .t = { stage-forged }

payments-reason-faulty =
    Als fehlerhafter Knoten kann er Nachrichten fälschen, schweigen oder Blöcke geheim halten.
reason-version = Version { $version } von Zahlung { $payment }
    .forged = eine gefälschte Version von Zahlung { $payment }
reason-gossip = Er hat { $version } zum Zeitpunkt { $time } von { $node } erhalten und gespeichert.
    Ein Knoten behält die erste Version, die er erhält.
    .missing = Er hat Zahlung { $payment } noch nicht erhalten.
    .none = Er hat noch keine Zahlung erhalten.
story-gossip = Jeder Knoten behält von einer Zahlung die zuerst angenommene Version.
    .status =
        { $count ->
            [one] Die Zahlung hat { $share } der korrekten Knoten erreicht.
           *[other] Die korrekten Knoten haben { $share } der Zahlungen.
        }
    .none = Es gab keine Zahlungen.
    .end =
        { $count ->
            [one] Die Zahlung erreichte { $share } der korrekten Knoten.
           *[other] Die korrekten Knoten haben { $share } der Zahlungen erhalten. Bei { $agreed }
                von { event-payments } hatte am Ende jeder von ihnen ein Exemplar in derselben
                Version.
        }
gossip-story-wrong =
    .convergence = Die korrekten Knoten haben verschiedene Versionen von Zahlung { $item }.
story-undelivered = Zahlung { $payment } erreichte keinen Knoten.
story-spread = Zahlung { $payment } hatte { $count } von { $n } Knoten erreicht: { $counts }.

## The names of settings and of their values

param-gossip = Zahlungen verbreiten sich durch
    .push = Push: einige Knoten informieren
    .pull = Pull: einige Knoten fragen
    .ranged = Pull in Bereichen
    .push_pull = Push und Pull
    .flood = Flooding: alle informieren
    .direct = nur den Client
    .uniform_push = Lehrbuch-Push: je Runde einen informieren
    .uniform_pull = Lehrbuch-Pull: je Runde einen fragen
    .uniform_push_pull = Lehrbuch-Push-Pull: beides
param-fanout = Fanout (gleichzeitig kontaktierte Knoten)
param-ttl = Höchstzahl der Hops
param-interval = Intervall
param-client = Der Client
    .conflicting = gibt doppelt aus
    .honest = ist ehrlich
    .none = ist nicht vorhanden
param-payments = Höchstzahl der Zahlungen

## How it works. A word in brackets links to the glossary.

about-gossip = { core-algorithms.gossip }
    .summary = Jeder Knoten gibt neue Zahlungen an einige andere weiter, und diese tun dasselbe.
        Wenn ein Client sein Geld doppelt ausgibt, speichern die Knoten womöglich verschiedene
        Versionen der Zahlung.
    .guarantee-1 = Auf einem vollständigen Graphen ohne Fehler erreicht eine Zahlung bei den
        Lehrbuchvarianten von Push und Pull mit hoher Wahrscheinlichkeit in O(log n) Runden alle
        Knoten.
    .guarantee-2 = Gossip garantiert keine [agreement:Übereinstimmung]. Wenn eine Zahlung zwei [version:Versionen]
        hat, behält jeder Knoten diejenige, die zuerst ankam.
    .assumption-1 = Das Netz ist zusammenhängend, und die Knoten sind oft genug online.
    .assumption-2 = Zahlungen sind signiert. Ohne Signatur kann ein fehlerhafter Knoten eine
        gefälschte Zahlung weitergeben.
    .step-link = Die Knoten bauen Verbindungen mit Hello-Nachrichten auf und prüfen sie mit Pings.
        Bleibt die Antwort aus, trennt ein Knoten die Verbindung.
    .step-make = Ein Client tätigt eine Zahlung. Um dasselbe Geld zweimal auszugeben, erzeugt er
        zwei Versionen davon.
    .step-pass = Bei Push leitet ein Knoten jede Kopie einer Zahlung weiter, auch wenn er die
        Zahlung schon kennt. Das endet erst, wenn die Kopie die Höchstzahl der Hops erreicht. (In
        der Lehrbuchvariante informiert jeder Knoten je Runde einen zufälligen Knoten.)
    .step-ask = Bei Pull vergleicht ein Knoten seine Liste der Zahlungen regelmäßig mit den Listen
        einiger anderer Knoten, und jede Seite sendet, was der anderen fehlt. (In der
        Lehrbuchvariante fragt jeder Knoten je Runde einen zufälligen Knoten.)
    .step-keep = Ein Knoten prüft jede Zahlung, die er erhält, und behält die erste gültige Version.

question-versions = Eine Zahlung hat zwei gültige Versionen. Welche sollen die Knoten wählen?
    .answer = Das ist egal, solange alle dieselbe wählen. Gossip allein kann das nicht
        sicherstellen. Eine Mehrheitsabstimmung, mündliche Nachrichten, der Ben-Or-Algorithmus oder
        eine Blockchain können es, jeweils unter eigenen Annahmen.
    .see = Ansehen, wie Gossip beide Versionen verbreitet

question-order = Was ist, wenn die Reihenfolge der Zahlungen wichtig ist?
    .answer = Dann reicht es nicht, sich über jede Zahlung einzeln zu einigen. Alle Knoten müssen
        sich auf eine geordnete Liste der Zahlungen einigen, und genau das leistet eine Blockchain.
    .see = Sehen, wie eine Blockchain entscheidet
