## Many runs.

runs-question-generals = Wie viele Verräter toleriert eine Armee einer bestimmten Größe?
    .depth = Wie viele Verräter toleriert eine Armee einer bestimmten Größe mit { $name }({ $m })?
runs-question-loss = Wie oft einigen sich die Generäle, wenn Boten verloren gehen?
runs-setting-om-n = Generäle
runs-setting-om-t = Verräter
runs-setting-om-m-n-t = m (m Verräter unter 3m + 1 Generälen)
runs-fact-heard_attack = „Angriff“-Nachrichten
runs-fact-heard_retreat = „Rückzug“-Nachrichten
runs-bound-n-3t-1 = Verräteranteil unter einem Drittel
runs-bound-n-2t-m-1 = mehr als 2t + m Generäle für t Verräter bei Tiefe m
runs-bound-rule-recursive = gilt nur für die Entscheidungsregel von OM(m)
runs-bound-m-traitors = höchstens m Verräter bei Tiefe m

## The controls above the stage.

control-commander = Befehlshaber
    .attack = loyal, befiehlt Angriff
    .retreat = loyal, befiehlt Rückzug
    .named = loyal, befiehlt { $value }
    .traitor = ein Verräter
    .none = keiner: alle beobachten
control-values = Angriff oder Rückzug
control-messages = Nachrichten
    .om = mündlich
    .sm = signiert
control-rule =
    .flat = jede Nachricht zählt
    .exceeded =
        { $name }({ $m }) ist für { $m ->
            [0] Armeen ohne Verräter
            [one] höchstens einen Verräter
           *[other] höchstens { $m } Verräter
        } ausgelegt.
    .offer = { $name }({ $m }) mit { $n } Generälen verwenden
generals-check-others =
    { $count ->
        [0] In Läufen ohne Verräter hat die Suche keine Verletzung gefunden. Deshalb hat sie es
            mit einem Verräter versucht.
       *[other] Mit denselben Verrätern wie in deinem Lauf ließ sich keine Verletzung finden. Deshalb
            hat die Suche andere Generäle zu Verrätern gemacht.
    }
param-two-generals-rounds = Boten

## The names of settings.

param-generals-n = Generäle
param-generals-t = Verräter
param-generals-faulty = IDs der Verräter
param-generals-order =
    .attack = Angriff
    .retreat = Rückzug
    .random = zufällig
param-generals-default = Ersatzwert
    .retreat = Rückzug
    .unknown = unbekannt
param-om-all-inputs = Beobachtungen
param-generals-rule = Regel
    .recursive = OM
    .flat = jede Nachricht zählt
param-generals-tie =
    .retreat = Rückzug
    .first = dem erhaltenen Befehl folgen
param-om-strategy = Verräter sagen
    .retreat = immer Rückzug
    .attack = immer Angriff
    .flip = das Gegenteil
    .alternate = ungeraden IDs das Gegenteil
    .alternate_even = geraden IDs das Gegenteil
    .split = einer Hälfte Angriff
    .equivocate = jedem etwas Zufälliges
    .random = allen dasselbe, zufällig
    .silent = nichts
    .honest = nur von dir gewählte Lügen
param-om-named-strategy =
    .retreat = immer den Ersatzwert
    .attack = immer den ersten Wert
    .flip = den nächsten Wert
    .alternate = ungeraden IDs den nächsten Wert
    .alternate_even = geraden IDs den nächsten Wert
    .split = den ersten oder zweiten Wert
    .equivocate = jedem etwas Zufälliges
    .random = allen dasselbe, zufällig
param-generals-messengers =
    .own = einer je General
    .each = einer je Nachricht
    .lockstep = alle zugleich, in Runden

## These replace sentences of the same id without “generals-”.

generals-stage-label =
    .keys = Animation. Wähle mit den Pfeiltasten einen General aus. Mit Escape verlässt du die
        Animation.
generals-stage-node =
    .holds = Befehl: { $value }
    .empty = hat keinen Befehl
generals-stage-byzantine = Verräter
generals-stage-lie = eine Lüge
generals-details-outcome =
    .cut = Sie kam nicht vor Ablauf des Zeitlimits an.
generals-fault-edited =
    .corrupt = { CAPITALIZE($node) } wird zum Verräter
    .restore = { CAPITALIZE($node) } wird loyal
    .order = Der Befehlshaber befiehlt { $value }
stage-flip =
    .lie =
        { $hasNames ->
            [true] Stattdessen { $next } sagen
           *[false] Das Gegenteil sagen
        }
    .order = Den Befehl ändern
generals-fault-make =
    .faulty = Zum Verräter machen
    .honest = Loyal machen
generals-node-name = { node-general }
    .first = { node-commander }
    .label = Befehlshaber
generals-word =
    .a = { value-a.inline }
    .r = { value-r.inline }
    .n = { value-n.inline }
generals-name-run =
    { $n } { $n ->
        [one] General
       *[other] Generäle
    }{ $faulty ->
        [0] { "" }
       *[other] , { $faulty } Verräter
    }
generals-violation =
    .disagreement =
        { CAPITALIZE($first) } entschied sich für { $one }, { $last } dagegen für { $other }.
    .not_order = Der Befehlshaber war loyal und befahl { $other }, aber { $first } entschied sich
        für { $one }.
    .vectors_differ = Im Vektor von { $first } steht für { $about } der Wert { $one }, im Vektor von
        { $last } dagegen { $other }.
    .not_observed = { CAPITALIZE($last) } ist loyal und hat { $other } beobachtet, aber im Vektor von
        { $first } steht für ihn { $one }.
    .undecided = { CAPITALIZE($first) } hat sich nicht entschieden.
generals-world =
    .agreement =
        { $verdict ->
            [held] Die loyalen Leutnants sind einig.
           *[other] { $hasNames ->
                [true] Die loyalen Leutnants sind uneinig.
               *[false] Einer greift an, einer zieht ab.
            }
        }
    .validity =
        { $verdict ->
            [held] Der Befehl wird befolgt.
           *[other] Der Befehl wird nicht befolgt.
        }
generals-event-send = { CAPITALIZE($node) } sendete den Befehl { $value } an
    { INFLECT($peer, "den") }.
    .relay = { CAPITALIZE($node) } sagte { INFLECT($peer, "zu") }: „{ CAPITALIZE($claim) }“.
    .long =
        { CAPITALIZE($node) } sagte { INFLECT($peer, "zu") }: { $value }. Der vollständige Bericht
        lautete: „{ CAPITALIZE($claim) }“.
    .named = { event-send.named }
generals-event-depart = Ein Bote ritt mit der Nachricht „{ $value }“ { INFLECT($node, "von") }
    { INFLECT($peer, "zu") }.
generals-event-arrive = { event-arrive }
    .long = { event-arrive } Der vollständige Bericht lautete: „{ CAPITALIZE($claim) }“.
    .relay = { CAPITALIZE($node) } hörte { INFLECT($peer, "von") }: „{ CAPITALIZE($claim) }“.
generals-event-decide = { CAPITALIZE($node) } entschied sich für { $value }.
    .commander = { CAPITALIZE($node) } wählte { $value }.
generals-event-withhold = { event-withhold }
    .commander = { CAPITALIZE($node) } schickte nichts an { INFLECT($peer, "den") }.
generals-event-cut = Eine Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } kam zu spät.
generals-event-corrupt = { CAPITALIZE($node) } wurde zum Verräter.
generals-event-restore =
    { CAPITALIZE($node) } wurde loyal, zählt für die Urteile aber weiterhin als Verräter.
generals-view-diagram = Ausführungsgraph

## Sentences that only generals have.

generals-details-role =
    .honest = Loyal
    .faulty = Verräter
details-general =
    .chain = Signierte Nachricht
    .forged = Gefälschte Signatur
    .queue = Warten auf den Boten
    .path = Pfad
counts-title = Alle Generäle
counts-column =
    .general = General
    .heard = Gehört: Angriff / Rückzug
    .flat = Wenn jede Nachricht zählt
    .recursive = Mit OM(m)
counts-total = Summe
counts-forecast = Dieses Ergebnis wurde mit einer Formel berechnet, ohne Nachrichten zu simulieren.
    .lemma =
        Dieses Ergebnis wurde berechnet, ohne Nachrichten zu simulieren. Das ist möglich, weil nur
        { $paths } { $paths ->
            [one] Pfad
           *[other] Pfade
        } die Entscheidung der loyalen Leutnants beeinflussen { $paths ->
            [one] kann
           *[other] können
        } (nach Lemma 1 von Lamport, Shostak und Pease).
inbox-title = Posteingang
tree-vote = Für { INFLECT($node, "den") } wird { $value } als Stimme gezählt.
tree-hidden =
    { $count ->
        [one] Die letzte Runde wird gezählt, aber nicht gezeichnet.
       *[other] Die letzten { $count } Runden werden gezählt, aber nicht gezeichnet.
    }

value-n = Unbekannt
    .inline = unbekannt
order-preposition = für
order-phrase = den Befehl
node-general = General { $name }
node-commander = der Befehlshaber

graph-commander = B
    .legend = { $commander }: Befehlshaber
graph-title = Ausführungsgraph. Wähle Nachrichten mit den Pfeiltasten aus.
graph-hint =
    .matrix = Wähle ein Feld, um seine Nachrichten zu sehen.
    .arrows = Wähle einen Pfeil, um seine Nachrichten zu sehen.
    .focus = Wähle einen Pfeil oder Leutnant.
graph-form = Die Form des Graphen
    .arrows = Pfeile
    .matrix = Matrix
graph-no-majority = Ohne Mehrheit gilt { $default }.
graph-focus = Du siehst nur Nachrichten, die zur Entscheidung von { $node } führen.
graph-round = Runde { $number }
    .says =
        { $number ->
            [1] der Befehl
            [2] „{ $commander } sagte mir …“
            [3] „… sagt, { $commander } sagte ihm …“
           *[other] noch einmal weitergegeben
        }
    .count =
        { $isEven ->
            [true] Nachrichten je Feld: { $count }
           *[false] bis zu { $count } je Feld
        }
    .signed =
        { $number ->
            [1] der Befehl mit 1 Signatur
           *[other] Befehle mit { $number } Signaturen
        }
graph-from = von
graph-to = an { $name }
graph-column =
    .orders = gültige Befehle
    .same = alle zählen dieselbe Stimme
    .different = verschiedene Stimmen
    .heard = gehört, gesamt
    .votes = Stimmen
    .majority = je Zeile gilt die Mehrheit
    .own = Befehl von { $commander } ({ $defaultLetter }, falls er fehlt)
    .decision = Entschluss
    .legend = Jede Zeile zeigt die Stimmen, die ein Leutnant zählt.
graph-lost = kam nicht rechtzeitig an
    .rejected =
        { $count ->
            [1] { stage-rejected }
           *[other] { stage-rejected } oder { graph-lost }
        }
graph-some = { $count } von { $n } Generälen gezeigt
graph-message =
    .rejected = { $path }: { $value }, { stage-rejected }
    .honest = { $path }: { $value }
    .false = { $path }: { $value }, { $remark }
    .lost = { $path }: { graph-lost }
exam-unfinished = Diese Aufgabe ist noch nicht lösbar, weil Nachrichten fehlen. Gehe ans Ende des
    Laufs.
exam-oral =
    Ergänze die fehlenden Entscheidungen. { $rule ->
        [flat] Ein loyaler Leutnant folgt der Mehrheit aller Nachrichten, die ihn erreicht haben.
            { $tie ->
            [first] Bei Gleichstand folgt er der Nachricht des Befehlshabers. Fehlt sie, zieht er
                sich zurück.
           *[retreat] Ein Gleichstand zählt als Rückzug.
        }
       *[recursive] Loyale Leutnants bilden Mehrheiten wie in OM({ $m }). { $hasNames ->
            [true] Ein Wert braucht mehr als die Hälfte der Stimmen. Erreicht das keiner oder fehlt
                eine Nachricht, gilt „{ $default }“.
           *[false] Ein Gleichstand oder eine fehlende Nachricht zählt als Rückzug.
        }
    }
exam-decision = Entscheidung: { $order }
exam-signed = Ergänze die fehlenden Entscheidungen. Kennt ein loyaler Leutnant in SM({ $m }) genau
    einen gültigen Befehl, befolgt er ihn. Andernfalls zieht er sich zurück. Die Zahlen hinter einem
    Befehl zeigen, wer ihn signiert hat. Verräter können füreinander signieren, aber nicht für einen
    loyalen General.
worksheet-not-loyal = General { $node } ist kein loyaler Leutnant. Zur Wahl stehen: { $allowed }.
worksheet-named = Diese Aufgabe braucht die Befehle Angriff und Rückzug. Das Szenario darf deshalb
    „values“ nicht setzen.
worksheet-question =
    .branch = Welche Stimme ergibt sich aus dem Zweig für { $node }?
    .result = Wie entscheidet sich { $node } also?
worksheet-facts =
    .branch = Hier siehst du die Berichte im Zweig für { $node }, nach Absender geordnet
        ({ $votes }).
    .result = Hier siehst du den Befehl des Befehlshabers und die Stimmen aus den Zweigen
        ({ $votes }).
worksheet-majority =
    { $kind ->
        [branch] Der Zweig enthält
       *[other] Zusammen mit dem Befehl des Befehlshabers sind es
    } { $a } × { $attack } und { $r } × { $retreat }{ $missing ->
        [0] {""}
       *[other] {" "}(davon { $missing } × keine Nachricht)
    }. { $isTie ->
        [true] Ein Gleichstand zählt als
       *[false] Die Mehrheit ist also für
    } { $answer }.
tree-title = Der Baum der Nachrichten.
tree-branch = Zweig
    .all = alle
tree-source = von { $node }
    .relayed = von { $node } über { $relay }
tree-legend = Jedes Blatt ist eine Nachricht. Jeder andere Kreis zeigt die Mehrheit der Kreise
    rechts von ihm.
    .flat = Jeder Kreis ist eine Nachricht und trägt die Nummer des Absenders. Jede Nachricht zählt
        als eine Stimme.
    .branch = Jeder Zweig enthält die Berichte darüber, was ein General gesagt hat. Sein
        Mehrheitsergebnis zählt als eine Stimme.

stage-city = die feindliche Stadt
stage-receipt =
    { $number ->
        [0] Befehl
       *[other] Quittung { $number }
    }
    .lost = { $name }: verloren
stage-traffic = { $count } Nachrichten, zu Pfeilen gebündelt
stage-mixed =
    { $hasNames ->
        [true] verschiedene Befehle
       *[false] beide Befehle
    }
stage-tie = Patt
stage-queued = ungesendet
stage-returning = reitet zurück

follow-switch = Wessen Nachrichten zu sehen sind
    .all = Alle
follow-each = Jeder Leutnant zählt seine Berichte genauso.
follow-title = welchen Befehl jeder angeblich erhalten hat
    .short = Befehl laut General
    .rows = berichtet von
    .claim = der Befehl, den { $node } angeblich erhalten hat
follow-order = der Befehl des Befehlshabers
    .short = der Befehl
follow-majority = Mehrheit jeder Spalte ({ follow-no-majority })
    .short =
        Mehrheit ({ $hasNames ->
            [true] sonst { $defaultLetter }
           *[false] Gleichstand: R
        })
follow-no-majority =
    { $hasNames ->
        [true] sonst { $defaultLetter }
       *[false] R bei Gleichstand
    }
follow-votes = eine Stimme je General
    .short = je eine Stimme
follow-flat = Jede Nachricht gilt als Stimme.
    .short = Jede Nachricht zählt.
follow-count =
    { $hasNames ->
        [true] { $counts }
       *[false] { $a } für Angriff, { $r } für Rückzug
    }
    .short =
        { $hasNames ->
            [true] { $counts }
           *[false] { $a } × A, { $r } × R
        }
follow-vector =
    { $isComplete ->
        [true] Der Vektor ist vollständig.
       *[false] Der Vektor hat Lücken.
    }
    .short =
        { $isComplete ->
            [true] Vektor komplett
           *[false] Vektor lückenhaft
        }
follow-waiting = keine Entscheidung
    .short = offen
follow-cell =
    .unknown = noch nicht bekannt
    .majority = Mehrheit aller Kopien des Berichts
follow-lie = richtig wäre { $held }
    .flip = { CAPITALIZE($correction) }. Drücke, damit der Verräter { $hasNames ->
            [true] { $next }
           *[false] das Gegenteil
        } sagt.
follow-missing = fehlt, zählt als { $default }
follow-own = { $value } (eigene)
follow-first-hand = aus erster Hand
follow-load = Anzahl der Berichte
follow-blind = { CAPITALIZE($node) } sieht die roten Marken nicht.
follow-passing = reitet zu einem anderen General
follow-omitted =
    { $count ->
        [one] 1 weitere Nachricht an andere
       *[other] { $count } weitere Nachrichten an andere
    }

worlds-lie = Lüge
worlds-triangle = Es gibt einen Befehlshaber und zwei Leutnants. Es folgen ihre Posteingänge.
worlds-no-rule = Ein Verräter kann alles tun.
worlds-same = derselbe Posteingang
    .why = { CAPITALIZE($node) } kann Welt { $one } und Welt { $other } nicht unterscheiden.
    .must =
        In Welt { $one } müsste er { $order ->
            [a] angreifen
           *[r] sich zurückziehen
        }, also auch in Welt { $other }.
    .rule = { CAPITALIZE($node) } bekommt in Welt { $one } und Welt { $other } dieselben Nachrichten.
inbox-of = Posteingang { INFLECT($node, "von") }
inbox-so = also
    .a = Angriff
    .r = Rückzug
    .named = { $value }
    .tie =
        { $hasNames ->
            [true] keine Mehrheit,
           *[false] Gleichstand,
        }

event-claim = { $node } sagte { $value }
    .nested = { $node } sagte: { CAPITALIZE($claim) }

generals-reason-faulty = Als Verräter ist er an dieses Ergebnis nicht gebunden und kann den übrigen
    Generälen etwas anderes sagen.
reason-so = Also entscheidet er sich { order-preposition } { $value }.
reason-om =
    .commander = Als Befehlshaber wählt er den Befehl selbst: { $value }.
    .traitor = Der Befehlshaber ist ein Verräter. Er hat deshalb keinen echten Befehl und kann
        senden, was er will.
    .order = Er hat { order-phrase } { $value } erhalten.
    .waits =
        Bisher { $count ->
            [one] hat ihn 1 Nachricht
           *[other] haben ihn { $count } Nachrichten
        } rechtzeitig erreicht.
    .silent =
        { CAPITALIZE($who) } { $count ->
            [one] ließ nicht rechtzeitig von sich hören. Das zählt als { $default }
           *[other] ließen nicht rechtzeitig von sich hören. Das zählt jeweils als { $default }
        }.
    .flat = Jeder Bericht ist eine Stimme.
    .votes =
        Er zählt { $hasNames ->
            [true] { $counts }
           *[false] { $a } × { $attack } und { $r } × { $retreat }
        }.
    .tie =
        { $hasNames ->
            [true] Kein Wert hat mehr als die Hälfte der Stimmen. Das zählt als { $default }.
           *[false] Ein Gleichstand zählt als Rückzug.
        }
    .tie-order = Bei Gleichstand folgt er dem Befehl, den er erhalten hat.
reason-receipt = Seine Entscheidung hängt von der letzten Nachricht ab, die er erwartet. Sie wird in
    Runde { $round } gesendet.
    .arrived = Diese Nachricht ist angekommen und lautet { $value }.
    .missing = Diese Nachricht ist nicht angekommen.

generals-node-list = die Generäle { $list }
    .many = { $count } Generäle
generals-story-participants =
    { $n ->
        [one] Es gibt 1 General.
       *[other] Es gibt { $n } Generäle.
    }
generals-story-faulty =
    { CAPITALIZE($nodes) } { $count ->
        [one] ist ein Verräter.
       *[other] sind Verräter.
    }
generals-story-lie =
    { CAPITALIZE($node) } log: Er sollte { $held } weitergeben, meldete aber { $value } an
    { INFLECT($peer, "den") }{ story-arrival }
    .about =
        { CAPITALIZE($node) } log darüber, was { $subject } gesagt hatte: Er meldete { $value }
        statt { $held } an { INFLECT($peer, "den") }.{ $outcome ->
            [delivered] {""}
            [late] {" "}Die Lüge kam zu spät an.
           *[other] {" "}Die Lüge kam nie an.
        }
generals-story-decided = Die loyalen Generäle haben sich so entschieden: { $counts }.
om-story-decided = Die loyalen Leutnants haben sich so entschieden: { $counts }.
story-computed = Das berechnete Ergebnis ist { $a } × { $attack } und { $r } × { $retreat }.
om-story-generals = Werden sich die loyalen Leutnants einig, wenn der Befehlshaber einen Befehl gibt?
om-story-wrong =
    .agreement = Die loyalen Leutnants entschieden sich unterschiedlich.
    .validity = Mindestens ein loyaler Leutnant folgte dem Befehl des loyalen Befehlshabers nicht.
story-generals = Werden die loyalen Generäle dieselbe Entscheidung treffen?
    .status =
        { $count } von { $all } loyalen Leutnants { $count ->
            [one] hat
           *[other] haben
        } sich entschieden.
    .quiet = In dieser Runde werden keine Nachrichten gesendet.
    .bound =
        Keine Eigenschaft ist verletzt, aber gegen { $traitors } Verräter braucht dieser Algorithmus mehr { $name ->
            [few_traitors] Runden
           *[other] Generäle
        }.
    .nobody = Alle Leutnants waren Verräter oder sind ausgefallen.
    .agreed =
        { $commander ->
            [obeyed] Die loyalen Leutnants entschieden sich wie befohlen für { $value }.
            [disobeyed] Die loyalen Leutnants entschieden sich für { $value }.
            [traitor] Die loyalen Leutnants entschieden sich für { $value }. Der Befehlshaber war
                ein Verräter.
            [turned] Die loyalen Leutnants entschieden sich für { $value }. Der Befehlshaber wurde
                während des Laufs zum Verräter.
            [crashed] Die loyalen Leutnants entschieden sich für { $value }. Der Befehlshaber ist
                ausgefallen.
           *[none] Die loyalen Generäle entschieden sich für { $value }.
        }
story-order = Der Befehlshaber schickte den Befehl { $value } an { $nodes }.
    .all = Der Befehlshaber gab allen den Befehl { $value }.
    .split = Der Befehlshaber gab verschiedene Befehle.
    .part = An { $nodes } ging der Befehl { $value }.
story-relay =
    { $round ->
        [2] Runde 2: Die Leutnants geben die erhaltenen Befehle weiter.
        [3] Runde 3: Die Leutnants geben die erhaltenen Berichte weiter.
       *[other] { story-relay.plain }
    }
    .plain = Runde { $round } beginnt.
    .followed =
        { $round ->
            [2] Runde 2: Die Leutnants berichten einander und { INFLECT($node, "dem") }, welchen
                Befehl sie erhalten haben.
           *[other] Runde { $round }: Die Leutnants berichten einander und
                { INFLECT($node, "dem") }, was sie in Runde { $previous } gehört haben.
        }
    .overlap = Die Leutnants geben alles so früh wie möglich weiter, daher können sich Runden
        überlappen.
story-vote =
    { CAPITALIZE($node) } zählte { $hasNames ->
        [true] { $counts }
       *[false] { $a } × { $attack } und { $r } × { $retreat }
    }{ $isTie ->
        [true] {" "}({ story-vote.tie })
       *[false] {""}
    } und entschied sich daher für { $value }.
    .many-values =
        { CAPITALIZE($node) } fand { $isTie ->
            [true] keine
           *[false] eine
        } Mehrheit und entschied sich daher für { $value }. Er zählte { $counts }.
    .tie =
        { $hasNames ->
            [true] keine Mehrheit
           *[false] Gleichstand
        }
    .missing =
        { $hasNames ->
            [true] Er wertet { $count ->
                [one] 1 fehlenden Bericht
               *[other] { $count } fehlende Berichte
            }
           *[false] { $count ->
                [one] 1 fehlender Bericht zählt
               *[other] { $count } fehlende Berichte zählen
            }
        } als { $default }.
    .no-order = Es kam kein Befehl an. Das wertet { $node } als { $defaultValue }.

## Signed messages

stage-signature = Signatur
    .chain = A:0:1 ist signiert von 0, dann 1
stage-forgery = abgelehnte Fälschung
    .rejected = hat eine Fälschung abgelehnt
stage-set = V: angenommene Befehle
    .shapes = Formen am Zelt: angenommene Befehle
sm-event-send = { CAPITALIZE($node) } schickte { $chain } an { INFLECT($peer, "den") }.
sm-event-arrive = { CAPITALIZE($node) } erhielt { $chain } mit gültigen Signaturen.
event-add_order = { CAPITALIZE($node) } nahm { $value } in seine Menge V auf.
generals-event-reject =
    { CAPITALIZE($node) } lehnte eine Nachricht { INFLECT($peer, "von") } ab, weil sie vor Beginn
    ihrer Runde ankam.
    .unexplained = { CAPITALIZE($node) } lehnte { $chain } ab.
    .forged =
        { CAPITALIZE($node) } lehnte { $chain } ab, weil die Signatur { INFLECT($signer, "von") }
        gefälscht war.
reason-sm =
    { $count ->
        [0] Er hat keinen Befehl
       *[other] Er hat { $chains }
    } angenommen. Damit gilt { $set }.
    .decided =
        { $count ->
            [0] Ohne Befehl entscheidet er sich für { $value }.
            [1] Er befolgt diesen Befehl und entscheidet sich für { $value }.
           *[other] Er kann nicht beide befolgen und entscheidet sich daher für { $value }.
        }
sm-story-generals = { om-story-generals }
sm-story-decided = { om-story-decided }
sm-story-wrong =
    .agreement = { om-story-wrong.agreement }
    .validity = { om-story-wrong.validity }
sm-story-order = Der Befehlshaber signierte den Befehl { $value } und schickte ihn an { $nodes }.
    .all = Der Befehlshaber signierte den Befehl { $value } und schickte ihn an alle.
    .split = Der Befehlshaber signierte zwei verschiedene Befehle.
sm-story-relay =
    { $round ->
        [2] Runde 2: Wer einen neuen Befehl erhalten hat, signiert ihn und gibt ihn weiter.
       *[other] { story-relay.plain }
    }
story-signed =
    .collusion =
        { CAPITALIZE($node) } nahm die Lüge { $chain } an, weil Verräter füreinander signieren
        können.
    .proof =
        { CAPITALIZE($node) } hat zwei widersprüchliche signierte Befehle: Der Befehlshaber
        { $isTraitor ->
            [true] ist
           *[false] war
        } also ein Verräter.
    .choice =
        { CAPITALIZE($node) } hatte { $count ->
            [0] keinen Befehl angenommen
            [1] genau einen Befehl angenommen
           *[other] zwei widersprüchliche Befehle
        } und entschied sich daher für { $value }.
sm-story-assumption =
    .few_traitors =
        SM({ $m }) toleriert { $m ->
            [0] keine Verräter
           *[other] höchstens { $m } Verräter
        }, aber { story-until-failure } gab es { $traitors } Verräter.

## The names of settings and of their values

param-m = Tiefe m
param-order = Befehl

## How it works. A word in brackets links to the glossary.

about-om = { core-algorithms.om }
    .summary = Der [commander:Befehlshaber] gibt einen Befehl, und die anderen Generäle, die
        Leutnants, berichten einander, was sie gehört haben. Sind genug Leutnants loyal, überstimmen
        sie die Verräter.
    .guarantee-1 = [agreement:Übereinstimmung]: Alle loyalen Leutnants treffen dieselbe Entscheidung.
    .guarantee-2 = [validity:Gültigkeit]: Ist der Befehlshaber loyal, befolgt jeder loyale Leutnant
        seinen Befehl.
    .guarantee-3 = [termination:Terminierung]: Jeder loyale Leutnant entscheidet sich nach m + 1 [round:Runden].
    .assumption-1 = Es gibt höchstens m [traitor:Verräter] und mindestens 3m + 1 [general:Generäle].
        Ist die tatsächliche Zahl t der Verräter kleiner als m, reichen 2t + m + 1 Generäle.
    .assumption-2 = Jede gesendete Nachricht kommt an, und der Empfänger weiß, von wem sie stammt.
        Außerdem kann ein General eine [silence:fehlende Nachricht] erkennen.
    .step-order = Schritt 1. Der Befehlshaber sendet seinen Befehl an jeden Leutnant.
    .step-relay = Schritt 2. In jeder der nächsten m Runden gibt jeder Leutnant die gerade
        erhaltenen Nachrichten weiter, jeweils an alle Generäle, über die sie noch nicht gelaufen
        sind. Fehlt eine Nachricht, gibt er stattdessen „Rückzug“ weiter.
    .step-fold = Schritt 3. Jeder Leutnant bildet Ebene für Ebene die [majority:Mehrheit], von den
        längsten [path:Pfaden] zurück bis zum Befehl. Die letzte Mehrheit bestimmt seine
        Entscheidung, wobei ein [tie:Gleichstand] als Rückzug zählt. So hat jeder General eine
        Stimme, egal wie oft seine Nachricht weitergegeben wurde.
    .step-count = Die alternative Regel, [flat:jede Nachricht als Stimme zu zählen], ist nicht
        sicher: Zwei Verräter können die loyalen Leutnants entzweien, egal wie groß die Armee ist.

about-sm = { core-algorithms.sm }
    .summary = Der [commander:Befehlshaber] signiert seinen Befehl, und jeder Leutnant, der ihn
        weitergibt, fügt seine eigene Signatur hinzu. Zum Beispiel ist Angriff:0:2 der Befehl zum
        Angriff, signiert erst vom Befehlshaber (0) und dann von General 2. Ein Verräter kann den
        Befehl eines loyalen Befehlshabers verschweigen, aber nicht ändern.
    .guarantee-1 = { about-om.guarantee-1 }
    .guarantee-2 = { about-om.guarantee-2 }
    .guarantee-3 = { about-om.guarantee-3 }
    .assumption-1 = Es gibt höchstens m [traitor:Verräter]. Die Zahl der [general:Generäle] spielt
        keine Rolle.
    .assumption-2 = Niemand kann die Signatur eines loyalen Generals fälschen, und jeder kann sie
        prüfen. Verräter können füreinander signieren. Bivouac merkt sich nur, wer was signiert hat,
        und berechnet keine echten Signaturen.
    .assumption-3 = Jede Nachricht kommt in ihrer [round:Runde] an.
    .step-sign = Schritt 1. Der Befehlshaber signiert seinen Befehl und sendet ihn an jeden Leutnant.
    .step-verify = Schritt 2. Jeder Leutnant prüft die Nachrichten, die er erhält: In Runde r muss
        eine Nachricht r gültige Signaturen tragen. Die Befehle aus gültigen Nachrichten sammelt er
        in einer Menge V.
    .step-countersign = Erhält ein Leutnant einen neuen Befehl, den weniger als m Leutnants signiert
        haben, fügt er seine Signatur hinzu. Dann sendet er den Befehl an alle, die ihn noch nicht
        signiert haben.
    .step-choose = Schritt 3. Nach Runde m + 1 entscheidet sich jeder Leutnant. Enthält V genau
        einen Befehl, befolgt er ihn. Enthält V beide Befehle oder keinen, zieht er sich zurück.

question-three-m = Wenn 3m Generäle zu wenige sind, warum einigen sie sich manchmal trotzdem?
    .answer = Wenn die m Verräter immer „Rückzug“ sagen, ziehen sich alle loyalen Leutnants zurück
        und sind sich also einig. Lautete der Befehl aber „Angriff“, haben sie ihn nicht befolgt,
        und die Gültigkeit ist verletzt. Mit anderen Lügen können zwei oder mehr Verräter auch die
        Übereinstimmung verletzen.
    .see = Sehen, wie 3m Generäle scheitern

question-counting = Warum reicht es nicht, jede Nachricht als Stimme zu zählen?
    .answer = Weil eine Lüge immer wieder weitergegeben wird und jede Kopie als weitere Stimme
        zählen würde. OM gibt jedem General nur eine Stimme, egal wie oft seine Nachricht
        weitergegeben wird.
    .see = Sehen, wie diese Regel scheitert

question-finished = Woher wissen die Generäle, wann sie fertig sind?
    .answer = Sie zählen die Runden. Nach m + 1 Runden ist jede Nachricht entweder angekommen oder
        kommt nie mehr an. Ein echtes System braucht ein Zeitlimit, um das zu erkennen. Reiten die
        Boten im Gleichschritt, hat jede Runde eine feste Länge. Andernfalls beendet Bivouac den
        Lauf, sobald keine Nachricht mehr unterwegs ist.
    .see = Sehen, wie die letzte Nachricht ankommt

## Every general observes.

om-all-node-name =
    { $isCustom ->
        [true] { $name }
       *[false] { node-general }
    }
om-all-node-list =
    { $isCustom ->
        [true] { $list }
       *[false] { generals-node-list }
    }
om-all-stage-flip =
    .order = Die Beobachtung ändern
om-all-fault-edited =
    .input = { CAPITALIZE($node) } beobachtet { $value }
om-all-fault-subject =
    .order = Was er angeblich beobachtet hat
om-all-reason-faulty = Als Verräter muss er sich nicht an den Algorithmus halten und kann die
    anderen Generäle belügen.
om-all-graph-column =
    .votes = Vektor
om-all-follow-each = Jeder General bildet seinen Vektor genauso.
om-all-follow-title = was jeder angeblich beobachtet hat
    .short = beobachtet von
    .claim = was { $node } angeblich beobachtet hat
om-all-follow-order = was er angeblich beobachtet hat
    .short = Beobachtung
om-all-follow-votes = sein Vektor: ein Eintrag je General
    .short = sein Vektor
observing-node = Beobachtung: { $value }
    .vector = Vektor: { $vector }
    .plan = Plan: { $value }
om-all-exam-obstacle = Diese Abbildung eignet sich nicht als Klausuraufgabe. Geeignet ist das Bild
    dieses Zeitpunkts, wenn es die Tabelle eines Generals zeigt.
observing-exam =
    Trage unter der Tabelle den Vektor ein, den { $node } erhält. { $hasPlans ->
        [true] Bestimme dann seinen Plan, also die Mehrheit des Vektors.
       *[false] {""}
    } Ein Wert braucht mehr als die Hälfte der Stimmen. Erreicht das keiner oder fehlt ein Bericht,
    gilt { $default }.
    .plan = Plan: ____________
    .wide = Die Tabelle passt nicht in die Abbildung. Verwende weniger Generäle oder kürzere Werte
        und Namen.
    .depth = Nur ein Lauf mit m = 1 eignet sich als Klausuraufgabe, weil die Tabelle sonst schon
        Antworten enthält.
    .traitor = Ein Verräter muss sich nicht an den Algorithmus halten. Wähle einen loyalen General.
observing-flag = Beobachtung
observing-no-ring = Ohne Befehlshaber gibt es keine Ringansicht, denn sie hätte zu viele Pfeile. Wähle
    einen General aus, um seine Nachrichten zu sehen.
observing-no-stage = Dieser Lauf hat { $n ->
        [one] 1 General
       *[other] { $n } Generäle
    }. Die Tabelle der Berichte lässt sich aber nur für { $min } bis { $max } Generäle zeigen. Die
    Urteile und die Tabs „Verlauf“ und „Details“ kannst du trotzdem nutzen.
om-all-event-send = { CAPITALIZE($node) } meldete die Beobachtung { $value } an { $peer }.
    .relay = { generals-event-send.relay }
    .long = { generals-event-send.long }
om-all-event-decide =
    { $hasPlans ->
        [true] { CAPITALIZE($node) } schloss seinen Vektor ab und wählte den Plan { $value }.
       *[false] { CAPITALIZE($node) } schloss seinen Vektor ab.
    }
om-all-story-generals = Alle Generäle haben den Feind beobachtet. Einigen sich die loyalen darauf, wer
    was gesehen hat?
    .bound = Keine Eigenschaft ist verletzt, aber gegen { $traitors } Verräter garantiert der
        Algorithmus das hier nicht.
    .nobody = Alle Generäle waren Verräter oder sind ausgefallen.
om-all-story-assumption =
    .generals_for_depth = OM({ $m }) toleriert { $traitors } Verräter sicher, wenn es mindestens
        { $needed } Generäle gibt.
om-all-story-wrong =
    .agreement = Die loyalen Generäle haben verschiedene Vektoren.
    .validity = Ein Vektor gibt die Beobachtung eines loyalen Generals falsch wieder.
om-all-story-relay =
    { $round ->
        [2] Runde 2: Die Generäle geben die erhaltenen Beobachtungen weiter.
       *[other] Runde { $round }: Die Generäle geben die Berichte aus Runde { $previous } weiter.
    }
    .followed = { om-all-story-relay }
om-all-story-lie =
    { CAPITALIZE($node) } log: Er hatte { $held } beobachtet, meldete aber { $value } an
    { $peer }{ story-arrival }
story-observations = Runde 1: Die Generäle melden einander, was sie beobachtet haben.
story-vector = { CAPITALIZE($node) } kam auf den Vektor { $vector }.
    .plan =
        { $isTie ->
            [true] Kein Wert hat darin die Mehrheit, also ist der Ersatzwert sein Plan: { $value }.
           *[false] Die meisten Einträge lauten { $value }, also ist das sein Plan.
        }
    .agreed = Die loyalen Generäle haben alle den Vektor { $vector }.
    .different = Die loyalen Generäle kamen auf { $count } verschiedene Vektoren.
    .completed =
        { $count } von { $all } { $all ->
            [one] loyalem General
           *[other] loyalen Generälen
        } { $count ->
            [one] hat
           *[other] haben
        } am Ende einen Vektor.
    .common-plan = Ihr Plan ist { $value }.
reason-vector = Er hat { $value } beobachtet.
    .incomplete = Er hat seinen Vektor nicht abgeschlossen.
    .complete = Sein Vektor ist { $vector }.
    .rule =
        Der Eintrag für einen anderen General ist { $m ->
            [0] das, was dieser ihm gemeldet hat.
            [1] die Mehrheit aller Berichte über diesen General. Ohne Mehrheit gilt „{ $default }“.
           *[other] eine Mehrheit von Mehrheiten der Berichte über diesen General. Wo es keine
                Mehrheit gibt, gilt „{ $default }“.
        }
details-vectors = Vektoren der loyalen Generäle
property-vector-agreement = Je zwei loyale Generäle, die sich entscheiden, haben denselben Vektor.
property-vector-validity = Im Vektor eines loyalen Generals steht für jeden loyalen General, der nicht
    ausgefallen ist, dessen Beobachtung.
    .vacuous = In diesem Lauf hat sich kein loyaler General entschieden, oder alle loyalen Generäle
        sind ausgefallen.
property-vector-termination = Jeder loyale General schließt seinen Vektor ab, sofern er nicht dauerhaft
    ausfällt.

about-om-all = { core-algorithms.om-all }
    .summary = Niemand hat das Kommando. Jeder [general:General] beobachtet den Feind und sendet seine
        Beobachtung mit OM(m) an die anderen. Am Ende hat jeder einen Vektor mit einem Eintrag für
        jeden General. Das Problem, sich auf diesen Vektor zu einigen, heißt interaktive Konsistenz.
    .guarantee-1 = [agreement:Übereinstimmung]: Alle loyalen Generäle haben denselben Vektor und damit
        denselben Plan.
    .guarantee-2 = [validity:Gültigkeit]: Der Eintrag eines loyalen Generals ist seine Beobachtung.
        Auch die Einträge der Verräter zählen. Der Plan muss deshalb nicht dem entsprechen, was die
        meisten loyalen Generäle beobachtet haben.
    .guarantee-3 = [termination:Terminierung]: Jeder loyale General entscheidet sich nach
        m + 1 [round:Runden].
    .assumption-1 = Es gibt t [traitor:Verräter] und mindestens 2t + m + 1 Generäle, wobei t
        höchstens m ist.
    .assumption-2 = { about-om.assumption-2 }
    .step-order = Schritt 1. Jeder General sendet seine Beobachtung an alle anderen.
    .step-relay = Schritt 2. In jeder der nächsten m Runden gibt jeder General die gerade erhaltenen
        Nachrichten weiter, jeweils an alle, über die sie noch nicht gelaufen sind. Fehlt eine
        Nachricht, gibt er den Ersatzwert weiter. Das ist Rückzug, sofern das Szenario nicht
        „unbekannt“ festlegt.
    .step-fold = Schritt 3. Jeder General bildet Ebene für Ebene die [majority:Mehrheit] der
        Berichte über jeden anderen General. Hat kein Wert mehr als die Hälfte der Stimmen, gilt
        der Ersatzwert. Zusammen mit seiner eigenen Beobachtung ergibt das seinen Vektor. Der
        Mehrheitswert in diesem Vektor wird sein Plan. Mit dem Ersatzwert „unbekannt“ gibt es keinen
        Plan.
