## For screen readers. $generals is false where the nodes are peers.

stage-label = Animation
    .keys = Animation. Wähle mit den Pfeiltasten einen Knoten aus. Mit Escape verlässt du die
        Animation.
stage-node =
    .decided = entschieden: { $value }
    .holds = hat den Wert { $value }
    .empty = hat noch keinen Wert
    .queued =
        { $count ->
            [one] { $count } Nachricht wartet auf seinen Boten
           *[other] { $count } Nachrichten warten auf seinen Boten
        }
    .group =
        { $count ->
            [one] isoliert
           *[other] in einer Partition: { $nodes }
        }

## Names in the picture and entries of the legend. The screen takes .short, and a figure the full text.

stage-lost = verloren
stage-late = zu spät
stage-rejected = abgelehnt
stage-byzantine = byzantinisch
stage-crashed = ausgefallen
stage-may-crash = kann ausfallen
stage-offline = offline
stage-decided = entschieden
stage-lie = eine Lüge: nicht das, was der Knoten sagen müsste
    .short = eine Lüge
stage-false = eine Lüge oder unterwegs geändert
    .short = Lüge oder geändert
stage-conflict = ungleiche Befehle
stage-conflict-or-lie = eine Lüge oder ungleiche Befehle
    .short = Lüge/Konflikt
stage-conflict-or-false = eine Lüge, ungleiche Befehle oder geändert
    .short = { stage-false.short }
stage-missing = eine fehlende Nachricht
    .short = fehlt
stage-cut = Verbindung getrennt
stage-target = kannst du ändern
stage-group = Partition: Nachrichten bleiben in ihrer Gruppe
    .short = Partition
stage-first-copy = erste eintreffende Kopie
stage-forged = gefälscht

## Labels of messages. $held is what an honest node would say, $before the label so far.

stage-lie-label = müsste { $held } sagen, sagt { $value }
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
stage-many =
    .dots = { stage-messages } unterwegs, je ein Punkt
stage-many-links = { stage-links }: Wähle einen Knoten, um seine Kanten zu sehen
stage-selected-only = nur Nachrichten des gewählten Knotens
    .hint = Wähle einen Knoten, um seine Nachrichten zu sehen
stage-torus = gegenüberliegende Ränder sind verbunden
stage-squares = { $count } Knoten, je ein Quadrat
stage-hidden =
    .links = nicht gezeichnet: { stage-links }
    .messages = nicht gezeichnet: { stage-messages }
    .both = nicht gezeichnet: { stage-links }, { stage-messages }

## The tally

stage-honest-nodes =
    { $count ->
        [one] { $count } ehrlichen Knoten
       *[other] { $count } ehrlichen Knoten
    }
stage-tally =
    .honest =
        Werte von { $hasCrash ->
            [true] { $count } noch laufenden ehrlichen Knoten
           *[false] { stage-honest-nodes }
        }
    .end = am Anfang { $counts }, und am Ende:
    .none = keine { $count }

## The control for the graph

control-graph =
    .ring = Ring
    .star = Stern
    .grid = Gitter
    .torus = Torus
    .scale_free = skalenfrei
    .small_world = kleine Welt
    .random = zufällig
    .regular = zufällig, regulär
    .complete = vollständig verbunden
    .edges = Kantenliste
