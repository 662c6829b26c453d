### A sentence for each code of the core. Its variables are the fields that come with the code.
### The command reads the English file, too.

# What is wrong with a scenario. $allowed is one of core-allowed.
core-errors =
    .missing = { $key }: Hier fehlt ein Wert. Erlaubt: { $allowed }.
    .unknown = { $key }: „{ $got }“ ist unbekannt. Bekannt: { $allowed }.
    .not_allowed = { $key }: „{ $got }“ ist nicht erlaubt. Erlaubt: { $allowed }.
    .unreadable = { $key }: „{ $got }“ ist nicht lesbar. Erlaubt: { $allowed }.
    .too_long = { $key }: { $got } Byte sind zu lang. Erlaubt: { $allowed }.
    .older = { $key }: Dieses Szenario hat ein altes Format (v=1), das Bivouac nicht mehr öffnen kann.
        Bitte erstelle den Lauf neu.
    .newer = { $key }: „{ $got }“ braucht eine neuere Version von Bivouac. Diese Version kennt:
        { $allowed }.
    .damaged = { $key }: Dieser Link ist beschädigt. Kopiere den ganzen Link noch einmal. Erlaubt:
        { $allowed }.
    .too_many_messages = Dieser Lauf braucht Platz für { $got } Nachrichten. Erlaubt: { $allowed }.
    .probably_too_many_messages = Dieser Lauf würde meist etwa { $got } Nachrichten senden. Erlaubt:
        { $allowed }.
    .program_error = { $key ->
            [properties] Eigenschaften
           *[py] Programm
        }, { $allowed }.

# Warnings about a scenario that can run.
core-notices =
    .UNKNOWN = { $key }: Dieser Schlüssel ist unbekannt.
    .MISSPELT = { $key }: Dieser Schlüssel ist unbekannt. Am ähnlichsten ist { $nearest }.
    .DECIMAL_COMMA = { $key }: „{ $got }“ wird als Liste von zwei Zahlen gelesen. Wenn du eine
        Dezimalzahl meinst, schreibe { $meant }.{ $key ->
            [shares] {" "}Jeder Wert braucht eine eigene Zahl, etwa 0.7,0.3.
           *[power] {""}
        }
    .E_CUT = Dieser Link wurde abgeschnitten oder geändert: Seine Prüfsumme ist falsch.
    .REPAIRED = Dieser Link wurde repariert: Ein anderes Programm hatte Zeichen eingefügt oder
        geändert.
    .GROUPS = { $key }: Die ehrlichen Knoten bilden { $groups } Gruppen ohne Verbindung zueinander
        und einigen sich deshalb vielleicht nicht.{ $key ->
            [edges] {""}
           *[graph] {" "}Wähle einen anderen Graphen oder einen anderen graph_seed.
        }
    .UNUSED = { $key }: Diese Einstellung ändert hier nichts. Sie braucht eines davon: { $needs }.
    .OVERRIDDEN = { $key }: Diese Einstellung ändert bei diesem Wert von { $by } nichts.
    .INEFFECTIVE = { $key }: Diese Einstellung ändert hier nichts, weil { $reason ->
        [one_round] alle korrekten Knoten dieselben Stimmen zählen und sich in Runde 1 einigen.
        [one_vote] ein Knoten nur eine Stimme zählt.
        [no_forgery] niemand eine Zahlung fälscht. Ein fehlerhafter Knoten mit strategy=tamper tut
            das nur, wenn er eine Zahlung an mehrere Knoten zugleich weitergibt, etwa bei
            gossip=push oder gossip=flood.
        [warm_up] die letzte Runde endet, bevor in diesem Netz Knoten offline gehen.
        [no_relay] kein Knoten eine Zahlung weitergibt.
       *[no_payment] es keine Zahlung gibt.
    }
    .NO_PAYMENT = Es gibt keine Zahlung, also haben die Knoten nichts zu verbreiten. Prüfe client und
        payments.
    .ATTACK_OBSTACLE = { $obstacle ->
        [no_power] Der Angreifer hat keine Rechenleistung, deshalb kann sein Angriff nicht gelingen.
            Prüfe power und leader.
        [no_honest_power] Kein ehrlicher Miner hat Rechenleistung. Deshalb wird die Zahlung nie
            bestätigt, und der Angreifer kann das Geld nicht doppelt ausgeben. Prüfe power, t und
            faulty.
        [merchant] Der einzige Angreifer ist der Händler selbst, also kann er niemanden betrügen.
            Mache einen anderen Miner zum Angreifer.
       *[late_fork] Der Angriff beginnt erst nach der letzten Zahlung, und die geheime Kette zweigt
            vom neuesten Block ab, den der Angreifer dann hat. Eine Zahlung, die schon in seiner
            Kette steht, kann er auch mit viel Rechenleistung nicht ersetzen. Mit t oder faulty
            ist er von Anfang an ein Angreifer.
    }

core-edge-list =
    .size = Das Netz hat { $n } Knoten und { $edges ->
        [one] eine ungerichtete Kante.
       *[other] { $edges } ungerichtete Kanten.
    }
    .named = Die Knoten wurden ab 0 neu nummeriert und behalten ihre Bezeichnungen als Namen.
    .unnamed = Die Knoten wurden ab 0 neu nummeriert. Ihre Bezeichnungen passen nicht als Namen.
    .shortened = Dafür gekürzte Bezeichnungen: { $shortened }.
    .parts = Unverbundene Teile: { $parts }.
    .loops = Entfernte Schleifen: { $loops }.
    .repeats = Entfernte wiederholte oder umgekehrte Kanten: { $repeats }.
    .header = Die Zeile „{ $header }“ wurde als Kopfzeile übersprungen.
    .first_columns = Die ersten beiden Spalten wurden als Kanten gelesen.
    .first_edge = Die erste Kante verbindet „{ $source }“ und „{ $target }“.
    .comments = Als Kommentar übersprungene Zeilen: { $comments }.
    .columns = Zeilen, deren weitere Spalten entfernt wurden: { $columns }.
    .zeros = Zeilen mit einer 0 in einer weiteren Spalte: { $zeros }. Sie zählen als Kanten. Lösche
        sie, wenn 0 „keine Kante“ bedeutet.
    .no_edges = Es gibt keine Kanten zwischen verschiedenen Knoten.
    .not_text = Zeile { $line } ist kein Text in UTF-8. Speichere die Datei in dieser Kodierung, oder
        entpacke sie, wenn sie komprimiert ist.
    .no_pair = Zeile { $line } lautet „{ $got }“. Lösche sie, wenn sie keine Kante ist. Erlaubt: Zeilen
        wie a,b, alle mit demselben Trennzeichen: Leerzeichen, Tabulator, Komma, Semikolon oder |.
    .missing_value = Zeile { $line } lautet „{ $got }“, und ein Knoten scheint zu fehlen. Lösche die
        Zeile, oder setze ihre Bezeichnungen in doppelte Anführungszeichen, wenn beide Knoten sind.
    .uneven = Zeile { $line } lautet „{ $got }“. Ihre Spalten passen nicht zu denen der anderen
        Zeilen. Erlaubt: eine Kante je Zeile, etwa a,b, oder eine Kopfzeile, die jede Spalte benennt.
        Eine Bezeichnung, die das Trennzeichen enthält, braucht doppelte Anführungszeichen.
    .open_quote = Zeile { $line } lautet „{ $got }“. Ein Feld, das mit einem Anführungszeichen
        beginnt, muss auch mit einem enden.
    .unclear_header = Zeile { $line } lautet „{ $got }“ und kann eine Kopfzeile oder eine Kante sein.
        Wenn sie eine Kopfzeile ist, lösche sie. Füge sonst eine erste Zeile ein, die die Spalten
        source und target nennt.
    .unclear_columns = Zeile { $line } lautet „{ $got }“. Es ist unklar, welche Spalten die Knoten
        enthalten. Erlaubt: Zeilen wie a,b oder eine Kopfzeile, die jede Spalte benennt, zwei davon
        source und target.
    .unclear_comment = Zeile { $line } lautet „{ $got }“ und kann ein Kommentar oder eine Kante sein.
        Wenn sie ein Kommentar ist, lösche sie. Setze sonst ihre erste Bezeichnung in doppelte
        Anführungszeichen.
    .unclear_separator = Zeile { $line } lautet „{ $got }“ und hat mehrere mögliche Trennzeichen. Setze
        ihre Bezeichnungen in doppelte Anführungszeichen.
    .matrix = Zeile { $line } lautet „{ $got }“ und sieht aus wie der Anfang einer Matrix. Erlaubt: eine
        Kante je Zeile. Wenn es Kanten sind, nenne ihre Spalten in der ersten Zeile source und target.
    .bipartite = Zeile { $line } lautet „{ $got }“, also steht dieselbe Zahl in den beiden Spalten für
        verschiedene Knoten. Gib jedem Knoten eine eigene Bezeichnung, und lösche diese Zeile.
    .other_format = Zeile { $line } gehört zum Format { $format }. Erlaubt: eine Kante je Zeile, wie sie
        write_edgelist von networkx schreibt.
    .too_many_lines = Die Datei hat zu viele Zeilen. Erlaubt: höchstens { $max }.
    .too_many_bytes = Die Datei ist zu groß. Erlaubt: höchstens { $max } Byte.
    .too_many_nodes = Es gibt zu viele Knoten. Erlaubt: höchstens { $max }.
    .too_many_edges = { $edges } Kanten passen nicht in ein Szenario. Erlaubt: höchstens { $max }
        Byte.

# Why an intervention had no effect.
core-missed =
    .unreached = { $text } hat nichts geändert, weil der Lauf vorher endet.
    .no_message = { $text } hat nichts geändert, weil keine solche Nachricht gesendet wird.
    .no_field = { $text } hat nichts geändert, weil diese Nachricht kein solches Feld hat, das sich
        ändern lässt.
    .not_injectable = { $text } hat nichts geändert, weil dieser Algorithmus keine solche Nachricht
        hat, die sich einschleusen lässt.
    .no_timer = { $text } hat nichts geändert, weil der Knoten zu diesem Zeitpunkt keinen solchen
        Timer hat.
    .no_requests = { $text } hat nichts geändert, weil der Knoten keine Anfragen annimmt.
    .no_miner = { $text } hat nichts geändert, weil der Knoten kein Miner ist.
    .no_secret = { $text } hat nichts geändert, weil der Miner keine geheime Kette für eine
        Doppelausgabe oder für Selfish Mining hatte.
    .pool_crashed = { $text } hat nichts geändert, weil der Miner des Pools ausgefallen war.
    .running = { $text } hat nichts geändert, weil der Knoten nicht ausgefallen war.
    .no_value = { $text } hat nichts geändert, weil diese Nachricht keinen Wert enthält.
    .already = { $text } hat nichts geändert, weil es schon so war.
    .crashed = { $text } hat nichts geändert, weil der Knoten schon ausgefallen war.

# What a value may be, and mistakes in programs.
core-allowed =
    .int = eine ganze Zahl von { $min } bis { $max }
    .int_up_to = eine ganze Zahl von { $min } bis { $max }, also { $formula }
    .signed_depth = eine ganze Zahl von 0 bis { $max }. Ohne Angabe folgt m der Zahl der Verräter
    .time = eine Zeit von { $min } bis { $max } in Schritten von 1us, mit der Einheit us, ms, s oder min
    .share = ein Anteil von 0 bis { $max } in Schritten von { $step }, etwa 0.05 oder 5%
    .count = eine ganze Zahl von 0 bis { $max }, ein Anteil wie 0.2 oder 20% in Schritten von
        0.000001, oder random
    .even_up_to = eine gerade Zahl von 0 bis { $max }
    .choice = { $values }
    .one_of = { $values }
    .nearest = { $values }; am ähnlichsten ist { $nearest }
    .ids = Nummern mit Kommas dazwischen, jede nur einmal, etwa 5,6
    .ids_or_random = Nummern mit Kommas dazwischen, jede nur einmal, etwa 5,6; oder random,
        zusammen mit t
    .ids_up_to = Ids von 0 bis { $max }
    .two_ids = zwei verschiedene Ids von 0 bis { $max }
    .not_all_ids = Ids von 0 bis { $max }, aber nicht alle
    .paths_up_to = ein Pfad aus höchstens { $hops } verschiedenen Nummern bis { $max }, der mit
        0 beginnt, mit dem Absender endet und den Empfänger nicht enthält
    .schedule = Einträge mit Kommas dazwischen, etwa crash-2-at-5ms,drop-0-to-1-msg-3
    .form = Einträge wie { $form }; jede Zeit hat eine Einheit und Schritte von 1us, Nachrichten
        und Runden zählen ab 1, und in Klammern stehen nur Literale von Python
    .disks = ein Dictionary von Nummern zwischen 0 und { $max } auf Literale von Python
    .constants = Paare aus Name und Zahl mit Kommas dazwischen, etwa TIMEOUT:200. Das Programm hat
        diese Konstanten: { $names }
    .no_constants = dieser Schlüssel nur für ein Programm mit einer Zeile wie TIMEOUT = 200 auf der
        obersten Ebene
    .operation_function = Clients bei problem=custom nur, wenn neben den Eigenschaften eine Funktion
        operation(client, number) steht
    .edges = Paare verschiedener Nummern mit Kommas dazwischen, etwa 0-1,1-2
    .times = Zeiten von 1us bis 1000s in Schritten von 1us, mit Kommas dazwischen,
        etwa 2ms,90ms,90ms,2ms
    .square = eine Zeit von jeder Region zu jeder, Zeile für Zeile: 1, 4, 9 oder mehr Zeiten,
        für höchstens { $max } Regionen
    .weights = Zahlen von 0 bis 1000000 mit bis zu sechs Nachkommastellen
        mit Kommas dazwischen, etwa 35,35,30 oder 0.7,0.3
    .values = Werte von a bis h mit Kommas dazwischen, etwa a,b,a
    .literals = Buchstaben wie a,b,a, ganze Zahlen wie 3,7,5, eine Liste in Python mit Zahlen,
        Texten und Tupeln wie [(1, 'x'), (2, 'y')], oder shuffled; höchstens 250 verschiedene Werte
        mit je 200 Zeichen
    .count_or_literals = eine Anzahl Buchstaben von 2 bis 8, oder die Werte selbst, etwa 3,7,5
        oder eine Liste in Python
    .one_value_each = { $count } Werte, einer für jeden Knoten
    .values_up_to = Werte von a bis { $last }
    .numbers = Zahlen von 0 bis { $max } mit Kommas dazwischen
    .one_each = { $count } Einträge von { $first } bis { $last }, einer für jeden Knoten
    .points = ein x und ein y für jeden der { $count } Knoten, in einem Netz mit höchstens { $max } Knoten
    .shares = { $count } Zahlen, nicht alle 0
    .text = höchstens { $max } Zeichen, alle sichtbar
    .labels = Namen mit Kommas dazwischen, jeder mit höchstens { $max } Zeichen, alle sichtbar
    .checksum = 4 Zeichen von 0 bis 9 und a bis f
    .digest = 8 bis 16 Zeichen von 0 bis 9 und a bis f
    .pair = ein Schlüssel aus Kleinbuchstaben, Ziffern und _, dann = und ein Wert, zum Beispiel n=4
    .first = v=2 am Anfang
    .once = jeder Eintrag nur einmal
    .either = entweder { $one } oder { $other }
    .only_with = dieser Schlüssel nur zusammen mit { $needs }
    .all_links = nur graph=complete, weil in diesem Algorithmus jeder Knoten an alle anderen
        sendet
    .utf8 = Text in UTF-8, mit %25 für jedes Prozentzeichen
    .entries = höchstens { $max } Einträge
    .bytes = höchstens { $max } Byte
    .whole_link = der ganze gepackte Teil eines Links
    .unpacked_keys = v und c außerhalb von z, alle anderen Schlüssel darin
    .messages = höchstens { $max } Nachrichten
    .messages_or = höchstens { $max } Nachrichten; diese Änderungen würden helfen: { $nearest }
    .model = ein Fehlermodell mit faults, timing und problem. Es kann in der ersten Zeile des
        Programms stehen, zum Beispiel „# bivouac: n=3 f=1 faults=crash timing=async
        problem=consensus“
    .synchronous = sync, denn dieser Algorithmus wartet auf das Ende von Runden (end_round) und
        würde so Ausfälle erkennen
    .unchosen = ein Szenario ohne diesen Schlüssel, denn die Prüfung wählt die Fehler selbst
    .needs_model = das Fehlermodell erlaubt { $feature } nur mit { $needs }
    .nothing = ein Szenario ohne diesen Schlüssel
    .properties = Funktionen, deren Namen mit invariant_ oder eventually_ beginnen, und solche, die
        von ihnen aufgerufen werden
    .toml = gültiges TOML ({ $problem })
    .toml_string = ein String in Anführungszeichen, der nicht leer ist
    .cases = 1 bis { $max } Tabellen, jede unter der Überschrift [[case]]
    .axis = n=4..16, n=4,7,10, Listen in Klammern wie in faulty=[0,1],[5,6], oder n-t=9-3,4-2
        für Schlüssel, die sich zusammen ändern
    .program = ein Programm mit höchstens { $max } Zeichen, ohne Steuerzeichen
    .program_error = Zeile { $line }, Spalte { $column }: { $problem }
    .expected = SyntaxError: Hier muss „{ $wanted }“ stehen, nicht „{ $found }“
    .needs_name = SyntaxError: Hier muss ein Name stehen, nicht „{ $found }“
    .needs_value = SyntaxError: Hier muss ein Wert stehen, nicht „{ $found }“
    .unexpected = SyntaxError: „{ $found }“ gehört nicht hierher
    .indentation = IndentationError: Diese Zeile muss in derselben Spalte beginnen wie die Zeilen
        darüber
    .no_block = IndentationError: Nach einer Zeile, die mit „:“ endet, muss die nächste Zeile
        eingerückt sein
    .tab = TabError: Die Einrückung mischt Tabulatoren und Leerzeichen. Nimm nur eins von beiden
    .lookalike = SyntaxError: Das Zeichen { $code } ist { $like ->
            [space] ein besonderes Leerzeichen. Schreibe ein gewöhnliches Leerzeichen
            [invisible] unsichtbar. Lösche es
            [quote] ein typografisches Anführungszeichen. Schreibe ' oder "
           *[minus] ein Gedankenstrich. Schreibe das Minuszeichen -
        }
    .open_text = SyntaxError: Diesem Text fehlt das schließende Anführungszeichen
    .unsupported =
        Bivouac unterstützt „{ $feature }“ hier nicht, anders als Python. { $feature ->
            [yield] Schreibe „y = yield x“ als eigene Anweisung davor
            [GeneratorExit] Ein Generator pausiert in dieser Anweisung und wird nicht mehr benutzt. Rufe vorher die Methode close auf
            [next] Ein anderer Generator pausiert in „yield from“ auf diesem. Setze jenen fort, oder ersetze „yield from“ durch eine Schleife
            [sleep] Nimm stattdessen me.wake_in
            [async] Nimm stattdessen receive und me.wake_in, oder einen Generator
            [await] Nimm stattdessen receive und me.wake_in, oder einen Generator
            [metaclass] Nimm __init_subclass__ oder einen Dekorator, oder erbe von abc.ABC
            [register] Nenne stattdessen die Klasse, wie in @handle.register(Prepare)
            [globals] Nimm stattdessen ein Dictionary deiner Funktionen oder Variablen
            [locals] Nimm stattdessen ein Dictionary deiner Funktionen oder Variablen
            [eval] Nimm stattdessen ein Dictionary deiner Funktionen oder Variablen
            [exec] Nimm stattdessen ein Dictionary deiner Funktionen oder Variablen
            [dir] Nimm stattdessen vars oder hasattr
            [id] Nimm stattdessen „is“ oder einen Zähler. Die Nummer eines Knotens ist me.id
            [open] Nimm stattdessen me.disk
            [input] Nimm stattdessen me.input
            [exit] Nimm stattdessen return
            [breakpoint] Nimm stattdessen print
            [ascii] Nimm stattdessen repr
           *[other] Die Anleitung „Programs“ nennt, was du verwenden kannst
        }
    .unknown_module = Bivouac hat das Modul „{ $name }“ nicht. { $name ->
            [asyncio] Nimm stattdessen receive und me.wake_in
            [threading] Nimm stattdessen receive und me.wake_in
            [pickle] Sende und speichere Objekte, wie sie sind, oder nimm copy.deepcopy
           *[other] Diese kannst du importieren: { $known }
        }
    .unknown_export = Bivouac hat „{ $module }.{ $name }“ nicht. Sein Modul { $module } hat
        { $known }
    .exception = { $name }: { $message }
    .irrefutable_pattern = SyntaxError: Dieses Muster passt auf alles und muss deshalb das letzte
        sein. Um mit einer Konstante zu vergleichen, schreibe ihren Wert oder einen Namen mit Punkt
        wie Kind.VOTE
    .not_assignable = SyntaxError: Hier kann nichts einen Wert bekommen. Schreibe ==, um zu
        vergleichen
    .outside_loop = SyntaxError: „{ $word }“ ist nur in einer Schleife möglich
    .outside_function = SyntaxError: „{ $word }“ ist nur in einer Funktion möglich
    .too_deep = RecursionError: Das ist zu tief verschachtelt, oder eine Funktion ruft sich zu oft
        selbst auf
    .unknown_name = NameError: Der Name „{ $name }“ ist nicht definiert
    .similar_name = NameError: Der Name „{ $name }“ ist nicht definiert. Vielleicht meinst du
        „{ $nearest }“
    .no_value = UnboundLocalError: „{ $name }“ hat noch keinen Wert
    .operation = TypeError: „{ $sign }“ geht nicht mit { $left } und { $right }
    .type = TypeError: „{ $function }“ geht nicht mit { $found }
    .not_callable = TypeError: { $found } kann man nicht wie eine Funktion aufrufen
    .no_attribute = AttributeError: { $of } hat kein Attribut „{ $name }“
    .not_a_key = TypeError: { $found } kann kein Schlüssel und kein Element einer Menge sein, weil
        es sich ändern kann
    .no_key = KeyError: Es gibt keinen Schlüssel { $key }
    .no_index = IndexError: Es gibt keinen Index { $index }: Die Länge ist { $length }
    .not_found = ValueError: { $value } ist nicht darin
    .missing_argument = TypeError: „{ $function }“ braucht noch ein Argument: { $name }
    .many_arguments = TypeError: „{ $function }“ nimmt höchstens { $most } Argumente
    .wrong_argument = TypeError: „{ $function }“ kann das Argument { $name } nicht verwenden
    .unpack = ValueError: Für { $names } Namen gibt es { $values } Werte
    .division = ZeroDivisionError: Division durch 0
    .not_a_number = ValueError: „{ $text }“ ist keine Zahl
    .empty = ValueError: „{ $function }“ hat nichts gefunden, was es zurückgeben könnte
    .too_large = Diese Zahl oder dieser Text ist zu groß
    .too_many_steps = Dieser Aufruf erreicht die Grenze von { $most } Schritten für einen Aufruf.
        Nimm weniger Knoten, oder lass den Aufruf weniger tun
    .too_much_memory = Dieser Knoten merkt sich mehr als { $megabytes } MB
    .too_many_attributes = Ein Objekt darf höchstens { $most } Attribute haben. Nimm ein Dictionary
    .identity = „is“ vergleicht keine Zahlen und Texte. Schreibe ==
    .changed = RuntimeError: Das hat sich geändert, während eine Schleife es durchging
    .assertion = AssertionError: { $form ->
            [bare] Das ist nicht wahr
           *[message] { $message }
        }
    .show_acts = show(me) darf nur Variablen lesen. Es kann me.{ $name } nicht aufrufen
    .show_result = show(me) muss ein Dictionary zurückgeben, gibt aber { $found } zurück
    .no_node_attribute = AttributeError: „me.{ $name }“ gibt es nicht. Gib ihm zuerst einen Wert,
        oder nimm eine dieser Methoden: { $known }
    .similar_attribute = AttributeError: { $of } hat kein Attribut „{ $name }“. Vielleicht meinst du
        „{ $nearest }“
    .read_only = „me.{ $name }“ kann man nicht ändern. Nimm für eigene Daten einen anderen Namen
        oder eine Kopie
    .not_called = „{ $name }“ ist eine Funktion. Schreibe { $name }(…), um sie aufzurufen
    .unused_comparison = Dieser Vergleich bewirkt nichts. Schreibe = statt ==, um einen Wert
        zuzuweisen
    .handler_place = Knoten rufen die Funktion mit diesem Namen auf. Definiere sie nur einmal und
        ohne Einrückung, mit „def { $wanted }:“
    .handler_parameters = Diese Funktion hat die falsche Zahl von Parametern. Schreibe „def
        { $wanted }:“
    .handler_yields = „{ $wanted }“ kann nicht mit yield anhalten. Kehre zurück und
        mache in receive weiter, oder nach me.wake_in in wake
    .similar_handler = Niemand ruft „{ $name }“ auf. Vielleicht meinst du „{ $nearest }“
    .unknown_handler = Niemand ruft „{ $name }“ auf. Rufe die Funktion auf, benenne sie um oder
        entferne sie. Knoten rufen nur diese auf: { $known }
    .property_place = „{ $name }“ ist der Name einer Eigenschaft. Definiere sie nur einmal und ohne
        Einrückung, mit „def { $name }(nodes):“
    .property_parameters = Eine Eigenschaft hat einen Parameter. Schreibe „def { $name }(nodes):“
    .similar_property = Niemand prüft „{ $name }“. Vielleicht meinst du „{ $nearest }“
    .property_result = „{ $name }“ muss True oder False zurückgeben, gibt aber { $found } zurück
    .not_copyable = Eine Eigenschaft liest „me.{ $name }“, das sich nicht kopieren lässt: Es ist zu
        groß oder enthält sich selbst, eine Funktion, einen Iterator oder eine Klasse, die nicht auf
        der obersten Ebene definiert ist
    .changed_by_handler = Eine Eigenschaft kann „{ $name }“ nicht lesen, weil die Knoten eigene Werte
        dafür haben. Speichere es in einem Feld von me
    .copy_identity = Eine Eigenschaft bekommt Kopien und kann deshalb nicht erkennen, ob zwei Werte vom
        Typ { $found } dasselbe Objekt sind. Vergleiche ihre Felder, oder nimm einen String, ein Enum
        oder eine Dataclass
    .not_storable = „me.{ $name }“ lässt sich nicht speichern: Es ist zu groß oder enthält eine
        Funktion oder sich selbst
    .no_timer_handler = „wake_in“ braucht eine Funktion „wake(me, name)“, und das Programm hat keine
    .run_steps = Der Lauf braucht mehr als { $millions } Millionen Schritte. Vielleicht hören die
        Knoten nie auf, Nachrichten zu senden oder Timer zu stellen
    .run_memory = Der Lauf braucht mehr als { $megabytes } MB für Nachrichten, Variablen und
        Ausgaben. Vielleicht hören die Knoten nie auf zu senden, oder es sind zu viele Knoten
    .not_a_node = { $found } ist kein Nachbar. Die Ids gehen von 0 bis { $most }. Schreibe
        me.send(to, value), oder me.broadcast(value), um an alle zu senden
    .not_a_command = me.reply braucht einen Befehl, den ein Client gesendet hat, bekommt aber
        { $found }. Übergib den Befehl so, wie request(me, command) ihn in einem Lauf mit Clients
        bekommen hat
    .apply_result = „apply“ muss den nächsten Zustand und ein Ergebnis zurückgeben, gibt aber
        { $found } zurück
    .measure_result = „{ $name }“ muss eine ganze Zahl ab 0 oder None zurückgeben, gibt aber
        { $found } zurück. Wähle eine kleine Einheit und nutze round
    .not_signed = die Knoten { $signers } haben { $value } nicht signiert. Niemand kann eine Signatur
        erfinden oder ändern
    .value_type = Ein Knoten kann { $found } nicht halten, entscheiden oder signieren. Ein solcher
        Wert hat höchstens { $most } Zeichen und enthält keine Nachricht, keine Signatur und kein
        NaN. Nimm statt langer Daten einen Hash
    .too_many_values = Die Knoten können in einem Lauf höchstens { $most } verschiedene Werte halten,
        entscheiden und signieren. Speichere andere Daten in einer anderen Variablen als me.value
    .decided = Dieser Knoten hat sich schon für „{ $before }“ entschieden und kann sich nicht für
        „{ $now }“ entscheiden
    .range = „{ $name }“ braucht eine Zahl von { $least } bis { $most }
    .no_path = eine Nachricht ohne „via“. Die Nachrichten dieses Algorithmus haben keinen Pfad
    .within_model = nur Fehler, die das Modell erlaubt. Ein Schnitt braucht channels=lossy und muss heilen

core-traceback =
    .calls = Traceback (letzter Aufruf zuletzt): { $calls }.
    .call = Zeile { $line } in { $function }

# The built-in algorithms.
core-algorithms =
    .om = Mündliche Nachrichten (OM)
    .sm = Signierte Nachrichten (SM)
    .majority = Mehrheit aller Knoten
    .neighbours = Mehrheit der Nachbarn
    .ben-or = Ben-Or-Algorithmus
    .program = Dein eigener Algorithmus
    .gossip = Gossip
    .lottery = Blockchain

# What each key means. An algorithm can have its own sentence for a key, such as om-n.
core-help =
    .v = Die Version dieses Textformats. Sie steht am Anfang.
    .c = Eine Prüfsumme der anderen Einstellungen. Sie zeigt, ob ein Link abgeschnitten wurde.
    .alg = Der Algorithmus, der entscheidet.
    .n = Wie viele Knoten es gibt, mit den fehlerhaften.
    .faulty = Die Ids der fehlerhaften Knoten. Mit random sind t zufällige Knoten fehlerhaft.
    .t = Wie viele Knoten fehlerhaft sind: eine Zahl, ein Anteil wie 0.25 oder random. Ohne weitere
        Angabe sind es die letzten.
    .values = Wie viele Werte zur Wahl stehen: a, b, c und so weiter.
    .inputs = Der Wert jedes Knotens am Anfang, in der Reihenfolge der Ids. Ohne Angabe sind die Werte
        zufällig.
    .shares = Wie wahrscheinlich jeder Wert am Anfang ist, a zuerst, etwa 70,30. Ohne Angabe sind
        alle gleich wahrscheinlich.
    .f = Mit wie vielen fehlerhaften Knoten der Algorithmus fertigwerden soll. Jeder Knoten wartet auf
        n - f Nachrichten.
    .rule = Wie viele Stimmen ein Wert zum Sieg braucht: mehr als die Hälfte, mehr als jeder andere
        Wert oder zwei Drittel.
    .tie = Welcher Wert bei Gleichstand gewinnt: der des Nachbarn mit der kleinsten Nummer (first),
        der eigene, ein zufälliger oder der früheste Buchstabe (lowest).
    .stop = Wer die Abstimmung beendet: ein Beobachter, der sieht, dass alle Knoten einig sind
        (agreed), oder jeder Knoten für sich (decided).
    .stable = Mit stop=decided: wie viele Runden der Wert eines Knotens gleich bleiben muss, bevor
        er aufhört. Mit stop=agreed: wie viele Runden der Lauf weitergeht, nachdem alle korrekten
        Knoten einig sind.
    .rounds = Nach dieser Runde endet der Lauf, auch ohne Entscheidung.
    .strategy = Was fehlerhafte Knoten den anderen sagen.
    .graph = Wer eine Verbindung zu wem hat.
    .p = Wie wahrscheinlich je zwei Knoten eine Verbindung haben.
    .degree = Wie viele Nachbarn jeder Knoten hat.
    .edges = Die Paare von Knoten, die eine Verbindung haben, etwa 0-1,1-2. Sie ersetzen graph.
    .graph_seed = Der Seed der zufälligen Verbindungen.
    .messengers = Ob jeder General einen Boten hat, der erst zurückkommen muss, oder für jede
        Nachricht einen neuen. Mit lockstep brechen alle Boten einer Runde zugleich auf, und alle
        Runden sind gleich lang.
    .delay = Wie lange eine Nachricht braucht.
    .jitter = Um welchen Anteil eine einzelne Nachricht schneller oder langsamer sein kann.
    .loss = Wie wahrscheinlich eine Nachricht verloren geht, etwa 0.05 oder 5%.
    .gossip = Wie Knoten Neues verbreiten. Mit push geben sie jede Kopie weiter. Mit pull und ranged
        vergleichen zwei Knoten Listen und senden, was dem anderen fehlt. push_pull ist push und pull. Mit
        flood sagen sie es allen Nachbarn, mit direct tut das nur der erste Sender. Mit uniform_push,
        uniform_pull und uniform_push_pull sagt in jeder Runde jeder Knoten einem zufälligen Knoten,
        was er hat, fragt ihn oder tut beides.
    .fanout = An wie viele Knoten eine Zahlung weitergegeben wird, oder wie viele Knoten auf einmal
        gefragt werden.
    .ttl = Wie oft eine Zahlung nach dem ersten Hop weitergegeben wird.
    .interval = Wie oft ein Knoten nach dem fragt, was er nicht hat. Bei den Diensten des Lehrbuchs:
        wie lange eine Runde dauert.
    .client = Ob ein Client zahlt, und ob er ehrlich ist oder jeder Zahlung zwei Versionen gibt
        (conflicting). Er hat die Id n.
    .payments = Wie oft der Client höchstens zahlt: alle 200 ms einmal.
    .network = ideal hat überall dieselbe Laufzeit. p2psimpy hat gemessene Laufzeiten zwischen Ohio,
        Irland und Tokio. Damit grüßen die Knoten von Gossip und Blockchain einander auch, pingen
        und brauchen Zeit, um Zahlungen zu prüfen.
    .latency = Wie lange eine Nachricht von jeder Region in jede Region braucht, Zeile für Zeile.
        Für zwei Regionen: 5ms,80ms,80ms,5ms.
    .regions = Die Region jedes Knotens, in der Reihenfolge der Ids, etwa 0,0,1. Ohne Angabe sind
        die Regionen zufällig.
    .churn = Der Anteil der Zeit, in dem ein Knoten offline ist, zu zufälligen Zeitpunkten.
    .seed = Der Seed aller Zufallszahlen. Derselbe Seed ergibt denselben Lauf.
    .disk = Was am Anfang in me.disk steht: ein Dictionary von Python, nach Nummern. Diese Knoten
        beginnen mit recover.
    .schedule = Der Fehlerplan. crash-2-at-5ms lässt Knoten 2 nach 5 ms ausfallen. drop-0-to-1-msg-3
        verliert die dritte Nachricht von Knoten 0 an Knoten 1.
    .at = Der Zeitpunkt, den die Seite zuerst zeigt. Links können ihn benennen: at=last-decision.
    .title = Der Titel dieses Szenarios.
    .names = Die Namen der Knoten und Clients, in der Reihenfolge der Ids.
    .d = Der Digest, den der Lauf haben soll.
    .py = Das Programm in Python, das jeder Knoten ausführt.
    .faults = Wie Knoten bei einer Prüfung ausfallen dürfen: Sie stürzen ab, sie stürzen ab und
        starten vielleicht neu, oder sie sind byzantinisch.
    .t_max = Die Höchstzahl fehlerhafter Knoten bei einer Prüfung. Ohne Angabe gilt t, sonst f.
    .trusted = Die Knoten, die bei einer Prüfung nie fehlerhaft sind.
    .timing = Ob bei einer Prüfung jede Nachricht rechtzeitig ankommt (sync) oder beliebig lange
        brauchen darf, bis das Netz stabil ist (async).
    .channels = Ob bei einer Prüfung Nachrichten verloren gehen und doppelt ankommen dürfen, bis das
        Netz stabil ist (lossy). Mit fifo sind sie zuverlässig und bleiben in ihrer Reihenfolge,
        auch in einem Lauf.
    .signatures = Ob das Programm me.sign und Nachrichten in Nachrichten nutzen darf. Ohne Angabe
        ist das in einem Lauf erlaubt, bei einer Prüfung nicht.
    .problem = Das Problem, das das Programm lösen muss. Es bestimmt die Eigenschaften eines Laufs.
        Ohne Angabe gilt das aus der ersten Zeile des Programms, sonst consensus.
    .requests = Ob ein Client Befehle anfragt und es wiederholt, bis sie festgeschrieben sind.
    .clients = Wie viele Clients Befehle senden. Ohne Angabe hat ein Speicher 3, und problem=custom
        keine.
    .commands = Wie viele Befehle jeder Client nacheinander sendet.
    .operations = Welche von get, put und append die Clients eines Speichers nutzen.
    .retry = Ob ein Client einen unbeantworteten Befehl bei einem anderen Knoten wiederholt. Wenn
        nicht, bleibt der Befehl offen, und der Client macht weiter.
    .constants = Andere Zahlen für Konstanten des Programms, etwa TIMEOUT:200. Eine Konstante ist
        eine Zeile NAME = Zahl auf seiner obersten Ebene.
    .deadline = Die Zeit, nach der alles gelten muss, was irgendwann gelten muss. Die vierfache
        Stabilisierungszeit kommt hinzu. Eine Prüfung misst das Programm und wählt sie.
    .steps_max = Die meisten Schritte eines Laufs, in Millionen. Ohne Angabe 50.
    .properties = Funktionen invariant_NAME und eventually_NAME in Python. Sie gelten anstelle derer
        des Programms, und seine erste Zeile wird ignoriert.
    .assignment = Die Aufgabe, die die Seite neben dem Programm zeigt. Sie ändert den Lauf nicht.
    .until = Zu dieser Zeit endet der Lauf spätestens. Eine Eigenschaft, die irgendwann gelten muss
        und noch nicht gilt, bleibt offen.

program-help =
    .values = Wie viele Buchstaben es als Werte gibt, oder eine Liste von Werten wie 0,1
        oder ['ja', 'nein']. Zufällige Eingaben, Münzen und byzantinische Knoten wählen unter ihnen.
    .stop = Wann der Lauf endet: wenn alle ehrlichen Knoten sich entschieden haben, wenn
        nichts mehr zu tun ist, oder wenn nach einer Runde alle ehrlichen Knoten denselben me.value
        halten.
    .messengers = Ob Boten die Nachrichten tragen wie bei den Generälen: Dann dauert der Weg
        zu fernen Knoten länger. Der einzige Bote eines Knotens muss erst zurückkommen.
    .f = Mit wie vielen fehlerhaften Knoten das Programm fertigwerden soll. Es liest die Zahl
        als me.f.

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
    .heard_attack = Wie viele Nachrichten mit Angriff ankamen, bei allen Generälen zusammen.
    .heard_retreat = Wie viele Nachrichten mit Rückzug ankamen, bei allen Generälen zusammen.
    .winner = Der Wert, den am Ende die meisten korrekten Knoten haben. Es gibt keinen, wenn mehrere
        gleich häufig sind oder eine Abstimmung mit „sample“ nicht fertig wird.
    .winner_pm = Der Anteil der korrekten Knoten, die am Ende den häufigsten Wert haben.
    .lost_rounds = Nachdem alle korrekten Knoten denselben Wert hatten: in wie vielen späteren Runden
        nicht.
    .stuck_period = Wenn die Knoten sich nie einigen: nach wie vielen Runden dieselben Werte
        wiederkehren. 1 heißt, dass sich kein Wert mehr ändert.
    .stuck_since = Die Runde, nach der diese Werte zum ersten Mal vorkamen. 0 heißt, dass es die
        Werte am Start sind.
    .wrong_stops = Wie viele korrekte Knoten mit einem anderen Wert aufhörten, als die meisten
        korrekten Knoten am Ende hatten.
    .tosses = Wie viele Münzen korrekte Knoten warfen.
    .received = Wie viele Nachrichten korrekte Knoten bekamen.
    .bytes = Wie viele Byte diese Nachrichten hatten.
    .payments = Wie viele Zahlungen Clients machten.
    .overdraft = Wie viel Geld ein Client höchstens ausgab, das er nicht hatte.
    .true_pm = Welchen Teil aller Zahlungen die korrekten Knoten in der Version haben, die der Client
        notiert hat.
    .false_pm = Welchen Teil aller Zahlungen die korrekten Knoten in einer anderen Version haben.
    .none_pm = Welchen Teil aller Zahlungen die korrekten Knoten nicht haben.
    .coverage_pm = Von den Zahlungen bis zwei Sekunden vor dem Ende: welchen Teil die korrekten
        Knoten haben.
    .full_pm = Wie viele dieser Zahlungen jeder korrekte Knoten hat.
    .unanimous_pm = Bei wie vielen dieser Zahlungen alle Knoten, die sie haben, dieselbe Version
        haben.
    .holders_true_pm = Von den korrekten Knoten, die eine solche Zahlung haben: wie viele die Version
        haben, die der Client notiert hat.
    .tampered_pm = Von den Kopien aller Zahlungen bei korrekten Knoten: wie viele gefälscht sind.
    .seen_pm = Wie viele Kopien einer Zahlung ein Knoten bekommt, im Durchschnitt.
    .duration_ms = Wann das letzte Ereignis des Laufs geschah, gerundet. Bei om, majority und
        neighbours nur, wenn --measures es nennt.
    .delay_ms = Wie lange eine Zahlung zu einem Knoten braucht, im Durchschnitt.
    .delay_p95_ms = In 95 von 100 Fällen braucht eine Zahlung höchstens so lange zu einem Knoten.
    .contested = Von wie vielen Zahlungen korrekte Knoten zuerst verschiedene Versionen bekamen.
    .blocks = Wie viele Blöcke geschürft wurden.
    .height = Wie viele Blöcke die längste Kette hat.
    .forks = Auf wie vielen Höhen es zwei oder mehr Blöcke gibt, ohne die letzte Höhe.
    .stale = Wie viele Blöcke nicht zur längsten Kette gehören, ohne die letzte Höhe.
    .heads = In wie vielen verschiedenen Blöcken die Ketten der korrekten Knoten enden.
    .faulty_blocks = Wie viele Blöcke der längsten Kette fehlerhafte Knoten schürften. Liegt ein
        eigennütziger Miner am Ende vorn, zählt seine Kette, bis zur Höhe der öffentlichen.
    .shipped = Für wie viele Zahlungen der Händler die Ware lieferte.
    .shipped_lost = Wie viele dieser Zahlungen am Ende nicht in der Kette des Händlers stehen.
    .settled = Bei wie vielen Zahlungen alle korrekten Knoten am Ende dieselbe Version haben.
    .missed_entries = Wie viele Einträge des Fehlerplans nichts änderten.
    .last_heard_ms = Wie lange eine Zahlung bis zum letzten korrekten Knoten braucht. Es zählen nur
        Zahlungen, die alle erreichen, und davon die langsamste.
    .settled_blocks = Wie viele Blöcke nach einer Zahlung geschürft wurden, bis alle korrekten
        Miner eine Version behielten. Es zählen nur Zahlungen, die alle bestätigt haben, und davon die
        langsamste.

# Only the command says these.
core-sweep =
    .at_limit = at_limit: wie viele Läufe an jeder Grenze endeten, und nicht von selbst.
    .shares = Urteile: der Anteil an den Läufen, in denen die Eigenschaft etwas verlangt, und in
        Klammern der Bereich des wahren Anteils mit 95 % Sicherheit.
    .spreads = Zahlen: der Durchschnitt, und in Klammern die Zahl, die 90 % der Läufe nicht
        überschreiten.
    .more = --measures wählt andere Spalten. --format csv gibt alle aus.
    .judged = von { $count }
    .unknown_measure = --measures: „{ $got }“ ist unbekannt. Erlaubt sind rounds, messages, die
        Messwerte, die „bivouac describe“ nennt, und diese Urteile: { $shares }.
    .measures_of_runs = --measures wählt Spalten von Zellen. Eine Tabelle von Läufen hat alle
        Spalten; nur duration_ms darf genannt werden.
    .table_of_runs = Eine Tabelle zum Lesen hat eine Zeile für jede Zelle. Für Läufe gibt es csv
        und json.
    .shard_of_cells = Ein Teil (--shard) hat eine Zeile für jeden Lauf. --each cell passt nicht dazu.

core-check =
    .not_found = { $judged ->
            [0] Kein Lauf wurde beurteilt. Läufe: { $runs }. Das ist kein Beweis.
           *[other] Keine Verletzung gefunden. Läufe: { $runs }. Das ist kein Beweis.
        }
    .violated = Verletzt: { $property }. Läufe: { $runs }.
    .property_error = Die Eigenschaft „{ $property }“ hat einen Fehler. Läufe: { $runs }.
    .model = Modell: Bis zu { $t } von { $n } Knoten dürfen { $faults ->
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
    .work = Die Läufe dauern lange, daher hat die Arbeit einer Prüfung nur für diese gereicht.
    .folded = Erzählt werden nur einige der Schritte, die zur Verletzung geführt haben.
    .trusted = Knoten, die nie fehlerhaft sind: { $trusted }.
    .inputs = Die Eingaben aller Läufe sind { $inputs }.
    .problem = Problem: { $problem }. Signaturen: { $signatures }.
    .properties = Eigenschaften: { $properties }.
    .deadline = Frist: { $deadline } ms plus die vierfache Stabilisierungszeit. Nach der
        Terminierung geht ein Lauf { $grace } ms weiter.
    .rounds = Ein Lauf hat höchstens { $rounds } Runden.
    .chance = Der Algorithmus nutzt Zufall. Die Frist ist daher nur eine Schranke: Er könnte später
        terminieren.
    .no_faulty = In keinem Lauf war ein Knoten fehlerhaft. Setze f, um Fehler zu probieren.
    .unjudged = Nicht beurteilte Läufe: { $unjudged }. Sie erreichten eine Grenze oder lagen
        außerhalb des Modells.

core-grade =
    .passed = Bestanden. Läufe: { $runs }.{ $unjudged ->
            [0] {""}
           *[other] {" "}Nicht beurteilt: { $unjudged }.
        }
    .violated = Verletzt: { $property }.
    .property_error = Die Eigenschaft „{ $property }“ hat einen Fehler. Er kann an ihr oder am
        Programm liegen. Die Lehrperson sollte sich diesen Testfall ansehen.
    .too_slow = Das Programm hat die { $budget } Millionen Schritte dieses Testfalls verbraucht.
        Läufe: { $runs }.
    .properties_too_slow = Die Eigenschaften haben ihre { $budget } Millionen Schritte verbraucht.
        Läufe: { $runs }. Das kann an den Eigenschaften oder am Programm liegen, deshalb sollte die
        Lehrperson diesen Testfall ansehen.
    .refused = Das Programm konnte nicht geprüft werden.
    .no_rounds = Dieser Testfall begrenzt die Zahl der Runden, deshalb muss das Programm end_round
        definieren.
    .unjudged = Die meisten Läufe erreichten eine Grenze, bevor sie beurteilt werden konnten. Das
        Programm braucht zu lange oder sendet zu viel.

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
    .no_faults = Es braucht keinen Fehler.
    .byzantine = Knoten { $node } ist byzantinisch.
    .byzantines = Die Knoten { $value } sind byzantinisch.
    .strategy = Die byzantinische Strategie ist { $value }.
    .crash = Knoten { $node } stürzt ab.
    .crash_before = Knoten { $node } stürzt ab, kurz bevor er an { core-story.peer }
        sendet.{ core-story.crash_model }
    .crash_within = Knoten { $node } stürzt beim Senden ab. Seine übrigen Nachrichten gehen nur an:
        { $value }.{ core-story.crash_model }
    .inject = Knoten { $node } sendet zusätzlich { $message } an { core-story.peer }.
    .alter = Knoten { $node } belügt { core-story.peer }: Er sendet { $message }.
    .duplicate = Die Nachricht { $message } von { core-story.sender } an { core-story.peer }
        wird verdoppelt.
    .delay = Die Nachricht { $message } von { core-story.sender } an { core-story.peer }
        wird verzögert.
    .drop = Die Nachricht { $message } von { core-story.sender } an { core-story.peer }
        geht verloren.
    .withhold = Knoten { $node } hält { $message } an { core-story.peer } zurück.
    .start = Knoten { $node } startet{ core-story.ending }
    .restart = Knoten { $node } startet nach einem Absturz neu{ core-story.ending }
    .wake = Der Timer { $value } von { core-story.sender } läuft ab{ core-story.ending }
    .fire = Der Timer { $value } von { core-story.sender } läuft vorzeitig ab{ core-story.ending }
    .request = Ein Client fordert { $value } bei Knoten { $node } an{ core-story.ending }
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
            [ignored] {" "}und tut nichts.
           *[none] {"."}
        }
    .decide = Knoten { $node } entscheidet sich für { $value }.
    .waits = Knoten { $node } wartet. Zuletzt hat er { $message } von { core-story.peer } empfangen.
    .waits_unheard = Knoten { $node } wartet. Er hat von anderen Knoten nichts empfangen.
    .crash_model = { $ending ->
            [model] {" "}Ein Absturz wahrt im Handler keine Reihenfolge, und Eigenschaften sehen die
                Variablen an dessen Ende. Was später kommen muss, gehört hinter einen Timer oder eine Antwort.
           *[none] {""}
        }
    .early = Ein Timer von { core-story.sender } läuft zu früh ab.
    .partition = Verbindungen von { core-story.sender } werden getrennt.
    .heal = Alle Verbindungen funktionieren wieder.
    .many = { $count } { $fault ->
            [delay] Nachrichten werden verzögert
            [duplicate] Nachrichten werden verdoppelt
            [drop] Nachrichten gehen verloren
            [withhold] Nachrichten werden zurückgehalten
            [alter] Nachrichten sind Lügen
            [inject] zusätzliche Nachrichten sind Lügen
            [restart] Neustarts folgen, bei diesen Knoten
           *[early] Timer laufen zu früh ab, bei diesen Knoten
        }: { $value }.

core-violation =
    .disagreement = Knoten { $first } hat sich für { $one } entschieden, Knoten { $last } für
        { $other }.
    .not_order = Knoten { $first } hat sich für { $one } entschieden, aber Knoten 0 ist korrekt und
        hat { $other } befohlen.
    .not_unanimous = Knoten { $first } hat sich für { $one } entschieden, aber alle ehrlichen Knoten
        haben mit { $other } begonnen.
    .not_a_value = Knoten { $first } hat sich für { $one } entschieden, was nicht in me.values steht.
    .commit = Knoten { $first } hat sich für { $one } entschieden, also für Commit, aber Knoten
        { $last } hat mit { $other } begonnen.
    .abort = Knoten { $first } hat sich für { $one } entschieden, aber alle Knoten haben mit
        { $other } begonnen, und nichts ist ausgefallen.
    .not_largest = Knoten { $first } hat sich für { $one } entschieden. Der Leader muss eine Eingabe
        sein, und nicht kleiner als { $other }.
    .not_most_common = Die korrekten Knoten halten { $one }, aber am Anfang war { $other } unter
        ihnen häufiger.
    .not_an_input = Die korrekten Knoten halten { $one }, aber keiner von ihnen hat damit begonnen.
    .undecided = Die korrekten Knoten, die sich nicht entschieden haben: { $nodes }.
    .different = Knoten { $first } hält { $one }, und Knoten { $last } hält { $other }.
    .missing = Eine der Zahlungen fehlt bei diesen korrekten Knoten: { $nodes }.
    .fork = Die Ketten der Knoten { $first } und { $last } unterscheiden sich in einem bestätigten
        Block.
    .reversed = Knoten { $first } hat einen bestätigten Block ersetzt.
    .merchant = Der Händler hat die Ware geliefert, aber seine Kette enthält die andere Version der
        Zahlung.
    .unrequested = Bei { $ms } ms schreibt Knoten { $first } { $one } fest, was kein Client
        angefragt hat.
    .logs_differ = Bei { $ms } ms schreibt Knoten { $last } { $other } an der Stelle fest, an der
        Knoten { $first } { $one } festgeschrieben hat.
    .removed = Bei { $ms } ms entfernt Knoten { $first } den festgeschriebenen Eintrag { $one } aus
        seinem Log.
    .uncommitted = Die korrekten Knoten, die nicht alle Befehle festgeschrieben haben: { $nodes }.
    .not_linearizable = Bei { $ms } ms erklärt keine Reihenfolge der Operationen diese: { $one }.
    .unanswered = Befehle ohne Antwort: { $one }.
    .false = Bei { $ms } ms gilt „{ $name }“ nicht. { $error }
    .error = Bei { $ms } ms scheitert das Programm in Knoten { $first }. { $error }
    .property_error = Bei { $ms } ms hat die Eigenschaft „{ $name }“ einen Fehler. { $error }
    .state = Knoten { $node } hat dann { $fields }.

core-end =
    .rest = Der Lauf endet, weil nichts mehr zu tun ist.
    .cycle = { $period ->
            [1] Kein Wert ändert sich mehr.
           *[other] Die Werte wiederholen sich alle { $period } Runden.
        }
    .rounds = Nicht innerhalb von { $rounds ->
            [1] 1 Runde
           *[other] { $rounds } Runden
        }.{ $chance ->
            [true] {" "}Der Lauf nutzt Zufall, also ist das kein Beweis für mehr Runden.
           *[false] {""}
        }
    .deadline = Der Lauf endet mit seiner Frist bei { $ms } ms.{ $chance ->
            [true] {" "}Er nutzt Zufall, also ist das kein Beweis für eine spätere Frist.
           *[false] {""}
        }
    .stop = Der Lauf endet bei { $ms } ms.

core-limit =
    .rounds = Der Lauf endet an seiner Grenze von { $rounds ->
            [1] 1 Runde
           *[other] { $rounds } Runden
        }.
    .until = Der Lauf endet an seiner Zeitgrenze von { $ms } ms.
    .messages = Der Lauf endet an der Grenze von { $max } Nachrichten.
    .changes = Der Lauf endet an der Grenze von { $max } Wertänderungen.
    .churn = Der Lauf endet an der Grenze dafür, wie oft Knoten offline gehen dürfen.
    .blocks = Der Lauf endet an seiner Grenze für die Zahl der Blöcke.
    .race = Der Lauf endet an seiner Grenze für die Zahl der Blöcke. Der Angreifer hat noch
        eine eigene Kette.
    .draws = Der Lauf endet an der Grenze dafür, wie oft ein Miner an der Lotterie teilnehmen darf.

core-hint =
    .timeouts = Die Einstellung „Konstanten“ kann die Timeouts des Programms ändern: { $timeouts }.
