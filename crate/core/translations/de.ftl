### A sentence for each code of the core. Its variables are the fields that come with the code.
### The command reads the English file, too.

# What is wrong with a scenario. $allowed is one of core-allowed, in the accusative.
core-errors =
    .missing = { $key }: Hier fehlt ein Wert. Verwende { $allowed }.
    .unknown = { $key }: „{ $got }“ ist unbekannt. Verwende { $allowed }.
    .not_allowed = { $key }: „{ $got }“ ist nicht erlaubt. Verwende { $allowed }.
    .unreadable = { $key }: „{ $got }“ lässt sich nicht lesen. Verwende { $allowed }.
    .too_long = { $key }: Der Text ist zu lang ({ $got } Byte). Verwende { $allowed }.
    .program_too_long = { $key }: Das Programm ist zu lang ({ $got } Zeichen). Verwende { $allowed }.
    .too_many_keys = { $key }: Es gibt zu viele Schlüssel ({ $got }). Verwende { $allowed }.
    .older = { $key }: Dieses Szenario hat ein altes Format (v=1), das Bivouac nicht mehr öffnen kann.
        Bitte erstelle den Lauf neu.
    .newer = { $key }: „{ $got }“ erfordert eine neuere Version von Bivouac. Diese Version kann nur
        v=2 lesen.
    .damaged = { $key }: Dieser Link ist beschädigt. Bitte kopiere ihn noch einmal vollständig. Er
        muss { $allowed } enthalten.
    .too_many_messages = In diesem Lauf könnten bis zu { $got } Nachrichten gesendet werden, aber
        Bivouac simuliert { $allowed }.
    .probably_too_many_messages = In diesem Lauf würden voraussichtlich etwa { $got } Nachrichten
        gesendet, aber Bivouac startet nur Läufe mit schätzungsweise { $allowed }.
    .too_many_edges = Dieser Graph hätte etwa { $got } Kanten, eine Abstimmung erlaubt aber
        { $allowed }.
    .too_much_churn = { $key }: In einem so langen Lauf würden die Knoten öfter offline gehen, als
        Bivouac simulieren kann. Setze für einen Lauf mit { $key }={ $got } zusätzlich { $allowed }.
    .program_error = { $key ->
            [properties] Eigenschaften
           *[py] Programm
        }, { $allowed }.

# Warnings about a scenario that can run.
core-notices =
    .UNKNOWN = { $key }: Dieser Schlüssel ist unbekannt.
    .MISSPELT = { $key }: Dieser Schlüssel ist unbekannt. Meinst du { $nearest }?
    .DECIMAL_COMMA = { $key }: „{ $got }“ wird als Liste von zwei Zahlen gelesen. Wenn du eine
        Dezimalzahl meinst, schreibe { $meant }.{ $key ->
            [shares] {" "}Jeder Wert braucht eine eigene Zahl, etwa 0.7,0.3.
           *[power] {""}
        }
    .DECIMAL_POINT = { $key }: Der Punkt in „{ $got }“ wird als Dezimalpunkt gelesen. Wenn du
        { $meant } meinst, lass ihn weg.
    .SHARES_LIKE_COUNTS = shares: „{ $got }“ legt Wahrscheinlichkeiten fest, die Anzahlen schwanken
        also von Lauf zu Lauf. Für genau diese Anzahlen schreibe counts={ $got }.
    .E_CUT = Die Prüfsumme dieses Links stimmt nicht. Vermutlich wurde er abgeschnitten oder
        verändert.
    .REPAIRED = Bivouac hat in diesem Szenario störende Zeichen korrigiert. Mail- und Chatprogramme
        fügen sie manchmal in Links ein.
    .GROUPS = { $key }: Die ehrlichen Knoten bilden { $groups } voneinander getrennte Gruppen und
        einigen sich deshalb vielleicht nicht.{ $key ->
            [edges] {""}
           *[graph] {" "}Wähle einen anderen Graphen oder einen anderen graph_seed.
        }
    .UNUSED = { $key }: Diese Einstellung wirkt nur zusammen mit einer der folgenden: { $needs }.
    .OVERRIDDEN = { $key }: Diese Einstellung hat beim aktuellen Wert von { $by } keine Wirkung.
    .INEFFECTIVE = { $key }: Diese Einstellung hat hier keine Wirkung, weil { $reason ->
        [one_round] alle korrekten Knoten dieselben Stimmen zählen und sich in Runde 1 einigen.
        [one_vote] jeder Knoten nur eine Stimme zählt.
        [no_forgery] niemand eine Zahlung fälscht. Ein fehlerhafter Knoten mit strategy=tamper tut
            das nur, wenn er eine Zahlung an mehrere Knoten zugleich weitergibt, etwa bei
            gossip=push oder gossip=flood.
        [warm_up] die letzte Runde endet, bevor in diesem Netz Knoten offline gehen.
        [no_relay] kein Knoten eine Zahlung weitergibt.
       *[no_payment] es keine Zahlung gibt.
    }
    .MUCH_CHURN = churn: Dieser Lauf endet womöglich vorzeitig, weil die Knoten öfter offline gehen
        könnten, als Bivouac simulieren kann. Versuche es mit einer dieser Einstellungen:
        { $remedies }.
    .NO_PAYMENT = Es gibt keine Zahlung, die die Knoten verbreiten könnten. Prüfe die
        Einstellungen „client“ und „payments“.
    .ATTACK_OBSTACLE = { $obstacle ->
        [no_power] Der Angreifer hat keine Rechenleistung, deshalb kann sein Angriff nicht gelingen.
            Prüfe die Einstellungen „power“ und „leader“.
        [no_honest_power] Kein ehrlicher Miner hat Rechenleistung. Deshalb wird die Zahlung nie
            bestätigt, und der Angreifer kann das Geld nicht doppelt ausgeben. Prüfe die
            Einstellungen „power“, „t“ und „faulty“.
        [merchant] Der einzige Angreifer ist der Händler selbst, er kann also niemanden betrügen.
            Mache einen anderen Miner zum Angreifer.
       *[late_fork] Der Angriff beginnt erst nach der letzten Zahlung, und die geheime Kette zweigt
            vom neuesten Block ab, den der Angreifer dann hat. Eine Zahlung, die schon in seiner
            Kette steht, kann er auch mit noch so viel Rechenleistung nicht ersetzen. Verwende „t“
            oder „faulty“, damit er von Anfang an angreift.
    }

# Why a file cannot be read as text.
core-file =
    .empty = Die Datei ist leer.
    .too_large = Die Datei ist zu groß. Erlaubt sind höchstens { $max } Byte.
    .not_text = Die Datei ist keine reine Textdatei. Wenn sie aus einer Textverarbeitung oder
        Tabellenkalkulation stammt, speichere sie als Text oder CSV in UTF-8. Wenn sie komprimiert
        ist, entpacke sie.
    .encoding = Zeile { $line } ist kein gültiges UTF-8. Die Datei hat also wahrscheinlich eine
        ältere Kodierung wie Windows-1252. Speichere sie als UTF-8.

core-edge-list =
    .size = Das Netz hat { $n } Knoten und { $edges ->
        [one] eine ungerichtete Kante.
       *[other] { $edges } ungerichtete Kanten.
    }
    .named = Die Knoten wurden ab 0 nummeriert, und ihre Bezeichnungen dienen als Namen.
    .unnamed = Die Knoten wurden ab 0 nummeriert. Ihre Bezeichnungen ließen sich nicht als Namen
        verwenden.
    .shortened = { $shortened ->
            [one] Eine Bezeichnung wurde
           *[other] { $shortened } Bezeichnungen wurden
        } gekürzt.
    .parts = Das Netz besteht aus { $parts } unverbundenen Teilen.
    .loops = { $loops ->
            [one] Eine Schleife wurde
           *[other] { $loops } Schleifen wurden
        } entfernt.
    .repeats = { $repeats ->
            [one] Eine doppelte oder umgekehrte Kante wurde
           *[other] { $repeats } doppelte oder umgekehrte Kanten wurden
        } entfernt.
    .twins = Manche Bezeichnungen, etwa „{ $label }“ und „{ $twin }“, sind fast gleich, gelten aber
        als verschiedene Knoten.
    .title = Die Datei beginnt offenbar mit einem Titel („{ $title }“). Deshalb wurde alles über der
        Kopfzeile übersprungen.
    .header = Die Zeile „{ $header }“ wurde als Kopfzeile übersprungen.
    .first_columns = Die Kanten wurden aus den ersten beiden Spalten gelesen.
    .first_edge = Die erste Kante verbindet „{ $source }“ und „{ $target }“.
    .comments = { $comments ->
            [one] Eine Kommentarzeile wurde
           *[other] { $comments } Kommentarzeilen wurden
        } übersprungen.
    .columns = In { $columns ->
            [one] einer Zeile
           *[other] { $columns } Zeilen
        } wurden zusätzliche Spalten ignoriert.
    .zeros = { $zeros ->
            [one] Eine Zeile hat
           *[other] { $zeros } Zeilen haben
        } eine 0 in einer zusätzlichen Spalte. Solche Zeilen zählen trotzdem als Kanten. Lösche sie,
        wenn 0 „keine Kante“ bedeutet.
    .no_edges = Es gibt keine Kanten zwischen verschiedenen Knoten.
    .not_text = { core-file.encoding }
    .no_pair = Zeile { $line } („{ $got }“) lässt sich nicht als Kante lesen. Lösche sie oder
        schreibe sie in der Form a,b. Alle Zeilen müssen dasselbe Trennzeichen verwenden:
        Leerzeichen, Tabulator, Komma, Semikolon oder |.
    .missing_value = In Zeile { $line } („{ $got }“) scheint ein Knoten zu fehlen. Lösche die Zeile
        oder setze beide Bezeichnungen in doppelte Anführungszeichen, wenn sie wirklich für Knoten
        stehen.
    .uneven = Zeile { $line } („{ $got }“) hat andere Spalten als die übrigen Zeilen. Schreibe eine
        Kante pro Zeile, etwa a,b, oder ergänze eine Kopfzeile, die jede Spalte benennt. Enthält
        eine Bezeichnung das Trennzeichen, setze sie in doppelte Anführungszeichen.
    .open_quote = Zeile { $line } („{ $got }“) enthält ein Feld, das mit einem Anführungszeichen
        beginnt, aber nicht mit einem endet.
    .unclear_header = Zeile { $line } („{ $got }“) kann eine Kopfzeile oder eine Kante sein. Wenn
        sie eine Kopfzeile ist, lösche sie. Füge andernfalls eine erste Zeile mit den Spaltennamen
        „source“ und „target“ ein.
    .late_header = Zeile { $line } („{ $got }“) sieht wie eine Kopfzeile aus, steht aber nicht am
        Anfang. Wenn die Datei mit einem Titel beginnt, lösche ihn. Wenn die Zeile eine zweite
        Tabelle einleitet, lösche die Zeile. Wenn sie eine Kante ist, füge eine erste Zeile mit den
        Spaltennamen „source“ und „target“ ein.
    .unclear_columns = In Zeile { $line } („{ $got }“) ist unklar, welche Spalten die Knoten
        enthalten. Schreibe Zeilen wie a,b oder ergänze eine Kopfzeile, die alle Spalten benennt,
        darunter „source“ und „target“.
    .unclear_comment = Zeile { $line } („{ $got }“) kann ein Kommentar oder eine Kante sein. Wenn
        sie ein Kommentar ist, lösche sie. Setze andernfalls ihre erste Bezeichnung in doppelte
        Anführungszeichen.
    .unclear_separator = Zeile { $line } („{ $got }“) enthält mehrere mögliche Trennzeichen. Setze
        ihre Bezeichnungen in doppelte Anführungszeichen.
    .matrix = Zeile { $line } („{ $got }“) sieht aus wie der Anfang einer Matrix, aber die Datei
        muss eine Kante pro Zeile enthalten. Wenn die Zeilen Kanten sind, füge eine erste Zeile mit
        den Spaltennamen „source“ und „target“ ein.
    .bipartite = Zeile { $line } („{ $got }“) kennzeichnet den Graphen als bipartit. Dieselbe Zahl
        steht also je nach Spalte für verschiedene Knoten. Gib jedem Knoten eine eindeutige
        Bezeichnung und lösche diese Zeile.
    .node_table = Mit Zeile { $line } („{ $got }“) beginnt eine Knotentabelle. Bivouac braucht aber
        eine Kantentabelle mit den Spalten „source“ und „target“. Exportiere in Gephi stattdessen die
        Kantentabelle.
    .other_format = Zeile { $line } hat das Format { $format }, das nicht unterstützt wird. Verwende
        eine Datei mit einer Kante pro Zeile, wie sie write_edgelist in networkx erzeugt.
    .too_many_lines = Die Datei hat zu viele Zeilen. Erlaubt sind höchstens { $max }.
    .too_many_bytes = { core-file.too_large }
    .too_many_nodes = Es gibt zu viele Knoten. Erlaubt sind höchstens { $max }.
    .too_many_edges = { $edges } Kanten sind zu viele. Ein Szenario darf höchstens { $max } Byte
        groß sein.

# Why an intervention had no effect.
core-missed =
    .unreached = { $text } hatte keine Wirkung, weil der Lauf vorher zu Ende war.
    .no_message = { $text } hatte keine Wirkung, weil keine solche Nachricht gesendet wurde.
    .no_field = { $text } hatte keine Wirkung, weil das Feld in der Nachricht fehlt oder sich nicht
        ändern lässt.
    .not_injectable = { $text } hatte keine Wirkung, weil sich eine solche Nachricht bei diesem
        Algorithmus nicht einschleusen lässt.
    .no_timer = { $text } hatte keine Wirkung, weil auf dem Knoten zu diesem Zeitpunkt kein solcher
        Timer lief.
    .no_requests = { $text } hatte keine Wirkung, weil der Knoten keine Anfragen annimmt.
    .no_miner = { $text } hatte keine Wirkung, weil der Knoten kein Miner ist.
    .no_secret = { $text } hatte keine Wirkung, weil der Miner keine geheime Kette für eine
        Doppelausgabe oder für Selfish Mining hatte.
    .pool_crashed = { $text } hatte keine Wirkung, weil der Miner des Pools ausgefallen war.
    .running = { $text } hatte keine Wirkung, weil der Knoten nicht ausgefallen war.
    .no_value = { $text } hatte keine Wirkung, weil diese Nachricht keinen Wert enthält.
    .already = { $text } hatte keine Wirkung, weil der Knoten oder das Netz schon im gewünschten
        Zustand war.
    .crashed = { $text } hatte keine Wirkung, weil der Knoten schon ausgefallen war.

# What a value may be, and mistakes in programs.
core-allowed =
    .int = eine ganze Zahl von { $min } bis { $max }
    .int_up_to = eine ganze Zahl von { $min } bis { $max } (das Maximum ist { $formula })
    .signed_depth = eine ganze Zahl von 0 bis { $max }. Ohne Angabe richtet sich m nach der Zahl der
        Verräter
    .time = eine Zeit von { $min } bis { $max } in Schritten von 1us, mit der Einheit us, ms, s, min, h oder d
    .share = einen Anteil von 0 bis { $max } in Schritten von { $step }, etwa 0.05 oder 5%
    .count = eine ganze Zahl von 0 bis { $max }, einen Anteil wie 0.2 oder 20% (in Schritten von
        0.000001) oder „random“
    .torus = einen Torus nur, wenn die Knoten ein fast quadratisches Gitter mit mindestens drei
        Zeilen füllen (die nächsten Größen: { $nearest })
    .counts = eine Zahl von 0 bis { $total } oder { $count } Zahlen mit der Summe { $total }
    .page_nodes = auf dieser Seite höchstens { $max } Knoten. Die Kommandozeile und Python können eine Abstimmung unter mehr Knoten berechnen
    .huge_vote = diese Einstellung nur mit höchstens { $max } Knoten
    .huge_graph = höchstens { $max }. { $graph ->
            [complete] Verwende weniger Knoten, oder setze sample und mache keinen Knoten fehlerhaft,
                damit die Kanten nicht gespeichert werden müssen
           *[other] Verwende weniger Knoten oder weniger Nachbarn pro Knoten
        }
    .even_up_to = eine gerade Zahl von 0 bis { $max }
    .choice = einen dieser Werte: { $values }
    .one_of = einen dieser Werte: { $values }
    .nearest = einen dieser Werte: { $values }. Am ähnlichsten ist { $nearest }
    .ids = eine kommagetrennte Liste verschiedener IDs, etwa 5,6
    .ids_or_random = eine kommagetrennte Liste verschiedener IDs, etwa 5,6, oder „random“ zusammen
        mit t
    .ids_up_to = IDs von 0 bis { $max }
    .two_ids = zwei verschiedene IDs von 0 bis { $max }
    .not_all_ids = IDs von 0 bis { $max }, aber nicht alle
    .paths_up_to = einen Pfad aus höchstens { $hops } verschiedenen IDs von 0 bis { $max }, der
        { $origin ->
            [commander] mit 0 beginnt, mit
           *[any] mit
        } dem Absender endet und den Empfänger nicht enthält
    .schedule = eine kommagetrennte Liste von Einträgen, etwa crash-2-at-5ms,drop-0-to-1-msg-3
    .form = Einträge wie { $form }. Zeiten brauchen eine Einheit und müssen Vielfache von 1us sein,
        Nachrichten und Runden werden ab 1 gezählt, und in Klammern dürfen nur Python-Literale
        stehen
    .disks = ein Dictionary, das IDs von 0 bis { $max } auf Python-Literale abbildet
    .constants = eine kommagetrennte Liste von Paaren der Form NAME:Zahl, etwa TIMEOUT:200. Das
        Programm hat diese Konstanten: { $names }
    .no_constants = diesen Schlüssel nur, wenn das Programm auf oberster Ebene eine Konstante
        definiert, etwa TIMEOUT = 200
    .operation_function = Clients bei problem=custom nur, wenn neben den Eigenschaften eine Funktion
        operation(client, number) definiert ist
    .edges = eine kommagetrennte Liste von Kanten zwischen je zwei verschiedenen IDs, etwa 0-1,1-2
    .times = eine kommagetrennte Liste von Zeiten von 1us bis 1000s in Schritten von 1us, etwa
        2ms,90ms,90ms,2ms
    .square = eine quadratische Matrix der Laufzeiten zwischen höchstens { $max } Regionen, Zeile
        für Zeile (1, 4, 9, … Werte)
    .weights = eine kommagetrennte Liste von Zahlen von 0 bis 1000000 mit bis zu sechs
        Nachkommastellen, etwa 35,35,30 oder 0.7,0.3
    .values = eine kommagetrennte Liste von Buchstaben von a bis h, etwa a,b,a
    .literals = Buchstaben wie a,b,a, ganze Zahlen wie 3,7,5, eine Python-Liste mit Zahlen, Strings
        und Tupeln wie [(1, 'x'), (2, 'y')] oder „shuffled“. Möglich sind höchstens 250 verschiedene
        Werte mit je bis zu 200 Zeichen
    .count_or_literals = die Anzahl der Buchstaben (2 bis 8) oder die Werte selbst, etwa 3,7,5 oder
        eine Python-Liste
    .choice_or_value = einen dieser Werte: { $values } oder einen Namen, den du unter „values“
        angegeben hast
    .value_names = eine kommagetrennte Liste von 2 bis 8 verschiedenen Namen außer a, r und R, etwa
        x,y,z. Ein Name hat bis zu 3 Ziffern oder Groß- oder Kleinbuchstaben von A bis Z
    .observations = eine kommagetrennte Liste mit einem Wert für jeden General, etwa
        attack,retreat,attack,attack
    .one_observation_each = eine Liste von { $count } Werten, einen für jeden General. Zur Wahl
        stehen: { $values }
    .one_value_each = { $count } Werte, einen für jeden Knoten
    .values_up_to = Werte von a bis { $last }
    .numbers = eine kommagetrennte Liste ganzer Zahlen von 0 bis { $max }
    .one_each = { $count } Einträge von { $first } bis { $last }, einen für jeden Knoten
    .points = eine x- und eine y-Koordinate für jeden der { $count } Knoten, in einem Netz mit
        höchstens { $max } Knoten
    .shares = { $count } Zahlen, von denen mindestens eine nicht 0 ist
    .text = höchstens { $max } druckbare Zeichen
    .labels = eine kommagetrennte Liste von Namen mit je höchstens { $max } druckbaren Zeichen
    .checksum = 4 Hexadezimalziffern (0 bis 9 und a bis f)
    .digest = 8 bis 16 Hexadezimalziffern (0 bis 9 und a bis f)
    .pair = die Form Schlüssel=Wert, etwa n=4. Ein Schlüssel besteht aus Kleinbuchstaben, Ziffern
        und Unterstrichen
    .first = v=2 ganz am Anfang, vor allen anderen Einstellungen
    .once = jeden Eintrag nur einmal
    .either = entweder { $one } oder { $other }, aber nicht beides
    .only_with = diesen Schlüssel nur zusammen mit { $needs }
    .all_links = graph=complete, weil in diesem Algorithmus jeder Knoten an alle anderen sendet
    .utf8 = UTF-8-Text mit %25 für jedes Prozentzeichen
    .entries = höchstens { $max } Einträge
    .chart_axis = höchstens { $max } Werte, oder berechne eine größere Tabelle mit „bivouac sweep“
    .chart_points = hier höchstens { $max } Werte oder auf der anderen Achse weniger als { $others },
        denn ein Diagramm kann höchstens { $points } Punkte haben
    .unknown_keys = höchstens { $max } unbekannte Schlüssel
    .bytes = höchstens { $max } Byte
    .whole_link = die gesamten komprimierten Daten
    .unpacked_keys = die Schlüssel v und c außerhalb des komprimierten Teils des Links (z=…) und
        alle anderen Schlüssel in diesem Teil
    .messages = höchstens { $max } Nachrichten
    .messages_or = höchstens { $max } Nachrichten. Versuche es mit einer dieser Einstellungen:
        { $nearest }
    .model = ein Fehlermodell mit Angaben zu faults, timing und problem. Es kann in der ersten Zeile
        des Programms stehen, zum Beispiel „# bivouac: n=3 f=1 faults=crash timing=async
        problem=consensus“
    .synchronous = timing=sync, denn dieser Algorithmus muss wissen, wann eine Runde vorbei ist
        (etwa für end_round), und das setzt ein Zeitlimit für Nachrichten voraus
    .unchosen = ein Szenario ohne diesen Schlüssel, denn die Prüfung wählt die Fehler selbst
    .needs_model = Das Fehlermodell erlaubt { $feature } nur mit { $needs }
    .nothing = ein Szenario ohne diesen Schlüssel
    .properties = nur Funktionen, deren Namen mit invariant_ oder eventually_ beginnen, und
        Funktionen, die von diesen aufgerufen werden
    .toml = gültiges TOML ({ $problem })
    .toml_characters = gewöhnliche Leerzeichen und gerade Anführungszeichen. Diese Zeile enthält
        das Zeichen { $code }, das aus einer Textverarbeitung stammen könnte
    .toml_string = einen nicht leeren String in Anführungszeichen
    .cases = 1 bis { $max } Tabellen, jede unter der Überschrift [[case]]
    .axis = einen Bereich (n=4..16), einen Bereich mit Schrittweite (loss=0..0.5:0.1 oder
        delay=10ms..1s:10ms), eine Liste (n=4,7,10), Listen in Klammern (faulty=[0,1],[5,6])
        oder n-t=9-3,4-2 für Einstellungen, die gemeinsam variieren
    .stepped_range = einen aufsteigenden Bereich mit Schrittweite, etwa 0..0.3:0.1 oder 10ms..1s:10ms, und
        höchstens sechs Nachkommastellen. Nur bei ganzen Zahlen darf die Schrittweite fehlen
    .one_number_or_two = ein Leerzeichen nach jedem Komma, das Werte trennt. Falls „{ $got }“ eine
        einzige Zahl ist, schreibe sie ohne Komma: { $meant }
    .counts_or_shares = entweder Anzahlen von Knoten oder Anteile. 1 bedeutet einen Knoten, für alle
        Knoten schreibst du 1.0 oder 100%
    .notation = einen Punkt vor den Nachkommastellen und kein Tausendertrennzeichen: { $meant }
    .percentage = einen Anteil wie 0.05, oder schreibe { $number }%, wenn du Prozent meinst
    .program = ein Programm mit höchstens { $max } Zeichen, ohne Steuerzeichen
    .program_error = Zeile { $line }, Spalte { $column }: { $problem }
    .expected = SyntaxError: Hier muss „{ $wanted }“ stehen, nicht „{ $found }“
    .needs_name = SyntaxError: Hier muss ein Name stehen, nicht „{ $found }“
    .needs_value = SyntaxError: Hier muss ein Wert stehen, nicht „{ $found }“
    .unexpected = SyntaxError: „{ $found }“ ist an dieser Stelle nicht erlaubt
    .indentation = IndentationError: Diese Zeile muss in derselben Spalte beginnen wie die Zeilen
        darüber
    .no_block = IndentationError: Nach einer Zeile, die mit „:“ endet, muss die nächste Zeile
        eingerückt sein
    .tab = TabError: Die Einrückung mischt Tabulatoren und Leerzeichen. Verwende nur eines von
        beiden
    .lookalike = SyntaxError: Das Zeichen { $code } ist { $like ->
            [space] ein besonderes Leerzeichen. Ersetze es durch ein gewöhnliches
            [invisible] unsichtbar. Lösche es
            [quote] ein typografisches Anführungszeichen. Ersetze es durch ' oder "
           *[minus] ein Gedankenstrich. Ersetze ihn durch ein Minuszeichen (-)
        }
    .open_text = SyntaxError: Diesem String fehlt das schließende Anführungszeichen
    .unsupported =
        Anders als Python unterstützt Bivouac „{ $feature }“ hier nicht. { $feature ->
            [yield] Schreibe „y = yield x“ als eigene Anweisung davor
            [GeneratorExit] Ein Generator pausiert in dieser Anweisung und wird nicht mehr benutzt. Rufe vorher die Methode close auf
            [next] Ein anderer Generator wartet in „yield from“ auf diesen. Setze den anderen fort oder ersetze „yield from“ durch eine Schleife
            [sleep] Verwende stattdessen me.wake_in
            [async] Verwende stattdessen receive und me.wake_in, oder einen Generator
            [await] Verwende stattdessen receive und me.wake_in, oder einen Generator
            [metaclass] Verwende __init_subclass__ oder einen Dekorator, oder erbe von abc.ABC
            [register] Nenne stattdessen die Klasse, wie in @handle.register(Prepare)
            [globals] Verwende stattdessen ein Dictionary deiner Funktionen oder Variablen
            [locals] Verwende stattdessen ein Dictionary deiner Funktionen oder Variablen
            [eval] Verwende stattdessen ein Dictionary deiner Funktionen oder Variablen
            [exec] Verwende stattdessen ein Dictionary deiner Funktionen oder Variablen
            [dir] Verwende stattdessen vars oder hasattr
            [id] Verwende stattdessen „is“ oder einen Zähler. Die ID eines Knotens ist me.id
            [open] Verwende stattdessen me.disk
            [input] Verwende stattdessen me.input
            [exit] Verwende stattdessen return
            [breakpoint] Verwende stattdessen print
            [ascii] Verwende stattdessen repr
           *[other] Die Anleitung „Programs“ listet auf, was du verwenden kannst
        }
    .unknown_module = Das Modul „{ $name }“ ist in Bivouac nicht verfügbar. { $name ->
            [asyncio] Verwende stattdessen receive und me.wake_in
            [threading] Verwende stattdessen receive und me.wake_in
            [pickle] Sende und speichere Objekte, wie sie sind, oder verwende copy.deepcopy
           *[other] Diese Module kannst du importieren: { $known }
        }
    .unknown_export = „{ $module }.{ $name }“ ist in Bivouac nicht verfügbar. Das Modul { $module }
        enthält { $known }
    .exception = { $name }: { $message }
    .irrefutable_pattern = SyntaxError: Dieses Muster passt auf alles und muss deshalb am Ende
        stehen. Um mit einer Konstante zu vergleichen, schreibe ihren Wert oder einen Namen mit
        Punkt wie Kind.VOTE
    .not_assignable = SyntaxError: Diesem Ausdruck kann nichts zugewiesen werden. Schreibe ==, um
        Werte zu vergleichen
    .outside_loop = SyntaxError: „{ $word }“ ist nur in einer Schleife erlaubt
    .outside_function = SyntaxError: „{ $word }“ ist nur in einer Funktion erlaubt
    .too_deep = RecursionError: Code oder Daten sind zu tief verschachtelt, oder eine Funktion ruft
        sich zu oft selbst auf
    .unknown_name = NameError: Der Name „{ $name }“ ist nicht definiert
    .similar_name = NameError: Der Name „{ $name }“ ist nicht definiert. Vielleicht meinst du
        „{ $nearest }“
    .no_value = UnboundLocalError: „{ $name }“ wird verwendet, bevor ein Wert zugewiesen wurde
    .operation = TypeError: „{ $sign }“ lässt sich nicht auf { $left } und { $right } anwenden
    .type = TypeError: „{ $function }“ lässt sich nicht auf { $found } anwenden
    .not_callable = TypeError: { $found } kann man nicht wie eine Funktion aufrufen
    .no_attribute = AttributeError: { $of } hat kein Attribut „{ $name }“
    .not_a_key = TypeError: { $found } ist nicht hashbar und kann deshalb weder Schlüssel noch
        Element einer Menge sein
    .no_key = KeyError: Es gibt keinen Schlüssel { $key }
    .no_index = IndexError: Der Index { $index } liegt außerhalb des gültigen Bereichs (die Länge
        ist { $length })
    .not_found = ValueError: { $value } wurde nicht gefunden
    .missing_argument = TypeError: Beim Aufruf von „{ $function }“ fehlt ein Argument: { $name }
    .many_arguments = TypeError: „{ $function }“ akzeptiert höchstens { $max } Argumente
    .wrong_argument = TypeError: „{ $function }“ akzeptiert das Argument { $name } nicht
    .unpack = ValueError: { $values } Werte lassen sich nicht auf { $names } Variablen verteilen
    .division = ZeroDivisionError: Division durch null
    .not_a_number = ValueError: „{ $text }“ ist keine Zahl
    .empty = ValueError: „{ $function }“ hat kein Element gefunden, das es zurückgeben könnte
    .too_large = Diese Zahl oder dieser String ist zu groß
    .too_many_steps = Dieser Aufruf hat die Grenze von { $max } Schritten erreicht. Verwende
        weniger Knoten oder verringere den Rechenaufwand pro Aufruf
    .too_much_memory = Dieser Knoten belegt mehr als { $megabytes } MB Speicher
    .too_many_attributes = Ein Objekt darf höchstens { $max } Attribute haben. Verwende stattdessen
        ein Dictionary
    .identity = Mit „is“ lassen sich Zahlen und Strings nicht vergleichen. Verwende stattdessen ==
    .changed = RuntimeError: Die Datenstruktur wurde verändert, während eine Schleife sie durchlief
    .assertion = AssertionError: { $form ->
            [bare] Die Bedingung ist nicht erfüllt
           *[message] { $message }
        }
    .show_acts = show(me) darf nur Variablen lesen. Es kann me.{ $name } nicht aufrufen
    .show_result = show(me) muss ein Dictionary zurückgeben, gibt aber { $found } zurück
    .no_node_attribute = AttributeError: „me.{ $name }“ gibt es nicht. Weise zuerst einen Wert zu
        oder verwende eine dieser Methoden: { $known }
    .similar_attribute = AttributeError: { $of } hat kein Attribut „{ $name }“. Vielleicht meinst du
        „{ $nearest }“
    .read_only = „me.{ $name }“ lässt sich nicht ändern. Speichere eigene Daten unter einem anderen
        Namen oder arbeite mit einer Kopie
    .not_called = „{ $name }“ ist eine Funktion. Schreibe { $name }(…), um sie aufzurufen
    .unused_comparison = Dieser Vergleich bewirkt nichts. Schreibe = statt ==, um einen Wert
        zuzuweisen
    .handler_place = Dieser Name ist für einen Handler reserviert, den die Knoten aufrufen.
        Definiere ihn nur einmal und ohne Einrückung als „def { $wanted }:“
    .handler_parameters = Diese Funktion hat zu viele oder zu wenige Parameter. Schreibe „def
        { $wanted }:“
    .handler_yields = „{ $wanted }“ kann nicht mit yield pausieren. Beende die Funktion mit return.
        Setze die Arbeit in „receive“ fort oder, nach einem Aufruf von me.wake_in, in „wake“
    .similar_handler = „{ $name }“ wird nie aufgerufen. Vielleicht meinst du „{ $nearest }“
    .unknown_handler = „{ $name }“ wird nie aufgerufen. Rufe die Funktion auf, benenne sie um oder
        entferne sie. Automatisch rufen die Knoten nur diese Funktionen auf: { $known }
    .property_place = „{ $name }“ ist der Name einer Eigenschaft. Definiere sie nur einmal und ohne
        Einrückung als „def { $name }(nodes):“
    .property_parameters = Eine Eigenschaft hat genau einen Parameter. Schreibe „def
        { $name }(nodes):“
    .similar_property = „{ $name }“ ist kein gültiger Name für eine Eigenschaft und wird deshalb
        nicht geprüft. Vielleicht meinst du „{ $nearest }“
    .property_result = „{ $name }“ muss True oder False zurückgeben, gibt aber { $found } zurück
    .not_copyable = Eine Eigenschaft liest „me.{ $name }“, doch dieser Wert lässt sich nicht
        kopieren: Er ist zu groß oder enthält sich selbst, eine Funktion, einen Iterator oder eine
        Klasse, die nicht auf der obersten Ebene definiert ist
    .changed_by_handler = Eine Eigenschaft kann „{ $name }“ nicht lesen, weil jeder Knoten eine
        eigene Kopie davon hat. Speichere den Wert stattdessen in einem Feld von „me“
    .copy_identity = Eine Eigenschaft sieht nur Kopien und kann deshalb nicht erkennen, ob zwei
        Werte vom Typ { $found } dasselbe Objekt sind. Vergleiche ihre Felder oder verwende einen
        String, ein Enum oder eine Dataclass
    .not_storable = „me.{ $name }“ lässt sich nicht speichern: Der Wert ist zu groß oder enthält
        eine Funktion oder sich selbst
    .no_timer_handler = „wake_in“ setzt eine Funktion „wake(me, name)“ voraus, aber das Programm
        definiert keine
    .run_steps = Der Lauf braucht mehr als { $millions } Millionen Schritte. Vielleicht hören die
        Knoten nie auf, Nachrichten zu senden oder Timer zu stellen
    .run_memory = Der Lauf braucht mehr als { $megabytes } MB für Nachrichten, Variablen und
        Ausgaben. Vielleicht hören die Knoten nie auf zu senden, oder es sind zu viele Knoten
    .not_a_node = { $found } ist kein Nachbar dieses Knotens. Die IDs reichen von 0 bis { $max }.
        Schreibe me.send(to, value). An alle sendest du mit me.broadcast(value)
    .not_a_command = me.reply erwartet einen Befehl, den ein Client gesendet hat, hat aber
        { $found } erhalten. Übergib in einem Lauf mit Clients den Befehl genau so, wie request(me,
        command) ihn erhalten hat
    .apply_result = „apply“ muss den nächsten Zustand und ein Ergebnis zurückgeben, gibt aber
        { $found } zurück
    .measure_result = „{ $name }“ muss None oder eine ganze Zahl von 0 bis 2**53 - 1 zurückgeben,
        gibt aber { $found } zurück. Wähle eine passende Einheit und verwende round()
    .not_signed = Die Knoten { $signers } haben { $value } nicht signiert. Signaturen lassen sich
        weder fälschen noch ändern
    .value_type = Ein Knoten kann { $found } nicht als Wert annehmen, signieren oder als
        Entscheidung verwenden. Ein Wert darf höchstens { $max } Zeichen lang sein und weder
        Nachrichten noch Signaturen oder NaN enthalten. Verwende für lange Daten einen Hash
    .too_many_values = Die Knoten können in einem Lauf höchstens { $max } verschiedene Werte
        annehmen, signieren oder als Entscheidung verwenden. Speichere sonstige Daten nicht in
        me.value, sondern in einer anderen Variablen
    .decided = Dieser Knoten hat sich schon für „{ $before }“ entschieden und kann sich nicht für
        „{ $now }“ entscheiden
    .range = „{ $name }“ erwartet eine Zahl von { $min } bis { $max }
    .no_path = eine Nachricht ohne „via“, denn die Nachrichten dieses Algorithmus haben keinen Pfad
    .within_model = nur Fehler, die das Modell erlaubt. Eine Verbindung darf nur bei channels=lossy
        getrennt werden und muss später wiederhergestellt werden

core-traceback =
    .calls = Traceback (letzter Aufruf zuletzt): { $calls }.
    .call = Zeile { $line } in { $function }

# The built-in algorithms.
core-algorithms =
    .om = Mündliche Nachrichten (OM)
    .om-all = Jeder General beobachtet
    .sm = Signierte Nachrichten (SM)
    .majority = Mehrheit aller Knoten
    .neighbours = Mehrheit der Nachbarn
    .ben-or = Ben-Or-Algorithmus
    .program = Dein eigener Algorithmus
    .gossip = Gossip
    .lottery = Blockchain

# What each key means. An algorithm can have its own sentence for a key, such as om-n.
core-help =
    .v = Die Version des Szenarioformats. Diese Einstellung muss am Anfang stehen.
    .c = Eine Prüfsumme der anderen Einstellungen. An ihr lässt sich erkennen, ob ein Link
        abgeschnitten wurde.
    .alg = Der Algorithmus, der ausgeführt wird.
    .n = Die Anzahl der Knoten, einschließlich der fehlerhaften.
    .faulty = Die IDs der fehlerhaften Knoten. Mit „random“ werden sie zufällig ausgewählt; ihre
        Anzahl legt „t“ fest.
    .t = Wie viele Knoten fehlerhaft sind: eine Zahl, ein Anteil wie 0.25 oder „random“.
        Standardmäßig sind es die Knoten mit den höchsten IDs.
    .values = Die Anzahl der Werte, die zur Wahl stehen. Sie heißen „a“, „b“, „c“ und so weiter.
    .inputs = Der Anfangswert jedes Knotens, nach IDs geordnet. Standardmäßig sind die Anfangswerte
        zufällig.
    .shares = Die relative Wahrscheinlichkeit jedes Anfangswerts, beginnend mit „a“. Bei „70,30“
        beginnt ein Knoten zum Beispiel in 70 % der Fälle mit „a“ und in 30 % mit „b“. Standardmäßig
        sind alle Werte gleich wahrscheinlich.
    .counts = Wie viele Knoten genau mit jedem Wert beginnen, etwa „280,270“. Die Werte werden den
        Knoten zufällig zugeordnet. Gibst du nur eine Zahl an, beginnen so viele Knoten mit „a“, und
        die anderen Werte verteilen sich gleichmäßig auf die übrigen Knoten.
    .f = Wie viele fehlerhafte Knoten der Algorithmus tolerieren soll. Jeder Knoten wartet nur auf
        Nachrichten von n - f der n Knoten, weil die übrigen vielleicht nie antworten.
    .rule = Wie viele Stimmen ein Wert braucht, um zu gewinnen: mehr als die Hälfte, mehr als jeder
        andere Wert oder zwei Drittel.
    .tie = Welcher Wert bei Gleichstand gewinnt: der Wert des Nachbarn mit der kleinsten ID
        („first“), der eigene („own“), ein zufälliger („random“) oder der alphabetisch erste
        („lowest“).
    .stop = Wann die Abstimmung endet. Mit „agreed“ endet sie, wenn ein Beobachter von außen sieht,
        dass sich alle Knoten einig sind. Mit „decided“ entscheidet jeder Knoten selbst, wann er
        aufhört.
    .stable = Mit „stop=decided“ hört ein Knoten auf, sobald sich sein Wert so viele Runden lang
        nicht geändert hat. Mit „stop=agreed“ geht der Lauf noch so viele Runden weiter, nachdem
        sich alle korrekten Knoten geeinigt haben.
    .rounds = Die maximale Anzahl der Runden. Danach endet der Lauf, auch wenn sich die Knoten nicht
        entschieden haben. Für ein Python-Programm gilt diese Grenze nur, wenn es end_round
        definiert oder stop=agreed verwendet.
    .strategy = Was fehlerhafte Knoten den anderen sagen.
    .graph = Die Topologie des Netzes. Sie legt fest, welche Knoten verbunden sind.
    .p = Die Wahrscheinlichkeit, dass zwei beliebige Knoten verbunden sind. In einem
        Small-World-Netz ist es die Wahrscheinlichkeit, dass eine Kante umgelegt wird.
    .degree = Wie viele Nachbarn jeder Knoten hat. In einem skalenfreien Netz oder einem
        Small-World-Netz muss die Zahl gerade sein. Die Knoten haben dann im Mittel etwa so viele
        Nachbarn.
    .edges = Die Knotenpaare, die miteinander verbunden sind, etwa „0-1,1-2“. Diese Angabe ersetzt
        „graph“.
    .graph_seed = Der Seed, mit dem ein zufälliger Graph erzeugt wird.
    .messengers = Ob jeder General für jede Nachricht einen neuen Boten losschickt oder nur einen
        einzigen hat, der vor der nächsten Nachricht zurückkehren muss. Mit „lockstep“ brechen alle
        Boten einer Runde zugleich auf, und alle Runden sind gleich lang.
    .delay = Wie lange eine Nachricht unterwegs ist.
    .jitter = Die zufällige Schwankung der Nachrichtenlaufzeit: 0.2 bedeutet ±20 %.
    .loss = Die Wahrscheinlichkeit, dass eine Nachricht verloren geht, etwa 0.05 oder 5%.
    .gossip = Wie Knoten Informationen verbreiten. Mit „push“ leiten sie jede empfangene Kopie
        weiter. Mit „pull“ und „ranged“ vergleichen zwei Knoten ihre Listen und senden einander, was
        fehlt. „push_pull“ kombiniert push und pull. Mit „flood“ informiert jeder Knoten alle seine
        Nachbarn, mit „direct“ nur der ursprüngliche Absender. Mit „uniform_push“, „uniform_pull“
        und „uniform_push_pull“ kontaktiert jeder Knoten pro Runde einen zufälligen Knoten, um
        Informationen zu senden, abzufragen oder beides zu tun.
    .fanout = Wie viele andere Knoten ein Knoten auf einmal kontaktiert, um ihnen eine Zahlung
        weiterzuleiten oder sie danach zu fragen.
    .ttl = Wie oft eine Zahlung von Knoten zu Knoten weitergegeben werden darf. Das erste Senden
        zählt nicht mit.
    .interval = Wie oft ein Knoten andere nach Daten fragt, die ihm fehlen. Bei den
        uniform-Varianten von Gossip ist das die Dauer einer Runde.
    .client = Ob ein Client Zahlungen sendet und ob er ehrlich ist. Mit „conflicting“ verschickt er
        von jeder Zahlung zwei Versionen. Seine ID ist n, also die erste Zahl nach den IDs der
        Knoten.
    .payments = Die maximale Anzahl der Zahlungen. Der Client sendet alle 200 ms eine.
    .network = Das Netzmodell. Bei „ideal“ ist die Laufzeit überall gleich. „p2psimpy“ verwendet
        Laufzeiten, die zwischen Ohio, Irland und Tokio gemessen wurden; in diesem Modell tauschen
        Gossip- und Blockchain-Knoten außerdem Begrüßungen und Pings aus und brauchen Zeit, um
        Zahlungen zu prüfen.
    .latency = Die Laufzeiten zwischen den Regionen als Matrix, Zeile für Zeile. Ein Beispiel für
        zwei Regionen ist „5ms,80ms,80ms,5ms“.
    .regions = Die Region jedes Knotens, nach IDs geordnet, etwa „0,0,1“. Standardmäßig werden die
        Regionen zufällig zugewiesen.
    .churn = Der Anteil der Zeit, den ein Knoten offline ist. Die Knoten gehen zu zufälligen
        Zeitpunkten offline, etwa einmal in zehn Nachrichtenlaufzeiten oder mit network=p2psimpy
        einmal pro Sekunde.
    .seed = Der Seed für alle Zufallsentscheidungen. Derselbe Seed ergibt immer denselben Lauf.
    .disk = Der anfängliche Inhalt von „me.disk“ als Python-Dictionary mit den IDs der Knoten als
        Schlüsseln. Die genannten Knoten rufen beim Start „recover“ auf, wie bei einem Neustart nach
        einem Absturz.
    .schedule = Der Fehlerplan. Mit „crash-2-at-5ms“ fällt zum Beispiel Knoten 2 nach 5 ms aus, und
        mit „drop-0-to-1-msg-3“ geht die dritte Nachricht von Knoten 0 an Knoten 1 verloren.
    .at = Welcher Zeitpunkt des Laufs zuerst angezeigt wird. In einem Link kannst du auch ein
        Ereignis nennen, etwa „at=last-decision“.
    .title = Der Titel dieses Szenarios.
    .names = Die Namen der Knoten und Clients, nach IDs geordnet.
    .positions = Wo die Knoten gezeichnet werden: nacheinander die x- und y-Koordinate jedes
        Knotens, gemessen von links oben. Das Netz darf höchstens 60 Knoten haben.
    .d = Der erwartete Digest (Fingerabdruck) des Laufs.
    .py = Das Python-Programm, das jeder Knoten ausführt.
    .faults = Welche Fehler bei einer Prüfung erlaubt sind: Abstürze, Abstürze mit möglichem
        Neustart oder byzantinisches Verhalten.
    .t_max = Die maximale Anzahl fehlerhafter Knoten bei einer Prüfung. Standardmäßig gilt der Wert
        von „t“ oder, wenn „t“ nicht gesetzt ist, der von „f“.
    .trusted = Die Knoten, die bei einer Prüfung nie fehlerhaft sind.
    .timing = Das Zeitmodell für eine Prüfung: Entweder kommt jede Nachricht rechtzeitig an
        („sync“), oder Nachrichten dürfen sich beliebig verspäten, bis das Netz stabil ist
        („async“).
    .channels = Das Kanalmodell für eine Prüfung. Mit „lossy“ dürfen Nachrichten verloren gehen oder
        doppelt ankommen, bis das Netz stabil ist. Mit „fifo“ kommen sie zuverlässig und in der
        richtigen Reihenfolge an, auch in gewöhnlichen Läufen.
    .signatures = Ob das Programm „me.sign“ verwenden und Nachrichten in andere Nachrichten
        einbetten darf. Standardmäßig ist das in einem Lauf erlaubt, bei einer Prüfung aber nicht.
    .problem = Welches Problem das Programm lösen muss. Davon hängt ab, welche Eigenschaften geprüft
        werden. Standardmäßig gilt das Problem aus der ersten Zeile des Programms, andernfalls
        „consensus“.
    .requests = Ob ein Client Befehle sendet und sie so lange wiederholt, bis sie festgeschrieben
        sind.
    .clients = Wie viele Clients Befehle senden. Standardmäßig sind es 3 bei einem
        Key-Value-Speicher und 0 bei „problem=custom“.
    .commands = Wie viele Befehle jeder Client nacheinander sendet.
    .operations = Die Operationen, die die Clients eines Key-Value-Speichers verwenden. Zur Wahl
        stehen „get“, „put“ und „append“.
    .retry = Ob ein Client einen unbeantworteten Befehl erneut an einen anderen Knoten sendet.
        Andernfalls bleibt der Befehl offen, und der Client macht weiter.
    .constants = Neue Werte für die Konstanten des Programms, etwa „TIMEOUT:200“. Eine Konstante ist
        eine Zeile der Form „NAME = Zahl“ auf oberster Ebene.
    .deadline = Die Frist, bis zu der Lebendigkeitseigenschaften wie die Terminierung erfüllt sein
        müssen. Ist das Netz anfangs unzuverlässig, verlängert sich die Frist um die vierfache Dauer
        dieser Phase. Bei einer Prüfung ergibt sie sich aus der gemessenen Laufzeit des Programms.
    .steps_max = Wie viele Schritte der Python-Interpreter in einem Lauf für alle Knoten zusammen
        ausführen darf, in Millionen. Der Standardwert ist 50.
    .properties = Python-Funktionen mit Namen der Form „invariant_NAME“ oder „eventually_NAME“. Sie
        ersetzen die Eigenschaften des Programms. Die erste Zeile des Programms wird dann ignoriert.
    .assignment = Die Aufgabe, die neben dem Programm angezeigt wird. Sie hat keinen Einfluss auf
        den Lauf.
    .until = Das Zeitlimit des Laufs. Ist eine Lebendigkeitseigenschaft wie die Terminierung bis
        dahin nicht erfüllt, bleibt ihr Ergebnis offen.

program-help =
    .values = Die möglichen Werte. Gib eine Liste wie „0,1“ oder „['ja', 'nein']“ an. Wenn du
        stattdessen eine Zahl angibst, werden entsprechend viele Buchstaben verwendet. Aus diesen
        Werten stammen zufällige Eingaben, Münzwürfe und die Lügen byzantinischer Knoten.
    .stop = Wann der Lauf endet: wenn sich alle ehrlichen Knoten entschieden haben, wenn nichts mehr
        zu tun ist oder wenn nach einer Runde alle ehrlichen Knoten denselben Wert in „me.value“
        haben.
    .messengers = Ob Boten die Nachrichten überbringen. Zu entfernten Knoten brauchen sie länger.
        Hat ein Knoten nur einen Boten, kann er erst nach dessen Rückkehr wieder senden.
    .f = Wie viele fehlerhafte Knoten das Programm tolerieren soll. Es kann die Zahl als „me.f“
        lesen.

core-units =
    .generals = Generäle
    .faulty = fehlerhafte
    .per_mille = Promille
    .rounds = Runden
    .values = Werte
    .value = Buchstabe
    .neighbours = Nachbarn
    .milliseconds = Millisekunden
    .messages = Nachrichten
    .hops = Hops
    .payments = Zahlungen
    .coins = Münzen
    .blocks = Blöcke
    .nodes = Knoten
    .bytes = Byte
    .thousandths = Tausendstel
    .heights = Höhen
    .entries = Einträge

core-measures =
    .heard_attack = Die Gesamtzahl der Nachrichten mit „Angriff“, die die Generäle erhalten haben.
    .heard_retreat = Die Gesamtzahl der Nachrichten mit „Rückzug“, die die Generäle erhalten haben.
    .winner = Der häufigste Wert unter den korrekten Knoten am Ende des Laufs. Bei Gleichstand gibt
        es keinen Gewinner. Dasselbe gilt, wenn eine Abstimmung mit der Einstellung „sample“ noch
        nicht beendet ist.
    .winner_pm = Der Anteil der korrekten Knoten, die am Ende des Laufs den häufigsten Wert haben.
    .lost_rounds = Die Anzahl der Runden, in denen keine Einigkeit mehr bestand, weil
        mindestens ein korrekter Knoten den zuerst vereinbarten Wert nicht mehr hatte.
    .stuck_period = Die Länge des Zyklus (in Runden), falls sich die Werte der Knoten ohne Einigung
        ständig wiederholen. Die Länge 1 bedeutet, dass sich die Werte nicht mehr ändern.
    .stuck_since = Die Runde, in der die Werte der Knoten in einen Zyklus gerieten. Sie ist 0, wenn
        der Zyklus mit den Anfangswerten begann.
    .wrong_stops = Die Anzahl der korrekten Knoten, die mit dem falschen Wert aufgehört haben. Als
        richtig gilt der Wert, den die meisten korrekten Knoten am Ende des Laufs hatten.
    .tosses = Die Anzahl der Münzwürfe korrekter Knoten.
    .received = Die Anzahl der Nachrichten, die korrekte Knoten empfangen haben.
    .bytes = Die Gesamtgröße der Nachrichten, die korrekte Knoten empfangen haben, in Byte.
    .payments = Die Anzahl der Zahlungen, die Clients gesendet haben.
    .overdraft = Der größte Betrag, um den ein Client sein Guthaben überzogen hat.
    .true_pm = Der Anteil der korrekten Knoten mit der wahren Version einer Zahlung, gemittelt über
        alle Zahlungen. Wahr ist die Version, die der Client von seinem Guthaben abgezogen hat.
    .false_pm = Der Anteil der korrekten Knoten mit einer falschen Version einer Zahlung, gemittelt
        über alle Zahlungen. Falsch ist jede Version, die der Client nicht von seinem Guthaben
        abgezogen hat.
    .none_pm = Der Anteil der korrekten Knoten, denen eine Zahlung fehlt, gemittelt über
        alle Zahlungen.
    .coverage_pm = Der durchschnittliche Anteil der korrekten Knoten, die eine Zahlung erhalten
        haben. Zahlungen aus den letzten zwei Sekunden des Laufs zählen nicht.
    .full_pm = Der Anteil der Zahlungen, die jeden korrekten Knoten erreicht haben. Zahlungen aus
        den letzten zwei Sekunden des Laufs zählen nicht.
    .unanimous_pm = Der Anteil der Zahlungen, von denen es unter den korrekten Knoten keine
        widersprüchlichen Versionen gibt. Zahlungen aus den letzten zwei Sekunden des Laufs zählen
        nicht.
    .holders_true_pm = Der Anteil der Zahlungskopien in der Version, die der Client von seinem
        Guthaben abgezogen hat. Gezählt werden nur Kopien bei korrekten Knoten. Zahlungen aus den
        letzten zwei Sekunden des Laufs zählen nicht.
    .tampered_pm = Der Anteil der Zahlungskopien, die gefälscht sind. Gezählt werden nur Kopien bei
        korrekten Knoten.
    .seen_pm = Wie oft ein Knoten jede Zahlung im Durchschnitt empfängt.
    .duration_ms = Der Zeitpunkt des letzten Ereignisses im Lauf, auf ganze Millisekunden gerundet.
        Bei „om“, „majority“ und „neighbours“ gibt ein Sweep diesen Messwert nur aus, wenn du ihn
        mit „--measures“ anforderst.
    .delay_ms = Die durchschnittliche Zeit, bis eine Zahlung einen Knoten erreicht.
    .delay_p95_ms = Das 95. Perzentil der Zeit, bis eine Zahlung einen Knoten erreicht.
    .contested = Die Anzahl der Zahlungen, die bei den korrekten Knoten in widersprüchlichen
        Versionen angekommen sind. Für jeden Knoten zählt nur die Version, die er zuerst erhalten
        hat.
    .blocks = Die Anzahl der geschürften Blöcke.
    .height = Die Anzahl der Blöcke in der längsten Kette.
    .forks = Die Anzahl der Forks. Jede Höhe, auf der Blöcke miteinander konkurrieren, zählt einmal.
        Ein Fork ganz an der Spitze der Kette zählt nicht.
    .stale = Die Anzahl der verwaisten Blöcke, also der Blöcke außerhalb der längsten Kette. Es
        zählen nur Blöcke, die niedriger liegen als die Spitze dieser Kette.
    .stale_pm = Der Anteil der verwaisten Blöcke an allen Blöcken, in Promille. Es zählen nur
        Blöcke, die niedriger liegen als die Spitze der längsten Kette.
    .heads = Die Anzahl verschiedener Kettenspitzen unter den korrekten Knoten.
    .faulty_blocks = Die Anzahl der Blöcke in der längsten Kette, die von fehlerhaften Knoten
        stammen. Liegt ein eigennütziger Miner am Ende vorn, zählt seine Kette nur bis zur Höhe der
        öffentlichen Kette.
    .faulty_pm = Der Anteil der fehlerhaften Knoten an den Blöcken der längsten Kette, in Promille.
        Das ist der Ertrag eines eigennützigen Miners.
    .shipped = Die Anzahl der Zahlungen, für die der Händler die Ware geliefert hat.
    .shipped_lost = Die Anzahl der Zahlungen, die am Ende in der Kette des Händlers fehlen, obwohl
        er die Ware geliefert hat.
    .settled = Die Anzahl der Zahlungen, über die sich am Ende des Laufs alle korrekten Knoten einig
        sind.
    .missed_entries = Die Anzahl der Einträge im Fehlerplan, die keine Wirkung hatten.
    .last_heard_ms = Die längste Zeit, die eine Zahlung gebraucht hat, um alle korrekten Knoten zu
        erreichen. Zahlungen, die nie alle erreicht haben, zählen nicht.
    .settled_blocks = Die längste Zeit, die die korrekten Miner gebraucht haben, um sich auf eine
        Version einer Zahlung festzulegen, gemessen in geschürften Blöcken. Es zählen nur Zahlungen,
        die alle korrekten Miner bestätigt haben.

# Only the command says these.
core-sweep =
    .at_limit = Die Spalte „at_limit“ zeigt, wie viele Läufe durch welche Grenze abgebrochen wurden.
    .shares = Die Prozentwerte beziehen sich nur auf Läufe, in denen die Eigenschaft anwendbar ist.
        In Klammern steht das 95-%-Konfidenzintervall.
    .spreads = Messwerte werden als Mittelwert angegeben, mit dem 90. Perzentil in Klammern.
    .more = Mit „--measures“ wählst du andere Spalten, mit „--format csv“ werden alle ausgegeben.
    .judged = von { $count }
    .unknown_quantity = Ein Diagramm dieser Läufe kann „{ $got }“ nicht zeigen. Verwende einen
        Messwert wie „rounds“ oder ein Ergebnis wie „all=held“.
    .unknown_measure = --measures: „{ $got }“ ist kein bekannter Messwert. Verwende „rounds“,
        „messages“, einen Messwert aus „bivouac describe“ oder eines dieser Ergebnisse: { $shares }.
    .measures_of_runs = Mit „--each run“ lassen sich keine Spalten auswählen. Für „--measures“ ist
        nur der Wert „duration_ms“ erlaubt.
    .table_of_runs = „--format table“ kann keine einzelnen Läufe anzeigen. Verwende mit „--each run“
        entweder „--format csv“ oder „--format json“.
    .shard_of_cells = „--shard“ schreibt immer eine Zeile pro Lauf und lässt sich deshalb nicht mit
        „--each cell“ kombinieren.

core-check =
    .runs = { $runs ->
            [1] 1 Lauf
           *[other] { $runs } Läufen
        }
    .not_found = { $judged ->
            [0] Kein Lauf konnte beurteilt werden ({ $runs } versucht).
           *[other] In { core-check.runs } wurde keine Verletzung gefunden.
        } Das ist kein Beweis für die Korrektheit.
    .nothing = Es gab nichts zu prüfen, weil keine Eigenschaft definiert ist. Definiere bei
        problem=custom eine Funktion invariant_NAME oder eventually_NAME.
    .violated = Nach { core-check.runs } wurde eine Verletzung von „{ $property }“ gefunden.
    .property_error = Die Eigenschaft „{ $property }“ hat nach { core-check.runs } einen Fehler
        ausgelöst.
    .model = In diesem Modell { $t ->
            [0] darf keiner der { $n } Knoten
            [1] darf höchstens einer der { $n } Knoten
           *[other] dürfen bis zu { $t } von { $n } Knoten
        } { $faults ->
            [crash] abstürzen
            [restart] abstürzen und neu starten
           *[byzantine] byzantinisch sein
        }, das Netz ist { $timing ->
            [sync] synchron
           *[async] asynchron
        }, und die Kanäle sind { $channels ->
            [fifo] zuverlässig und geordnet
            [lossy] verlustbehaftet
           *[reliable] zuverlässig
        }.
    .stopped = Die Suche wurde angehalten.
    .work = Die Prüfung wurde vorzeitig beendet, weil die Simulation dieser Läufe lange dauert.
    .folded = Es werden nur einige der Schritte angezeigt, die zur Verletzung geführt haben.
    .trusted = Diese Knoten sind nie fehlerhaft: { $trusted }.
    .inputs = Alle Läufe verwenden die Eingaben { $inputs }.
    .problem = Geprüft wird das Problem „{ $problem }“. Signaturen sind { $signatures }.
    .properties = Geprüft werden diese Eigenschaften: { $properties }.
    .deadline = Die Frist beträgt { $deadline } ms plus das Vierfache der Zeit, die das Netz
        braucht, um stabil zu werden. Nach der Terminierung geht jeder Lauf noch { $grace } ms
        weiter.
    .rounds = Jeder Lauf ist auf { $rounds } Runden begrenzt.
    .chance = Der Algorithmus ist randomisiert. Ein Lauf, der die Frist überschreitet, könnte also
        später noch terminieren.
    .no_faulty = In keinem Lauf war ein Knoten fehlerhaft. Setze „f“, um mit fehlerhaften Knoten zu
        testen.
    .unjudged = { $unjudged ->
            [one] Ein Lauf wurde nicht beurteilt, weil er eine Grenze erreichte oder außerhalb des
                Modells lag.
           *[other] { $unjudged } Läufe wurden nicht beurteilt, weil sie eine Grenze erreichten oder
                außerhalb des Modells lagen.
        }

core-grade =
    .passed = Bestanden (in { core-check.runs } geprüft).{ $unjudged ->
            [0] {""}
            [one] {" "}Einer davon konnte nicht beurteilt werden.
           *[other] {" "}{ $unjudged } davon konnten nicht beurteilt werden.
        }
    .violated = Die Eigenschaft „{ $property }“ wurde verletzt.
    .property_error = Die Eigenschaft „{ $property }“ hat einen Fehler ausgelöst. Die Ursache kann
        in der Eigenschaft oder im Programm liegen. Deshalb sollte sich die Lehrperson diesen
        Testfall ansehen.
    .too_slow = Das Programm hat die { $budget } Millionen Schritte dieses Testfalls nach
        { core-check.runs } aufgebraucht.
    .properties_too_slow = Die Eigenschaften haben ihre { $budget } Millionen Schritte nach
        { core-check.runs } aufgebraucht. Die Ursache kann in den Eigenschaften oder im Programm
        liegen. Deshalb sollte sich die Lehrperson diesen Testfall ansehen.
    .refused = Das Programm konnte nicht geprüft werden.
    .no_rounds = Dieser Testfall begrenzt die Zahl der Runden. Deshalb muss das Programm „end_round“
        definieren.
    .unjudged = Die meisten Läufe erreichten eine Grenze, bevor sie beurteilt werden konnten. Das
        Programm braucht zu lange oder sendet zu viele Nachrichten.

core-property =
    .agreement = Übereinstimmung
    .validity = Gültigkeit
    .termination = Terminierung
    .linearizability = Linearisierbarkeit
    .log_agreement = Übereinstimmung der Logs
    .convergence = Konvergenz
    .delivery = Zustellung
    .same_chain = gemeinsames Präfix
    .finality = Endgültigkeit
    .no_double_spend = kein Double Spend
    .irrevocability = Unwiderruflichkeit der Entscheidung
    .error = Fehlerfreiheit

core-story =
    .input = Knoten { $node } beginnt mit { $value }.
    .inputs = Die Knoten beginnen mit { $value }.
    .no_faults = Die Verletzung tritt ganz ohne Fehler auf.
    .byzantine = Knoten { $node } ist byzantinisch.
    .byzantines = Die Knoten { $value } sind byzantinisch.
    .strategy = Die byzantinischen Knoten verfolgen die Strategie { $value }.
    .crash = Knoten { $node } stürzt ab.
    .crash_before = Knoten { $node } stürzt ab, kurz bevor er an { core-story.peer }
        sendet.{ core-story.crash_model }
    .crash_within = Knoten { $node } stürzt beim Senden ab. Seine übrigen Nachrichten erreichen nur
        diese Knoten: { $value }.{ core-story.crash_model }
    .inject = Knoten { $node } sendet zusätzlich { $message } an { core-story.peer }.
    .alter = Knoten { $node } lügt: Er sendet { $message } an { core-story.peer }.
    .duplicate = Die Nachricht { $message } von { core-story.sender } an { core-story.peer }
        wird verdoppelt.
    .delay = Die Nachricht { $message } von { core-story.sender } an { core-story.peer }
        wird verzögert.
    .drop = Die Nachricht { $message } von { core-story.sender } an { core-story.peer }
        geht verloren.
    .withhold = Knoten { $node } hält die Nachricht { $message } an { core-story.peer } zurück.
    .start = Knoten { $node } startet{ core-story.ending }
    .restart = Knoten { $node } startet nach einem Absturz neu{ core-story.ending }
    .wake = Der Timer { $value } von { core-story.sender } läuft ab{ core-story.ending }
    .fire = Der Timer { $value } von { core-story.sender } läuft vorzeitig ab{ core-story.ending }
    .request = Ein Client sendet die Anfrage { $value } an Knoten { $node }{ core-story.ending }
    .end_round = Knoten { $node } beendet Runde { $value }{ core-story.ending }
    .receive = Knoten { $node } empfängt { $fault ->
            [delay] die verzögerte Nachricht { $message }
            [duplicate] ein Duplikat von { $message }
            [alter] die Lüge { $message }
            [inject] die Lüge { $message }
           *[none] { $message }
        } von { core-story.peer }{ $round ->
            [0] {""}
           *[other] {" "}in Runde { $round }
        }{ core-story.ending }
    .sender = { $node_kind ->
            [client] Client
           *[node] Knoten
        } { $node }
    .peer = { $peer_kind ->
            [client] Client
           *[node] Knoten
        } { $peer }
    .ending = { $ending ->
            [changes] : { $changes }.
            [line] : { $changes } (Zeile { $lines }).
            [lines] : { $changes } (Zeilen { $lines }).
            [ignored] , aber nichts passiert.
           *[none] {"."}
        }
    .decide = Knoten { $node } entscheidet sich für { $value }.
    .waits = Knoten { $node } wartet noch. Zuletzt hat er { $message } von { core-story.peer }
        empfangen.
    .waits_unheard = Knoten { $node } wartet noch und hat von den anderen Knoten nichts empfangen.
    .crash_model = { $ending ->
            [model] {" "}Stürzt ein Knoten in einem Handler ab, spielt die Reihenfolge der Zeilen
                keine Rolle: Jede seiner Nachrichten kann verloren gehen, und Eigenschaften sehen
                die
                Variablen so, wie sie am Ende des Handlers sind. Soll etwas erst später geschehen,
                warte auf einen Timer oder eine Antwort.
           *[none] {""}
        }
    .early = Ein Timer von { core-story.sender } läuft zu früh ab.
    .partition = Mindestens eine Verbindung zu { core-story.sender } wird getrennt.
    .heal = Alle Verbindungen funktionieren wieder.
    .many = { $count } { $fault ->
            [delay] Nachrichten werden verzögert
            [duplicate] Nachrichten werden verdoppelt
            [drop] Nachrichten gehen verloren
            [withhold] Nachrichten werden zurückgehalten
            [alter] Nachrichten enthalten Lügen
            [inject] zusätzliche Nachrichten enthalten Lügen
            [restart] Neustarts erfolgen bei diesen Knoten
           *[early] Timer laufen bei diesen Knoten zu früh ab
        }: { $value }.

core-violation =
    .disagreement = Knoten { $first } hat sich für { $one } entschieden, Knoten { $last } aber für
        { $other }.
    .not_order = Knoten { $first } hat sich für { $one } entschieden, obwohl Knoten 0 korrekt ist
        und { $other } befohlen hat.
    .vectors_differ = Im Vektor von General { $first } steht für General { $about } der Wert
        { $one }, im Vektor von General { $last } dagegen { $other }.
    .not_observed = General { $last } ist loyal und hat { $other } beobachtet, aber sein Eintrag im
        Vektor von General { $first } ist { $one }.
    .not_unanimous = Knoten { $first } hat sich für { $one } entschieden, obwohl alle ehrlichen
        Knoten mit { $other } begonnen haben.
    .not_a_value = Knoten { $first } hat sich für { $one } entschieden, aber dieser Wert steht nicht
        in me.values.
    .commit = Knoten { $first } hat sich für { $one } (Commit) entschieden, obwohl Knoten { $last }
        mit { $other } begonnen hat.
    .abort = Knoten { $first } hat sich für { $one } entschieden, obwohl alle Knoten mit { $other }
        begonnen haben und nichts ausgefallen ist.
    .not_largest = Knoten { $first } hat sich für { $one } entschieden, aber der gewählte Wert muss
        eine der Eingaben und mindestens { $other } sein.
    .not_most_common = Die korrekten Knoten haben den Wert { $one }, aber am Anfang kam { $other }
        bei ihnen häufiger vor.
    .not_an_input = Die korrekten Knoten haben den Wert { $one }, aber keiner von ihnen hat damit
        begonnen.
    .undecided = Diese korrekten Knoten haben sich nicht entschieden: { $nodes }.
    .different = Knoten { $first } hat den Wert { $one }, Knoten { $last } aber den Wert { $other }.
    .missing = Diesen korrekten Knoten fehlt Zahlung { $item }: { $nodes }.
    .fork = Die Ketten der Knoten { $first } und { $last } unterscheiden sich in einem bestätigten
        Block.
    .reversed = Knoten { $first } hat einen bestätigten Block ersetzt.
    .merchant = Der Händler hat die Ware geliefert, aber seine Kette enthält die andere Version der
        Zahlung.
    .unrequested = Bei { $ms } ms schreibt Knoten { $first } den Eintrag { $one } fest, den kein
        Client angefragt hat.
    .logs_differ = Bei { $ms } ms schreibt Knoten { $last } den Eintrag { $other } an der Stelle
        fest, an der Knoten { $first } den Eintrag { $one } festgeschrieben hat.
    .removed = Bei { $ms } ms entfernt Knoten { $first } den festgeschriebenen Eintrag { $one } aus
        seinem Log.
    .uncommitted = Diese korrekten Knoten haben nicht alle Befehle festgeschrieben: { $nodes }.
    .not_linearizable = Bei { $ms } ms lassen sich die Ergebnisse dieser Operationen durch keine
        sequenzielle Reihenfolge erklären: { $one }.
    .unanswered = Diese Befehle wurden nie beantwortet: { $one }.
    .false = Bei { $ms } ms gilt „{ $name }“ nicht. { $error }
    .error = Bei { $ms } ms bricht das Programm auf Knoten { $first } mit einem Fehler ab.
        { $error }
    .property_error = Bei { $ms } ms löst die Eigenschaft „{ $name }“ einen Fehler aus. { $error }
    .state = Bei Knoten { $node } gilt jetzt { $fields }.

core-end =
    .rest = Der Lauf endet, weil nichts mehr zu tun ist.
    .cycle = { $period ->
            [1] Die Werte ändern sich nicht mehr.
           *[other] Die Werte wiederholen sich alle { $period } Runden.
        }
    .rounds = Das gilt auch noch nach { $rounds ->
            [1] 1 Runde
           *[other] { $rounds } Runden
        }.{ $chance ->
            [true] {" "}Der Lauf hängt vom Zufall ab, weitere Runden könnten das Ergebnis also
                ändern.
           *[false] {""}
        }
    .deadline = Bei { $ms } ms läuft die Frist ab.{ $chance ->
            [true] {" "}Der Lauf hängt vom Zufall ab, eine längere Frist könnte das Ergebnis also
                ändern.
           *[false] {""}
        }
    .stop = Der Lauf endet bei { $ms } ms.

core-limit =
    .rounds = Der Lauf erreicht sein Limit von { $rounds ->
            [1] 1 Runde
           *[other] { $rounds } Runden
        }.
    .until = Der Lauf erreicht sein Zeitlimit von { $ms } ms.
    .messages = Der Lauf erreicht das Limit von { $max } Nachrichten.
    .changes = Der Lauf erreicht das Limit von { $max } Wertänderungen.
    .churn = Der Lauf endet, weil die Knoten die Höchstzahl an Offline-Phasen erreicht haben.
        Versuche es mit einem kürzeren Lauf oder mit längeren Nachrichtenlaufzeiten.
    .blocks = Der Lauf erreicht die maximale Anzahl von Blöcken.
    .race = Der Lauf erreicht die maximale Anzahl von Blöcken. Der Angriff ist noch nicht entschieden.
    .draws = Der Lauf endet, weil ein Miner an der maximalen Anzahl von Ziehungen teilgenommen hat.

core-hint =
    .timeouts = Mit der Einstellung „Konstanten“ kannst du die Timeouts des Programms ändern:
        { $timeouts }.
