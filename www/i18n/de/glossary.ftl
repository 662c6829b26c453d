### The glossary. It lists the terms in the order of the English file.

glossary-title = Glossar
glossary-intro = Fachbegriffe, wie sie in Bivouac verwendet werden.
glossary-link = Was „{ $term }“ bedeutet

term-general = General
    .text = Ein Teilnehmer im Problem der byzantinischen Generäle. Die Generäle können sich nur über
        Nachrichten verständigen und müssen sich auf Angriff oder Rückzug einigen. Jeder General
        steht für einen Knoten in einem Netz.
term-commander = Befehlshaber
    .text = Der General, der den Befehl zum Angriff oder Rückzug gibt. Wie jeder andere General kann
        auch er ein Verräter sein.
term-lieutenant = Leutnant
    .text = Jeder General außer dem Befehlshaber. Die Leutnants erhalten dessen Befehl und müssen
        entscheiden, was sie tun.
term-traitor = Verräter
    .text = Ein General, der sich nicht an den Algorithmus halten muss. Er kann lügen, verschiedenen
        Generälen Verschiedenes sagen oder schweigen. Alle anderen Generäle heißen loyal.
term-node = Knoten
    .text = Ein Rechner, der an einem verteilten Algorithmus teilnimmt, auch Peer genannt. Ein
        Knoten ist ehrlich, wenn er nicht lügt, und korrekt, wenn er außerdem nicht dauerhaft
        ausfällt. Ein Client stellt nur Anfragen, etwa Zahlungen, und stimmt nicht mit ab.
term-byzantine = byzantinisch
    .text = Ein Knoten ist byzantinisch, wenn er sich beliebig verhalten kann, also zum Beispiel
        lügen oder widersprüchliche Nachrichten senden. Verräter, Lügner und Angreifer sind
        byzantinische Knoten. Ein Knoten, der abstürzt, hört dagegen einfach auf zu arbeiten.
term-agreement = Übereinstimmung
    .text = Die Anforderung, dass alle loyalen Leutnants zur selben Entscheidung kommen. Bei Lamport
        heißt sie IC1: „All loyal lieutenants obey the same order.“ In einem Netz bedeutet sie, dass
        sich zwei ehrliche Knoten nie unterschiedlich entscheiden.
term-validity = Gültigkeit
    .text = Die Anforderung, dass jeder loyale Leutnant den Befehl des Befehlshabers befolgt, wenn
        dieser loyal ist. Bei Lamport heißt sie IC2. Wo es keinen Befehlshaber gibt, verlangt sie,
        dass die Entscheidung zu den Anfangswerten passt. Beginnen zum Beispiel alle ehrlichen Knoten
        mit demselben Wert, dürfen sie sich für keinen anderen entscheiden.
term-termination = Terminierung
    .text = Die Anforderung, dass sich jeder loyale Leutnant irgendwann entscheidet. In einem Netz
        bedeutet sie, dass sich jeder korrekte Knoten irgendwann entscheidet.
term-round = Runde
    .text = Ein Abschnitt eines Algorithmus, in dem die Teilnehmer Nachrichten senden und die
        empfangenen verarbeiten. Bei den Generälen sendet der Befehlshaber in Runde 1 seinen Befehl,
        und in den späteren Runden geben die Leutnants weiter, was sie gehört haben.
term-synchronous = synchron
    .text = Ein System ist synchron, wenn jede Nachricht innerhalb einer bekannten Frist ankommt.
        Ein Knoten kann dann erkennen, dass eine Nachricht fehlt. In einem asynchronen System gibt
        es keine solche Frist, sodass sich ein langsamer Knoten nicht von einem abgestürzten
        unterscheiden lässt.
term-silence = fehlende Nachricht
    .text = Eine Nachricht, die erwartet wurde, aber nicht rechtzeitig ankam. Bei OM bemerkt der
        Empfänger das und wertet sie als „Rückzug“.
term-path = Pfad
    .text = Die Folge der Generäle, über die eine Nachricht weitergegeben wurde. Jeder Pfad beginnt
        beim Befehlshaber.
term-majority = Mehrheit
    .text = Mehr als die Hälfte aller Stimmen. Manche Abstimmungsregeln verlangen weniger (mehr
        Stimmen als jeder andere Wert), andere mehr (zwei Drittel).
term-tie = Gleichstand
    .text = Eine Abstimmung, bei der kein Wert genug Stimmen erhält, um zu gewinnen. Dann bestimmt
        eine feste Regel das Ergebnis. Bei OM bedeutet Gleichstand zum Beispiel Rückzug.
term-quorum = Quorum
    .text = Eine Gruppe von Knoten, die groß genug ist, um einen Schritt eines Algorithmus zu
        beschließen. Die Größe ist so gewählt, dass sich je zwei Quoren überschneiden. Bei Raft und
        Paxos ist das eine Mehrheit der Knoten. PBFT verwendet 2f + 1 seiner 3f + 1 Knoten, damit je
        zwei Quoren auch bei f byzantinischen Knoten einen ehrlichen Knoten gemeinsam haben.
term-leader = Leader
    .text = Der Knoten, der die Reihenfolge aller Befehle festlegt, sodass die anderen ihm nur folgen
        müssen. In Raft wird er von einer Mehrheit der Knoten gewählt und zeigt mit regelmäßigen
        Heartbeats, dass er noch läuft. In PBFT heißt er Primary.
term-term = Term
    .text = In Raft der nummerierte Zeitraum von einer Wahl bis zur nächsten. Ein Term hat höchstens
        einen Leader. Erfährt ein Knoten von einem höheren Term, weiß er, dass sein eigener veraltet
        ist.
term-log = Log
    .text = Die Liste der Befehle, die alle Knoten in derselben Reihenfolge ausführen. Ein Eintrag
        ist festgeschrieben (englisch: committed), wenn er endgültig ist. Erst dann wird sein Befehl
        ausgeführt.
term-ballot = Ballot
    .text = In Paxos die eindeutige Nummer eines Versuchs, einen Wert wählen zu lassen. Ein
        Proposer sammelt zuerst von einer Mehrheit der Knoten die Zusage, keinen niedrigeren Ballot
        mehr anzunehmen.
term-view = View
    .text = In PBFT der nummerierte Zeitraum, in dem ein Knoten der Primary ist. Warten die Knoten zu
        lange auf eine Entscheidung, wird durch einen View-Wechsel der nächste Knoten zum Primary.
term-om = OM
    .text = Der Algorithmus für „mündliche Nachrichten“ (oral messages) von Lamport, Shostak und
        Pease (1982). Bei OM(m) geben die Leutnants m Runden lang weiter, was sie gehört haben, und
        entscheiden dann, indem sie Ebene für Ebene Mehrheiten bilden. In jeder dieser Abstimmungen
        zählt ein General nur einmal, egal wie oft seine Nachricht weitergegeben wurde.
term-branch = Zweig (bei OM)
    .text = Alle Berichte, die ein Leutnant darüber erhält, was ein anderer Leutnant gesagt hat. Sie
        stammen aus einem kleineren Lauf von OM, in dem dieser andere Leutnant der Befehlshaber ist.
        Ihr Ergebnis zählt als eine Stimme.
term-sm = SM
    .text = Der Algorithmus mit signierten Nachrichten („signed messages“) von Lamport, Shostak und
        Pease (1982). Jeder General signiert die Befehle, die er sendet oder weitergibt. Alle können
        eine Signatur prüfen, aber niemand kann die eines loyalen Generals fälschen.
term-reduction = Reduktion
    .text = Ein Beweis, dass eine Lösung für ein Problem auch ein anderes lösen würde. Ist das
        zweite Problem unlösbar, gilt das also auch für das erste.
term-flat = jede Nachricht zählen
    .text = Eine einfachere, aber fehlerhafte Alternative zur Entscheidungsregel von OM, bei der
        jede empfangene Nachricht als eine Stimme zählt. Eine Lüge, die einen Leutnant fünfmal
        erreicht, zählt also fünfmal.
term-fixed_point = Fixpunkt, Zyklus
    .text = Ein Fixpunkt ist ein Zustand des Netzes, der sich in weiteren Runden nicht mehr ändert.
        Die Knoten müssen sich dabei nicht einig sein. In einem Zyklus durchläuft das Netz immer
        wieder dieselben Zustände.
term-oracle = Beobachter
    .text = Ein gedachter Zuschauer, der den Zustand aller Knoten gleichzeitig sieht. Kein Knoten
        hat diesen Überblick, denn jeder kennt nur seinen eigenen Zustand und die Nachrichten, die
        er empfangen hat.
term-flp = FLP
    .text = Der Unmöglichkeitssatz von Fischer, Lynch und Paterson (1985). Er besagt, dass kein
        deterministischer Algorithmus Konsens garantieren kann, wenn Nachrichten beliebig lange
        brauchen dürfen und auch nur ein Knoten ausfallen kann.
term-coin = Münze
    .text = Eine zufällige Wahl zwischen Werten in einem randomisierten Algorithmus. Bei lokalen
        Münzen wirft jeder Knoten seine eigene. Bei einer gemeinsamen Münze sehen alle Knoten
        dasselbe Ergebnis.
term-gossip = Gossip
    .text = Ein Verfahren zum Verbreiten von Informationen, bei dem jeder Knoten neue Nachrichten an
        einige andere weitergibt, die dann dasselbe tun. Bei Push sendet ein Knoten Neuigkeiten
        unaufgefordert, bei Pull fragt er andere Knoten danach.
term-double_spend = Doppelausgabe (Double Spend)
    .text = Ein Angriff, bei dem dasselbe Geld zweimal ausgegeben wird. Zum Beispiel bezahlt der
        Angreifer einen Händler, wartet auf die Lieferung und bringt das Netz dann dazu, stattdessen
        eine widersprüchliche Zahlung anzuerkennen.
term-version = Version
    .text = Eine der beiden widersprüchlichen Zahlungen bei einer Doppelausgabe. Beide tragen
        dieselbe Nummer, deshalb nennt Bivouac sie Version A und Version B.
term-sybil = Sybil-Angriff
    .text = Ein Angriff, bei dem ein Teilnehmer viele falsche Identitäten anlegt, um die anderen zu
        überstimmen. Proof of Work schützt davor, weil der Einfluss von der Rechenleistung abhängt
        und nicht von der Zahl der Identitäten.
term-block = Block, Kette
    .text = Ein Block enthält eine Liste von Zahlungen und einen Verweis auf den vorigen Block.
        Folgt man diesen Verweisen zurück bis zum ersten Block, erhält man eine Kette.
term-proof_of_work = Proof of Work
    .text = Ein Verfahren, das bestimmt, wer den nächsten Block anhängen darf. Die Miner suchen um
        die Wette einen Block, dessen Hash (ein kurzer Fingerabdruck seines Inhalts) unter einem
        Zielwert liegt. Das erfordert viele Versuche, das Ergebnis lässt sich aber leicht prüfen.
        Jeder Versuch kann gewinnen, deshalb simuliert Bivouac die Suche als Lotterie.
term-nonce = Nonce
    .text = Eine Zahl in einem Block, die der Miner frei wählen kann. Jede Nonce ergibt einen
        anderen Hash. Der Miner probiert deshalb eine nach der anderen aus, bis der Hash unter dem
        Zielwert liegt.
term-hash_power = Rechenleistung
    .text = Die Zahl der Hashes, die ein Miner pro Sekunde berechnen kann. Ein Miner mit 10 % der
        gesamten Rechenleistung findet etwa 10 % der Blöcke.
term-fork = Fork
    .text = Eine Stelle, an der sich eine Kette verzweigt, weil zwei Blöcke auf demselben Vorgänger
        aufbauen. Gibt ein Knoten seinen Zweig zugunsten eines längeren auf, nennt man das eine
        Reorganisation.
term-stale = verwaister Block
    .text = Ein gültiger Block, der nicht zur längsten Kette gehört, weil sich ein anderer Zweig
        eines Forks durchgesetzt hat (englisch: stale block). Seine Zahlungen zählen nur, wenn sie
        auch in der längsten Kette stehen.
term-confirmation = Bestätigung
    .text = Eine Zahlung erhält ihre erste Bestätigung, wenn sie in einen Block aufgenommen wird,
        und eine weitere mit jedem Block, der darauf aufbaut. Je mehr Bestätigungen sie hat, desto
        schwerer lässt sie sich rückgängig machen.
term-finality = Endgültigkeit
    .text = Die Garantie, dass ein bestätigter Block nie ersetzt wird. Proof of Work bietet sie nur
        mit einer gewissen Wahrscheinlichkeit: Solange ehrliche Miner die Mehrheit der
        Rechenleistung haben und sich Blöcke schnell verbreiten, wird es mit jeder Bestätigung
        unwahrscheinlicher, dass der Block ersetzt wird. Ausgeschlossen ist es aber nie.
term-selfish_mining = eigennütziges Mining (Selfish Mining)
    .text = Eine Strategie, bei der ein Miner seine neuen Blöcke geheim hält und genau dann
        veröffentlicht, wenn dadurch Blöcke ehrlicher Miner verwaisen. Mit genug Rechenleistung
        erhält er so mehr als seinen fairen Anteil an den Blöcken der Kette.
term-seed = Seed
    .text = Die Zahl, die alle zufälligen Entscheidungen in einem Lauf festlegt. Dasselbe Szenario
        mit demselben Seed ergibt immer denselben Lauf.
term-digest = Digest
    .text = Ein kurzer Fingerabdruck, der aus allen Ereignissen eines Laufs berechnet wird. Durch
        einen Vergleich der Digests kannst du prüfen, ob zwei Läufe identisch sind.
