## Many runs.

runs-question-generals = Wie viele Generäle halten wie viele Verräter aus?
    .depth = Wie viele Generäle vertragen mit { $name }({ $m }) wie viele Verräter?
runs-question-loss = Wie oft einigen sich die Generäle, wenn Boten verloren gehen?
runs-setting-generals = Generäle
runs-setting-traitors = Verräter
runs-setting-m = m, mit m Verrätern unter 3m + 1
runs-fact-heard_attack = Nachrichten „Angriff“
runs-fact-heard_retreat = Nachrichten „Rückzug“
runs-bound-n-3t-1 = mehr als drei Generäle je Verräter, der vertragen werden soll
runs-bound-n-2t-m-1 = mehr als 2t + m Generäle für t Verräter bei Tiefe m
runs-bound-rule-recursive = der Satz gilt nur für die Regel von OM(m)
runs-bound-m-traitors = höchstens m Verräter bei Tiefe m

## The controls above the stage.

control-generals = Generäle
control-traitors = Verräter
control-commander = Befehlshaber
    .attack = loyal, befiehlt Angriff
    .retreat = loyal, befiehlt Rückzug
    .traitor = ein Verräter
control-messages = Nachrichten
    .om = mündlich
    .sm = signiert
control-rule = Regel
    .flat = jede Nachricht zählt
    .exceeded =
        { $name }({ $m }) ist für { $m ->
            [0] Armeen ohne Verräter
            [one] höchstens einen Verräter
           *[other] höchstens { $m } Verräter
        } gedacht.
    .offer = { $name }({ $m }) mit { $n } Generälen verwenden
generals-control-swapped = Ein anderer General hat die Seite gewechselt, damit die Zahl der Verräter bleibt.
generals-check-others = Mit deiner Wahl der Verräter ging nichts schief, darum wählte die Suche selbst.
control-messengers = Boten

## The names of settings.

param-generals-n = Generäle
param-generals-t = Zahl der Verräter
param-generals-faulty = Ids der Verräter
param-generals-order =
    .attack = Angriff
    .retreat = Rückzug
    .random = zufällig
param-generals-rule = Entscheiden durch
    .recursive = OM
    .flat = jede Nachricht zählt
param-generals-tie =
    .retreat = Rückzug
    .first = der gehörte Befehl
param-om-strategy = Verräter sagen
    .retreat = immer Rückzug
    .attack = immer Angriff
    .flip = das Gegenteil
    .alternate = Ungeraden das Gegenteil
    .alternate_even = Geraden das Gegenteil
    .split = der Hälfte Angriff
    .equivocate = jedem irgendetwas
    .random = einen zufälligen Befehl
    .silent = nichts
    .honest = nur gewählte Lügen
param-generals-messengers =
    .own = einer je General
    .each = einer je Nachricht
    .lockstep = alle zugleich, in Runden

## These replace sentences of the same id without “generals-”.

generals-stage-label =
    .keys = Animation: Die Pfeiltasten wählen einen General aus, Escape verlässt sie
generals-stage-node =
    .holds = Befehl: { $value }
    .empty = hat keinen Befehl
generals-stage-byzantine = Verräter
generals-stage-lie = eine Lüge
generals-details-outcome =
    .cut = Sie kam zu spät: Die Zeit war abgelaufen.
generals-fault-edited =
    .corrupt = { CAPITALIZE($node) } wird zum Verräter
    .restore = { CAPITALIZE($node) } wird loyal
    .order = Der Befehlshaber befiehlt { $value }
stage-flip =
    .lie = Das Gegenteil sagen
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
        { CAPITALIZE($first) } entschied sich für { $one }, aber { $last } für { $other }.
    .not_order =
        Der Befehlshaber war loyal und wollte { $other }, aber { $first } entschied sich für
        { $one }.
    .undecided = { CAPITALIZE($first) } hat sich nicht entschieden.
generals-world =
    .agreement =
        { $verdict ->
            [held] Die loyalen Generäle tun dasselbe.
           *[other] Einer greift an, einer zieht ab.
        }
    .validity =
        { $verdict ->
            [held] Der Befehl wird befolgt.
           *[other] Der Befehl wird nicht befolgt.
        }
generals-event-send = { CAPITALIZE($node) } befahl { INFLECT($peer, "dem") }: { $value }.
    .relay = { CAPITALIZE($node) } sagte { INFLECT($peer, "dem") }: „{ CAPITALIZE($claim) }“.
    .long =
        { CAPITALIZE($node) } sagte { INFLECT($peer, "dem") }: { $value }. Der ganze Bericht:
        „{ CAPITALIZE($claim) }“.
    .named = { event-send.named }
generals-event-depart = Ein Bote ritt { INFLECT($node, "von") } { INFLECT($peer, "zu") } mit { $value }.
generals-event-arrive = { event-arrive }
    .long = { event-arrive } Der ganze Bericht: „{ CAPITALIZE($claim) }“.
    .relay = { CAPITALIZE($node) } hörte { INFLECT($peer, "von") }: „{ CAPITALIZE($claim) }“.
generals-event-decide = { CAPITALIZE($node) } entschied sich für { $value }.
    .commander = { CAPITALIZE($node) } wählte { $value }.
generals-event-withhold = { event-withhold }
    .commander = { CAPITALIZE($node) } hat nichts an { $peer } geschickt.
generals-event-cut = Eine Nachricht { INFLECT($node, "von") } an { INFLECT($peer, "den") } kam zu spät.
generals-event-corrupt = { CAPITALIZE($node) } wurde zum Verräter.
generals-event-restore =
    { CAPITALIZE($node) } wurde loyal, zählt für die Urteile aber weiter als Verräter.
generals-view-diagram = Ausführungsgraph

## Sentences that only generals have.

generals-details-role =
    .honest = Loyal
    .faulty = Verräter
details-general =
    .chain = Mit ihren Signaturen
    .forged = Gefälschte Signatur
    .queue = Warten auf seinen Boten
    .path = Ihr Pfad
counts-title = Alle Generäle
counts-column =
    .general = General
    .heard = Gehört: Angriff / Rückzug
    .flat = Wenn jede Nachricht zählt
    .recursive = Nach OM(m)
counts-total = Summe
counts-forecast = Eine Formel liefert dieses Ergebnis. Es wurde keine Nachricht gesendet.
    .lemma =
        Es wurde keine Nachricht gesendet. Nur { $paths } { $paths ->
            [one] Weg kann
           *[other] Wege können
        } ändern, was die loyalen Generäle entscheiden (Lemma 1). So kann die Seite das Ergebnis
        berechnen.
inbox-title = Posteingang
tree-vote = Stimme für { $node }: { $value }.
tree-hidden =
    { $count ->
        [one] Die letzte Runde wird gezählt, aber nicht gezeichnet.
       *[other] Die letzten { $count } Runden werden gezählt, aber nicht gezeichnet.
    }

node-general = General { $name }
node-commander = der Befehlshaber

graph-commander = B
    .legend = B: Befehlshaber
sm-graph-commander =
    .legend = 0: Befehlshaber
graph-title = Ausführungsgraph: Die Pfeiltasten wählen Nachrichten
graph-hint = Wähle einen Pfeil oder ein Feld, um seine Nachrichten zu sehen.
graph-round = Runde { $number }
    .says =
        { $number ->
            [1] der Befehl
            [2] „B sagte mir …“
            [3] „… sagt, B sagte ihm …“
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
    .same = für alle dieselbe Stimme
    .different = verschiedene Stimmen
    .subject = zählt diese Stimme für General
    .heard = alles Gehörte
    .votes = Stimmen
    .majority = je Zeile gilt die Mehrheit
    .own = vom Befehlshaber (sonst R)
    .decision = Entschluss
    .legend = Stimme: was der General der Zeile für den der Spalte zählt
graph-lost = kam nicht rechtzeitig an
    .rejected =
        { $count ->
            [1] { stage-rejected }
           *[other] { stage-rejected } oder { graph-lost }
        }
graph-some = nur { $count } von { $n } Generälen
graph-message =
    .rejected = { $path }: { $value }, { stage-rejected }
    .honest = { $path }: { $value }
    .false = { $path }: { $value }, { $remark }
    .lost = { $path }: { graph-lost }
exam-unfinished = Das ist noch keine faire Aufgabe, denn es fehlen Nachrichten. Bitte ans Ende des Laufs gehen.
exam-oral =
    Ergänze jede fehlende Entscheidung. { $rule ->
        [flat] Ein loyaler Leutnant folgt der Mehrheit aller Nachrichten, die ihn erreicht haben. { $tie ->
            [first] Bei Gleichstand gilt die Nachricht des Befehlshabers, und ohne sie Rückzug.
           *[retreat] Ein Gleichstand zählt als Rückzug.
        }
       *[recursive] Loyale Leutnants bilden Mehrheiten wie in OM({ $m }). Ein Gleichstand oder eine fehlende Nachricht zählt als Rückzug.
    }
exam-signed = Ergänze jede fehlende Entscheidung. Wie in SM({ $m }) befolgt ein loyaler Leutnant seinen einzigen gültigen
    Befehl, sonst zieht er sich zurück. Die Zahlen hinter einem Befehl sind seine Unterzeichner.
    Verräter können nur für Verräter unterschreiben.
worksheet-om = Diese Abfrage braucht alg=om mit m={ $m }, die rekursive Regel und höchstens { $most } Generäle.
    .general = General { $node } ist kein loyaler Leutnant. Erlaubt: { $allowed }.
worksheet-question =
    .decision = Was entscheidet { $node }?
    .branch = Welche Stimme ergibt der Ast von { $node }?
    .result = Und was entscheidet { $node }?
worksheet-facts =
    .decision = Die Nachrichten an { $node }, nach Absender. { $votes }.
    .branch = Die Berichte im Ast von { $node }, nach Absender. { $votes }.
    .result = Der Befehl und die Stimme jedes Asts. { $votes }.
worksheet-majority =
    { $kind ->
        [branch] Der Ast hat
       *[other] Mit dem Befehl des Befehlshabers sind es
    } { $a } × { $attack } und { $r } × { $retreat }{ $missing ->
        [0] {""}
       *[other] {" "}(davon { $missing } fehlend)
    }: { $isTie ->
        [true] Gleichstand zählt als
       *[false] Die Mehrheit ist
    } { $answer }.
tree-title = Der Baum der Nachrichten.
tree-branch = Ast
    .all = alle
tree-source = von { $node }
    .relayed = von { $node } über { $relay }
tree-legend =
    Ein Blatt ist eine Nachricht. Jeder andere Kreis ist die Mehrheit derer rechts von ihm.
    .flat = Jeder Kreis ist eine Nachricht, mit der Nummer ihres Absenders. Jede ist eine Stimme.
    .branch = Jeder Ast ist ein kleinerer Lauf. Seine Mehrheit ist eine Stimme.
    .majority =
        { $m ->
            [2] die Mehrheit seiner Berichte
           *[other] eine Mehrheit von Mehrheiten, Ebene für Ebene gebildet
        }

stage-city = die feindliche Stadt
stage-receipt =
    { $number ->
        [0] Befehl
       *[other] Quittung { $number }
    }
    .lost = { $name }: verloren
stage-action =
    .a = greift an
    .r = zieht ab
stage-traffic = { $count } Nachrichten, zu Pfeilen gebündelt
stage-mixed = beide Befehle
stage-queued = ungesendet
stage-returning = reitet zurück
stage-bricks = 1 Block = { $count } Stimmen

follow-switch = Wessen Nachrichten zu sehen sind
    .all = Alle
follow-each = Jeder Leutnant führt eine solche Tabelle.
    .short = Jeder Leutnant hat seine Tabelle.
follow-title = welchen Befehl jeder erhalten haben will
    .short = Befehl laut General
    .rows = berichtet von
    .claim = der Befehl, den { $node } angeblich erhalten hat
follow-order = der Befehl des Befehlshabers
    .short = der Befehl
follow-majority = Mehrheit jeder Spalte (R bei Gleichstand)
    .short = Mehrheit (bei Patt R)
follow-votes = eine Stimme je General
    .short = je eine Stimme
follow-flat = Jede Nachricht ist eine Stimme.
    .short = Jede Nachricht zählt.
follow-count = { $a } für Angriff, { $r } für Rückzug
    .short = { $a } × A, { $r } × R
follow-waiting = noch unentschieden
follow-cell =
    .unknown = noch nicht bekannt
    .majority = Mehrheit aller Kopien des Berichts
follow-lie = richtig wäre { $held }
    .flip = { CAPITALIZE($correction) }. Zum Ändern drücken.
follow-missing = fehlt, zählt als Rückzug
follow-first-hand = aus erster Hand
follow-load = Anzahl der Berichte
follow-blind = { CAPITALIZE($node) } weiß nicht, wer lügt.
follow-passing = reitet zu einem anderen General
follow-omitted =
    { $count ->
        [one] 1 weitere Nachricht an andere
       *[other] { $count } weitere Nachrichten an andere
    }

worlds-lie = Lüge
worlds-triangle =
    { $size ->
        [1] Ein Befehlshaber und zwei Generäle.
       *[other] Drei Gruppen zu je { $size } spielen einen Befehlshaber und zwei Generäle.
    } Ihre Posteingänge folgen.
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
inbox-votes = Stimmen: { $a } × { $attack }, { $r } × { $retreat }
inbox-so = also
    .a = Angriff
    .r = Rückzug
    .tie = Gleichstand,

event-claim = { $node } sagte { $value }
    .nested = { $node } sagte: { CAPITALIZE($claim) }

lesson-picture-generals = Posteingang

generals-reason-faulty =
    Er ist ein Verräter. Darum muss er sich nicht daran halten und kann anderen etwas anderes sagen.
reason-so = Also entscheidet er sich für { $value }.
reason-branches =
    { $count ->
        [one] Zweig
       *[other] die Zweige
    } { $names }
    .many = { $count } Zweige
reason-om =
    .commander = Er ist der Befehlshaber und wählt den Befehl selbst: { $value }.
    .traitor = Er ist der Befehlshaber. Ein Verräter hat keinen wahren Befehl: Er schickt, was er will.
    .order = Er hat den Befehl { $value } erhalten.
    .waits =
        Bisher { $count ->
            [one] hat ihn 1 Nachricht
           *[other] haben ihn { $count } Nachrichten
        } pünktlich erreicht.
    .silent =
        { CAPITALIZE($who) } { $count ->
            [one] war nicht zu hören. Das zählt
           *[other] waren nicht zu hören. Jeder zählt
        } als Rückzug.
    .branch =
        Ein Zweig ist das, was ein General den anderen gesagt hat. Seine Stimme ist
        { tree-legend.majority }.
    .flat = Er zählt jeden Bericht als eine Stimme.
    .votes = Das ergibt { $a } für { $attack } und { $r } für { $retreat }.
    .tie = Gleichstand bedeutet Rückzug.
    .tie-order = Bei Gleichstand folgt er dem Befehl, den er erhalten hat.
reason-receipt = Er folgt der letzten Nachricht, auf die er wartet: der aus Runde { $round }.
    .arrived = Diese Nachricht ist angekommen und sagt { $value }.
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
    { CAPITALIZE($node) } log: Er sollte { $held } weitergeben, sagte { INFLECT($peer, "dem") } aber
    { $value }{ story-arrival }
    .about =
        { CAPITALIZE($node) } belog { INFLECT($peer, "den") } über den Befehl von { INFLECT($subject, "dem") }: Er sagte
        { $value } statt { $held }.{ $outcome ->
            [delivered] {""}
            [late] {" "}Die Lüge kam zu spät an.
           *[other] {" "}Die Lüge kam nie an.
        }
generals-story-decided = Die loyalen Generäle haben sich entschieden: { $counts }.
om-story-decided = Die loyalen Leutnants haben sich entschieden: { $counts }.
story-computed = Eine Rechnung zeigt das Ende: { $a } × { $attack }, { $r } × { $retreat }.
om-story-generals =
    Der Befehlshaber hat einen Befehl: Entscheiden die loyalen Generäle gleich?
om-story-wrong =
    .agreement = Zwei loyale Generäle entschieden sich verschieden.
    .validity = Ein loyaler General entschied sich gegen den Befehl des loyalen Befehlshabers.
story-generals = Entscheiden die loyalen Generäle am Ende gleich?
    .status =
        { $count } von { $all } loyalen Leutnants { $count ->
            [one] hat
           *[other] haben
        } sich entschieden.
    .quiet = Diese Runde hat keine Nachrichten.
    .bound =
        Hier ging nichts schief, aber gegen { $traitors } Verräter braucht dieser Algorithmus mehr { $name ->
            [few_traitors] Runden
           *[other] Generäle
        }.
    .nobody = Kein Leutnant ist loyal und in Betrieb geblieben.
    .agreed =
        { $commander ->
            [obeyed] Die loyalen Generäle entscheiden sich für { $value }, wie der Befehlshaber wollte.
            [disobeyed] Die loyalen Leutnants entscheiden sich für { $value }.
                Die Übereinstimmung betrifft nur die Leutnants.
            [traitor] Die loyalen Generäle entscheiden sich für { $value }. Der Befehlshaber war ein
                Verräter.
            [turned] Die loyalen Generäle entscheiden sich für { $value }. Der Befehlshaber wurde im
                Lauf zum Verräter.
            [crashed] Die loyalen Generäle entscheiden sich für { $value }. Der Befehlshaber ist
                ausgefallen.
           *[none] Die loyalen Generäle entscheiden sich für { $value }.
        }
story-order = Der Befehlshaber schickte an { $nodes } den Befehl { $value }.
    .all = Der Befehlshaber befahl allen { $value }.
    .split = Der Befehlshaber gab verschiedene Befehle.
    .part = An { $nodes }: { $value }.
story-relay =
    { $round ->
        [2] Runde 2: Die Generäle geben ihre Befehle weiter.
        [3] Runde 3: Die Generäle geben die Berichte weiter.
       *[other] Runde { $round } beginnt.
    }
    .followed =
        { $round ->
            [2] Runde 2: Die Generäle sagen { INFLECT($node, "dem") } und einander, welchen Befehl sie erhalten haben.
           *[other] Runde { $round }: Die Generäle sagen { INFLECT($node, "dem") } und einander, was sie in Runde { $previous } gehört haben.
        }
    .overlap = Die Generäle geben alles so bald wie möglich weiter, also können sich die Runden überlappen.
story-vote =
    { CAPITALIZE($node) } zählte { $a } für { $attack } und { $r } für { $retreat }, { $isTie ->
        [true] einen Gleichstand, also
       *[false] also
    } wählte er { $value }.
    .missing =
        { $count ->
            [one] 1 fehlender Bericht zählt
           *[other] { $count } fehlende Berichte zählen
        } als Rückzug.
    .no-order = Es kam kein Befehl an, also zählt { $node } ihn als { $retreat }.

## Signed messages

stage-signature = Signatur
    .chain = A:0:1 ist signiert von 0, dann 1
stage-forgery = abgelehnte Fälschung
    .rejected = hat eine Fälschung abgelehnt
stage-set = V: angenommene Befehle
    .shapes = neben dem Zelt: angenommene Befehle
sm-event-send = { CAPITALIZE($node) } schickte { $chain } an { INFLECT($peer, "den") }.
sm-event-arrive = { CAPITALIZE($node) } erhielt { $chain }, mit gültigen Signaturen.
event-add_order = { CAPITALIZE($node) } nahm { $value } in seine Menge V auf.
generals-event-reject =
    { CAPITALIZE($node) } lehnte eine Nachricht { INFLECT($peer, "von") } ab, die vor ihrer Runde kam.
    .unexplained = { CAPITALIZE($node) } lehnte { $chain } ab.
    .forged =
        { CAPITALIZE($node) } lehnte { $chain } ab, denn die Signatur { INFLECT($signer, "von") } ist
        gefälscht.
reason-sm =
    { $count ->
        [0] Er hat keinen Befehl
       *[other] Er hat { $chains }
    } angenommen, also ist { $set }.
    .decided =
        { $count ->
            [0] Ohne Befehl entscheidet er sich für { $value }.
            [1] Er befolgt diesen einen Befehl und entscheidet sich für { $value }.
           *[other] Er kann nicht beide befolgen und entscheidet sich für { $value }.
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
        [2] Runde 2: Generäle mit einem neuen Befehl signieren ihn und geben ihn weiter.
       *[other] Runde { $round } beginnt.
    }
story-signed =
    .collusion =
        { CAPITALIZE($node) } nahm die Lüge { $chain } an, denn Verräter können füreinander signieren.
    .proof =
        { CAPITALIZE($node) } hat zwei signierte Befehle, was beweist, dass der Befehlshaber ein
        Verräter { $isTraitor ->
            [true] ist
           *[false] war
        }.
    .choice =
        { CAPITALIZE($node) } hatte { $count ->
            [0] keinen Befehl angenommen
            [1] genau einen Befehl angenommen
           *[other] zwei widersprüchliche Befehle
        }, also wählte er { $value }.
sm-story-assumption =
    .few_traitors =
        SM({ $m }) verträgt { $m ->
            [0] keinen Verräter
           *[other] höchstens { $m } Verräter
        }, aber dieser Lauf kommt auf { $traitors }.

## The names of settings and of their values

param-m = Tiefe m
param-order = Befehl

## How it works. A word in brackets links to the glossary.

about-om = { core-algorithms.om }
    .summary = Der [commander:Befehlshaber] gibt einen Befehl. Die anderen Generäle sagen einander,
        was sie gehört haben. Sind genug loyal, überstimmen sie die Lügen.
    .guarantee-1 = [agreement:Übereinstimmung]: Alle loyalen Generäle entscheiden gleich.
    .guarantee-2 = [validity:Gültigkeit]: Die loyalen Generäle gehorchen einem loyalen Befehlshaber.
    .guarantee-3 = [termination:Terminierung]: Jeder loyale General entscheidet sich. Das dauert m +
        1 [round:Runden].
    .assumption-1 = Es gibt höchstens m [traitor:Verräter] und mindestens 3m + 1 [general:Generäle].
        Bei nur t < m Verrätern reichen 2t + m + 1 Generäle.
    .assumption-2 = Jede Nachricht kommt an. Der Empfänger weiß, wer sie gesendet hat. Der Empfänger
        bemerkt eine [silence:fehlende Nachricht].
    .step-order = Schritt 1. Der Befehlshaber sendet seinen Befehl an jeden anderen General.
    .step-relay = Schritt 2. Jeder General gibt m Runden lang weiter, was er gehört hat, und zwar an
        alle, bei denen diese Nachricht noch nicht war. Wer nichts gehört hat, gibt „Rückzug“
        weiter.
    .step-fold = Schritt 3. Jeder General nimmt auf jeder Stufe die [majority:Mehrheit], von den
        längsten [path:Pfaden] zurück bis zum Befehl. Die letzte Mehrheit ist seine Entscheidung.
        Ein [tie:Gleichstand] bedeutet Rückzug. OM gibt jedem General eine Stimme, egal wie oft eine
        Nachricht weitergegeben wird.
    .step-count = Die andere Regel ist, [flat:jede Nachricht als Stimme zu zählen]. Mit ihr können
        zwei Verräter die loyalen Generäle entzweien, egal wie viele es sind.

about-sm = { core-algorithms.sm }
    .summary = Der [commander:Befehlshaber] signiert seinen Befehl, und jeder General, der ihn
        weitergibt, signiert ihn auch. Angriff:0:2 ist der Befehl zum Angriff, signiert vom
        Befehlshaber (0) und dann von General 2. Ein Verräter kann den Befehl eines loyalen
        Befehlshabers verschweigen, aber nicht ändern.
    .guarantee-1 = { about-om.guarantee-1 }
    .guarantee-2 = { about-om.guarantee-2 }
    .guarantee-3 = { about-om.guarantee-3 }
    .assumption-1 = Es gibt höchstens m [traitor:Verräter], unter beliebig vielen [general:Generälen].
    .assumption-2 = Niemand kann die Signatur eines loyalen Generals fälschen, und jeder kann sie
        prüfen. Verräter können füreinander signieren. Diese Seite merkt sich, wer was signiert hat;
        sie berechnet keine echten Signaturen.
    .assumption-3 = Jede Nachricht kommt in ihrer [round:Runde] an.
    .step-sign = Schritt 1. Der Befehlshaber signiert seinen Befehl und sendet ihn an jeden anderen
        General.
    .step-verify = Schritt 2. Ein General prüft die Signaturen: In Runde r braucht eine Nachricht r
        gültige. Er sammelt die Befehle gültiger Nachrichten in einer Menge V.
    .step-countersign = Ist ein Befehl neu und haben ihn außer dem Befehlshaber weniger als m
        Generäle signiert, so signiert der General ihn und sendet ihn an alle übrigen.
    .step-choose = Schritt 3. Nach Runde m + 1 befolgt jeder General den einzigen Befehl in V.
        Enthält V beide Befehle oder keinen, zieht er sich zurück.

question-three-m = 3m Generäle sind zu wenige. Warum sind sie sich manchmal trotzdem einig?
    .answer = Wenn m Verräter immer „Rückzug“ sagen, ziehen sich alle loyalen Leutnants zurück und
        sind sich also einig. Wenn der Befehl aber „Angriff“ ist, gehorchen sie nicht. Mit anderen
        Lügen können zwei oder mehr Verräter auch die Übereinstimmung verletzen.
    .see = 3m Generäle scheitern sehen

question-counting = Warum reicht es nicht, jede Nachricht als Stimme zu zählen?
    .answer = Eine Lüge wird immer wieder weitergegeben, und jede Kopie zählt als neue Stimme. OM
        gibt jedem General eine Stimme, egal wie oft eine Nachricht weitergegeben wird.
    .see = Diese Zählung scheitern sehen

question-finished = Woher wissen die Generäle, wann sie fertig sind?
    .answer = Sie zählen Runden. Nach m + 1 Runden ist jede Nachricht angekommen, oder sie kommt
        nie. Ein echtes System braucht dafür ein Zeitlimit. Im Gleichschritt hat jede Runde eine feste
        Länge. Sonst endet ein Lauf auf dieser Seite, wenn keine Nachricht mehr unterwegs ist.
    .see = Die letzte Nachricht ankommen sehen
