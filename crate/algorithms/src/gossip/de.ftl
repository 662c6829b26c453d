### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

gossip-help =
    .strategy = Was fehlerhafte Knoten mit Nachrichten tun, die sie weitergeben sollen.
    .signatures = Ob Zahlungen signiert sind. An der Signatur erkennen die Knoten gefälschte
        Zahlungen.
    .until = Der Zeitpunkt, zu dem der Lauf endet. Standardmäßig endet er, wenn alle korrekten
        Knoten alle Zahlungen erhalten haben oder nichts mehr zu tun ist.
