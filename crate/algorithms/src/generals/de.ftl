### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

om-help =
    .n = Wie viele Generäle es gibt, mit dem Befehlshaber und den Verrätern.
    .faulty = Die Ids der Verräter. Der Befehlshaber hat die Id 0. Mit random sind t zufällige
        Generäle Verräter.
    .t = Wie viele Generäle Verräter sind: eine Zahl, ein Anteil wie 0.25 oder random. Ohne
        weitere Angabe sind es die letzten.
    .m = Wie oft eine Nachricht weitergegeben wird. OM(m) wird mit m Verrätern fertig, wenn es
        mindestens 3m + 1 Generäle gibt.
    .order = Was der Befehlshaber befiehlt: Angriff, Rückzug oder eins davon zufällig.
    .rule = Wie Generäle entscheiden: nach OM(m), oder indem sie jede Nachricht als Stimme
        zählen.
    .tie = Was Generäle bei Gleichstand tun, wenn jede Nachricht zählt: Rückzug, oder was der
        Befehlshaber ihnen gesagt hat.
    .strategy = Was Verräter den anderen sagen.
    .delay = Wie lange ein Bote zum General auf der anderen Seite braucht.
    .until = Zu dieser Zeit warten die Generäle nicht länger. Nachrichten, die noch unterwegs
        sind, gehen verloren.
    .names = Die Namen der Generäle, in der Reihenfolge der Ids.

sm-help =
    .m = Wie viele Generäle eine Nachricht höchstens signieren und weitergeben. SM(m) wird mit
        m Verrätern fertig.
    .messengers = SM(m) läuft immer im Gleichschritt: Alle Boten einer Runde brechen zugleich auf.
    .n = { om-help.n }
    .faulty = { om-help.faulty }
    .t = { om-help.t }
    .order = { om-help.order }
    .strategy = { om-help.strategy }
    .delay = { om-help.delay }
    .until = { om-help.until }
    .names = { om-help.names }
