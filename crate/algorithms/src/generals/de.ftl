### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

om-help =
    .n = Die Anzahl der Generäle, einschließlich des Befehlshabers und der Verräter.
    .faulty = Die IDs der Verräter. Der Befehlshaber hat die ID 0. Mit „random“ werden t Generäle
        zufällig ausgewählt.
    .t = Wie viele Generäle Verräter sind: eine Zahl, ein Anteil wie 0.25 oder „random“.
        Standardmäßig sind es die Generäle mit den höchsten IDs.
    .m = Die Rekursionstiefe, also wie oft ein Befehl weitergegeben wird. OM(m) toleriert m
        Verräter, wenn es mindestens 3m + 1 Generäle gibt.
    .order = Was der Befehlshaber befiehlt: Angriff, Rückzug oder zufällig eines von beiden. Wenn du
        unter „values“ eigene Namen angegeben hast, verwende einen davon oder „random“.
        Voreingestellt ist dann der erste Name.
    .values = Eine Liste von zwei bis acht Namen, etwa x,y,z. Die Generäle verwenden dann diese
        Werte statt Angriff und Rückzug.
    .default = Der Wert, den ein General verwendet, wenn eine Nachricht fehlt oder kein Wert die
        Mehrheit hat. Für „unknown“ musst du auch „values“ angeben.
    .rule = Wie die Leutnants entscheiden: nach der rekursiven Mehrheit von OM(m) oder indem sie
        jede Nachricht als eine Stimme zählen.
    .tie = Was ein Leutnant bei Gleichstand tut, wenn jede Nachricht als eine Stimme zählt: Er zieht
        sich zurück oder folgt dem Befehl, den er vom Befehlshaber erhalten hat.
    .strategy = Was Verräter den anderen Generälen sagen.
    .delay = Wie lange ein Bote braucht, um den Kreis zu durchqueren, auf dem die Generäle lagern.
        Liegen zwei Lager näher beieinander, braucht er weniger Zeit.
    .until = Der Zeitpunkt, ab dem die Generäle nicht länger warten. Nachrichten, die dann noch
        unterwegs sind, gehen verloren.
    .names = Die Namen der Generäle, nach IDs geordnet.

om-all-help =
    .n = Die Anzahl der Generäle, einschließlich der Verräter.
    .faulty = Die IDs der Verräter. Mit „random“ werden t Generäle zufällig ausgewählt.
    .m = Die Rekursionstiefe, also wie oft eine Beobachtung weitergegeben wird. OM(m) toleriert m
        Verräter, wenn es mindestens 3m + 1 Generäle gibt.
    .inputs = Die Beobachtungen der Generäle, etwa attack,attack,retreat,attack. Gib für jeden
        General eine an, beginnend mit General 0. Standardmäßig sind die Beobachtungen zufällig.
    .messengers = Ohne Befehlshaber arbeiten die Generäle immer im Gleichschritt: Alle Boten einer
        Runde brechen zugleich auf.
    .t = { om-help.t }
    .values = { om-help.values }
    .default = { om-help.default }
    .strategy = { om-help.strategy }
    .delay = { om-help.delay }
    .until = { om-help.until }
    .names = { om-help.names }

sm-help =
    .m = Wie viele Leutnants eine Nachricht höchstens signieren und weitergeben. SM(m) toleriert m
        Verräter.
    .messengers = SM(m) läuft immer im Gleichschritt: Alle Boten einer Runde brechen zugleich auf.
    .n = { om-help.n }
    .faulty = { om-help.faulty }
    .t = { om-help.t }
    .order = Was der Befehlshaber befiehlt: Angriff, Rückzug oder zufällig eines von beiden.
    .strategy = { om-help.strategy }
    .delay = { om-help.delay }
    .until = { om-help.until }
    .names = { om-help.names }
