## For screen readers. $generals is false where the nodes are peers.

stage-label = Animation
    .keys = Animation: Die Pfeiltasten wählen einen Knoten aus, Escape verlässt sie
stage-node =
    .decided = entschieden: { $value }
    .holds = hält { $value }
    .empty = hält noch keinen Wert
    .queued =
        { $count ->
            [one] { $count } wartet auf seinen Boten
           *[other] { $count } warten auf seinen Boten
        }

## Names in the picture and entries of the legend. A narrow stage takes .short.

stage-city = die feindliche Stadt
stage-lost = verloren
stage-receipt =
    { $number ->
        [0] Befehl
       *[other] Quittung { $number }
    }
    .lost = { $name }: verloren
stage-army =
    .a = greift an
    .r = zieht ab
stage-commander = Befehlshaber
stage-byzantine = byzantinisch
stage-crashed = ausgefallen
stage-may-crash = kann ausfallen
stage-offline = offline
stage-merchant = Händler
    .loss = verliert { $amount }
stage-client = Client
stage-decided = entschieden
stage-final = endgültig
stage-lie = eine Lüge: nicht das, was der Knoten sagen müsste
    .short = eine Lüge
stage-ways = Pfeile: was General { $name } sagt und wie es weitergegeben wird
stage-mixed = mehrere Nachrichten, mit beiden Befehlen
    .short = mehrere Nachrichten
stage-missing = eine fehlende Nachricht
    .short = fehlt
stage-undelivered = verloren, ignoriert oder verpasst
    .short = verloren, verpasst
stage-rejected = abgelehnt
stage-payment = Zahlung { $letter }
    .forged = gefälschte Zahlung
    .signature = Signatur für { $letter }
stage-partition = Netz geteilt
stage-cut = Verbindung getrennt
stage-queued = wartet auf den Boten
stage-returning = reitet zurück
stage-signatures = Signaturen
stage-forged = gefälscht
stage-request = verbindet sich oder fragt
stage-block = Block
stage-behind = andere Kette als die meisten
stage-pie = wie viele Zahlungen er hat
stage-height = Länge seiner Kette

## Cards. $count of $n nodes are on one side of a partition.

stage-card =
    .holds = hält { $value }
    .decided = entschieden: { $value }
stage-event =
    .request = Anfrage { $command }
    .fire_early = Timeout
    .restart = neu gestartet
stage-command =
    .open = Client, { $command }: offen
    .committed = Client, { $command }: festgeschrieben
    .lost = Client, { $command }: verloren
stage-quorum = { $counted }, braucht { $quorum }
    .earlier = { $counted }, aber { $epoch }
stage-quorums =
    .other = beliebige { $count }
    .shared = in beiden
    .liar = lügt evtl.
    .honest = ehrlich
stage-proof = mit Beweis für { $value }
stage-invitation = Wähle einen Knoten, um einzugreifen.
stage-group = Partition: { $count } von { $n }
    .named = Partition: { $nodes }
stage-reaches =
    { $count ->
        [0] isoliert
       *[other] in einer Partition mit { $nodes }
    }
stage-log =
    { $count ->
        [0] leeres Log
       *[other] Log: { $entries }, { $committed } von { $count } festgeschrieben
    }
    .title = Log
    .entry = Eintrag: { $epoch }, Befehl
    .committed = festgeschrieben
    .uncommitted = offen
stage-timer = Restzeit
    .named = Restzeit bis { $name }
stage-no-answers = keine
stage-lost-or-withheld = verloren oder verschwiegen

## Labels of messages. $held is what an honest node would say, $before the label so far.

stage-lie-label = müsste { $held } sagen, sagt { $value }
    .short = müsste { $held } sagen
stage-signed = { $before }, signiert von { $signer }
    .next = { $before }, dann von { $signer }
stage-fault =
    .drop = geht verloren
    .delay = verzögert
    .alter = geändert
    .duplicate = eine Kopie
    .inject = eingeschleust

## Captions

stage-messages =
    { $count ->
        [one] { $count } Nachricht
       *[other] { $count } Nachrichten
    }
stage-links =
    { $links ->
        [one] { $links } Verbindung
       *[other] { $links } Verbindungen
    }
stage-bricks = 1 Block = { stage-messages }
    .each = Blöcke: gehörte Nachrichten
    .deep = Blöcke: Nachrichten, dann Stimmen
stage-many =
    .dots = { stage-messages } unterwegs, jede ist ein Punkt
    .counted = { stage-messages } unterwegs, zu viele zum Zeichnen
stage-many-links = { stage-links }: Wähle einen Knoten aus, um seine zu sehen
stage-squares = { $count } Knoten, jeder ist ein Quadrat
stage-hidden =
    .links = nicht gezeichnet: { stage-links }
    .messages = nicht gezeichnet: { stage-messages }
    .both = nicht gezeichnet: { stage-links }, { stage-messages }
stage-complete = alle Knoten sind mit allen verbunden

## The tally

stage-peers =
    { $count ->
        [one] { $count } Knoten
       *[other] { $count } Knoten
    }
stage-honest-peers =
    { $count ->
        [one] { $count } ehrlichen Knoten
       *[other] { $count } ehrlichen Knoten
    }
stage-tally =
    .honest = Werte von { stage-honest-peers }
    .none = keine { $count }

## The toolbar

stage-layout = Blöcke oder Netz
stage-layout-blocks = Blöcke
    .title = Der Blockbaum: Welche Kette ist die längste, und wer schürft wo?
stage-layout-network = Netz
    .title = Die Knoten und ihre Nachrichten
stage-follow = Zeigen
    .all = alle Zahlungen
