## Many runs.

runs-question-gossip = Wie lange dauert es, bis der letzte Knoten es gehört hat?
runs-fact-last_heard_ms = ms bis zum letzten Knoten
runs-fact-coverage_pm = erhaltene Zahlungen, Promille
runs-fact-tampered_pm = gefälschte Versionen, Promille
## These replace sentences of the same id without “payments-”.

payments-event-send = { CAPITALIZE($node) } sendete { $message } an { $peer }.
payments-event-arrive = { CAPITALIZE($message) } von { $peer } kam bei { $node } an.
payments-event-miss = { CAPITALIZE($node) } war ausgefallen und verpasste { $message } von { $peer }.
payments-event-reject = { CAPITALIZE($node) } lehnte { $message } von { $peer } als ungültig ab.
payments-event-withhold = { CAPITALIZE($node) } sollte { $peer } { $message } senden, sendete aber nichts.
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
    .request = eine Bitte um { event-payments }
    .response = eine Antwort mit { event-payments }
    .block = { $block }
    .block_request = eine Bitte um { $block }
payments-event-handle =
    { $waited ->
        [none] { CAPITALIZE($node) } las { $message } von { $peer }.
       *[other]
            { CAPITALIZE($node) } las { $message } von { $peer }, { $waited } nach der Ankunft.
    }
payments-event-refuse =
    { CAPITALIZE($node) } war nicht mit { INFLECT($peer, "dem") } verbunden und ignorierte
    { $message }.
payments-event-link = { CAPITALIZE($node) } verband sich mit { $peer }.
payments-event-unlink = { CAPITALIZE($node) } beendete die Verbindung zu { $peer }.
payments-event-produce =
    { $amountA ->
        [0] { CAPITALIZE($node) } machte Zahlung { $payment }.
       *[other] { CAPITALIZE($node) } machte Zahlung { $payment } und zahlte { $amountA }.
    }
    .conflict =
        { CAPITALIZE($node) } betrog: Er machte Zahlung { $payment } in zwei Versionen, { $a } und { $b }.
payments-event-skip = { CAPITALIZE($node) } zahlte nicht, weil er zu wenig Geld hatte.
payments-event-store = { CAPITALIZE($node) } behielt { $value } von { $peer }.
    .alone = { CAPITALIZE($node) } behielt { $value }.
payments-view-diagram = Zahlungen

## Sentences that only payments have.

details-holder =
    .payments = Zahlungen
    .region = Ort
    .inbox = Ungelesene Nachrichten
    .part = { $count } von { $all }
details-content = Enthält
    .block = Enthält
    .block_request = Bittet um
    .listed = Listet auf
    .hop = Hop
    .forged = Gefälscht. Ein Knoten hat geändert, was der Client gesendet hat.
stage-count =
    .payment = Zahlung { $payment } bei { stage-honest-nodes }
    .versions = Versionen der Zahlung bei { stage-honest-nodes }
    .payments = alle Zahlungen bei { stage-honest-nodes }

table-title = Welcher Knoten hat welche Version?
table-show-legend = Was die Tabelle zeigt
table-show =
    .versions = Versionen
    .balances = Guthaben
    .stores = Zwei Knoten
table-stage-legend = Welche Versionen die Tabelle zeigt
table-stage =
    .before = Zuerst erhalten
    .after = Bestätigt
table-versions =
    Wahr: Der Knoten hat dieselbe Version wie der Client. Falsch: Er hat eine andere Version. Leer:
    Er hat die Zahlung nicht.
table-legend =
    .balances =
        Wie viel Geld der Client nach jeder Zahlung noch hat, wenn die Versionen dieses Knotens
        stimmen.
    .stores = Die Zahlungen zweier Knoten in der Reihenfolge, in der sie ankamen.
table-node-head = Knoten
table-falses = Falsch
table-record = Notiz des Clients
table-balance = Guthaben
table-sum-false = Falsch
table-sum-none = Keine
table-share = Keine, in Prozent
table-true = Wahr
table-false = Falsch
table-tampered = Falsch, gefälscht
table-empty = Keine
table-empty-key = noch keine
table-overdraft-mark = überzogen
table-totals =
    Von { $cells } { $cells ->
        [one] Feld
       *[other] Feldern
    } { $falses ->
        [one] ist
       *[other] sind
    } { $falses } falsch und { $nones } leer.
table-page = { $what } { $from } bis { $to } von { $all }
table-payments = Zahlungen
table-nodes = Knoten
table-earlier = Vorige
table-later = Nächste
table-payment = Zahlung { $name }, gemacht bei { $time }
table-version =
    Version { $version } zahlt { $amount }, neues Guthaben { $balance }{ $hasHash ->
        [true] , Hash { $hash }
       *[false] { "" }
    }{ $recorded ->
        [true] , die Version des Clients.
       *[false] .
    }
table-overdrawn = Überzogen.
table-one-version = Es gibt nur eine Version.
table-cell-holds =
    { $who } hat Version { $version } der Zahlung { $payment } { $hasSender ->
        [true] von { $sender } bei { $since } bekommen.
       *[false] bei { $since } bekommen.
    } Das war { $delay }, nachdem der Client sie gemacht hatte.
table-cell-none = { $who } hat die Zahlung { $payment } noch nicht.
table-left = Erster Knoten
table-right = Zweiter Knoten
table-store-of = Knoten { $name }
table-other-version = Version
table-missing = fehlt
table-elsewhere = Platz { $rank }
table-same = gleich
table-marks = Anderer Knoten
table-version-head = Version
table-since = Seit
table-stores-sum =
    Beide Knoten haben { $both } { $both ->
        [one] Zahlung
       *[other] Zahlungen
    }: { $versions } in verschiedenen Versionen, { $places } in anderer Reihenfolge. Nur einer von
    beiden hat { $missing } { $missing ->
        [one] Zahlung
       *[other] Zahlungen
    }.
table-balances =
    Für Knoten { $one } hat der Client noch { $left }, für Knoten { $other } { $same ->
        [true] ebenso viel.
       *[false] noch { $right }.
    }
table-empty-stores = Beide Knoten haben noch keine Zahlungen.
table-payment-head = Zahlung
table-no-version = keine

details-type-hello = Ein Hello: öffnet eine Verbindung
details-type-ping = Ein Ping: Bist du online?
details-type-pong = Ein Pong: die Antwort auf einen Ping
details-type-bye = Eine Abmeldung: beendet eine Verbindung
details-type-item = Eine Zahlung
details-type-known = Eine Liste der Zahlungen, die der Absender hat
details-type-news = Eine Liste von Zahlungen, die der Empfänger nicht hat
details-type-request = Eine Anfrage nach Zahlungen
details-type-response = Eine Antwort mit Zahlungen
stage-client = Client
stage-undelivered = verloren, ignoriert oder verpasst
stage-payment = Zahlung { $letter }
    .forged = gefälschte Zahlung
    .signature = Signatur für { $letter }
stage-request = verbindet sich oder fragt
stage-pie = wie viele Zahlungen er hat
stage-complete = alle Knoten sind mit allen verbunden
stage-follow = Zeigen
    .all = alle Zahlungen

narration-decide = Entscheide diese Zahlung (Nr. { $payment }):
    .om = OM
    .majority = Mehrheit
    .neighbours = Nachbarn
    .ben-or = Ben-Or
    .lottery = Lotterie
    .program = Dein Programm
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
    Er ist fehlerhaft: Er kann Nachrichten fälschen, nichts senden oder Blöcke geheim halten.
reason-version = Version { $version } von Zahlung { $payment }
    .forged = eine gefälschte Version von Zahlung { $payment }
reason-gossip =
    Er hat { $version }, weil sie ihn zuerst erreicht hat: von { $node }, bei { $time }. Ein Knoten
    behält die erste Version, die er bekommt.
    .missing = Er hat Zahlung { $payment } noch nicht bekommen.
    .none = Er hat noch keine Zahlung bekommen.
story-gossip = Jeder Knoten behält die erste Version einer Zahlung, die er annimmt.
    .status = Die korrekten Knoten haben { $share } der Zahlungen.
    .none = Es gab keine Zahlungen.
    .end =
        Die korrekten Knoten haben { $share } der Zahlungen bekommen. Sie waren sich bei { $agreed }
        von { event-payments } einig.
story-undelivered = Zahlung { $payment } verbreitete sich zu keinem Knoten.
story-spread = Zahlung { $payment } hatte { $count } von { $n } Knoten erreicht: { $counts }.

## The names of settings and of their values

param-gossip = Zahlungen verbreiten sich durch
    .push = Push: einigen sagen
    .pull = Pull: einige fragen
    .ranged = Pull in Bereichen
    .push_pull = Push und Pull
    .flood = Flooding: allen sagen
    .direct = nur den Client
    .uniform_push = Push im Lehrbuch: je Runde einem sagen
    .uniform_pull = Pull im Lehrbuch: je Runde einen fragen
    .uniform_push_pull = Push-Pull im Lehrbuch: beides tun
param-fanout = Knoten auf einmal informiert
param-ttl = Höchstzahl der Hops
param-interval = Intervall
param-client = Der Client
    .conflicting = gibt doppelt aus
    .honest = ist ehrlich
    .none = es gibt keinen
param-payments = Höchstzahl der Zahlungen

## How it works. A word in brackets links to the glossary.

about-gossip = { core-algorithms.gossip }
    .summary = Jeder Knoten gibt neue Zahlungen an einige andere weiter, und diese tun dasselbe.
        Wenn ein Client sein Geld doppelt ausgibt, können die Knoten am Ende verschiedene Versionen
        haben.
    .guarantee-1 = Auf einem vollständigen Graphen ohne Fehler bringt Push oder Pull nach dem
        Lehrbuch eine Zahlung sehr wahrscheinlich in O(log n) Runden zu allen Knoten.
    .guarantee-2 = Gossip sichert keine [agreement:Übereinstimmung]. Wenn eine Zahlung
        zwei [version:Versionen] hat, behält jeder Knoten die, die zuerst ankam.
    .assumption-1 = Die Verbindungen verbinden alle Knoten, und die Knoten sind oft genug online.
    .assumption-2 = Zahlungen sind signiert. Ohne Signatur kann ein fehlerhafter Knoten eine
        gefälschte Zahlung weitergeben.
    .step-link = Die Knoten verbinden sich mit Hello-Nachrichten und prüfen ihre Verbindungen mit
        Pings. Wenn keine Antwort kommt, beendet ein Knoten die Verbindung.
    .step-make = Ein Client macht eine Zahlung. Ein Client, der sein Geld doppelt ausgibt, macht
        zwei Versionen davon.
    .step-pass = Push: Ein Knoten gibt jede Kopie einer Zahlung weiter, die er bekommt, auch wenn er
        die Zahlung schon hat. Nach einigen Hops endet das. (Lehrbuch: In jeder Runde sagt jeder
        Knoten einem zufälligen Knoten, was er hat.)
    .step-ask = Pull: Von Zeit zu Zeit vergleicht ein Knoten seine Liste von Zahlungen mit einigen
        anderen. Dann sendet jeder, was dem anderen fehlt. (Lehrbuch: In jeder Runde fragt jeder
        Knoten einen zufälligen Knoten.)
    .step-keep = Ein Knoten prüft jede Zahlung, die er bekommt. Er behält die erste gültige Version.

question-versions = Eine Zahlung hat zwei gültige Versionen. Welche sollen die Knoten wählen?
    .answer = Irgendeine, wenn alle dieselbe wählen. Gossip allein kann das nicht. Eine Mehrheit,
        mündliche Nachrichten, der Ben-Or-Algorithmus oder eine Blockchain können es, jeweils unter
        eigenen Annahmen.
    .see = Gossip sehen, dann eine Zahlung entscheiden

question-order = Was ist, wenn die Reihenfolge der Zahlungen wichtig ist?
    .answer = Dann reicht es nicht, sich über jede Zahlung zu einigen. Alle Knoten müssen sich auf
        eine Liste der Zahlungen einigen. Eine Blockchain ist so eine Liste.
    .see = Eine Blockchain entscheiden sehen
