## The editor.

editor-run = Ausführen
editor-editor = Programm in Python
editor-keys = Strg+Eingabe. Escape und Tab verlassen den Editor.
editor-library = Programm öffnen
editor-uncalled =
    Niemand ruft { $name }() auf. Peers rufen nur start, receive, end_round, wake, recover, request
    und show auf.
editor-line = Zeile { $line }
editor-strike = Streichen
editor-put-back = Wieder einsetzen
editor-struck =
    Diese Zeile und ihr Block laufen nicht. Wozu ist die Zeile da? Prüfe das Programm jetzt.
editor-never-ran = Sie lief nicht.
editor-ran =
    Sie lief in { $times } { $times ->
        [one] Moment
       *[other] Momenten
    }.
editor-moment = Moment { $position } von { $all }: { $who }
editor-moment-before = Voriger Moment
editor-moment-after = Nächster Moment
editor-variables = Variablen: { $who }
editor-changed = geändert
editor-printed = Ausgabe
editor-failing = Mit Einstellungen, bei denen es scheitert
editor-after-gossip = Über eine doppelte Zahlung entscheiden lassen
editor-without-gossip = Ohne Gossip ausführen
editor-payments =
    Nach dem Gossip führt jeder Peer das Programm für jede Zahlung ohne Übereinstimmung einmal aus.
    me.input ist die Version, die der Peer hält, oder None. Jeder Peer muss me.decide aufrufen.
editor-ring =
    .title = Der Ring aus sechs
    .begin = Zeigen, warum drei Peers mit einem, der lügt, nicht fertigwerden
    .explain =
        Diese sechs Peers sind zwei Kopien deiner drei, in einem Ring. Peer 0 und 3 laufen beide als
        Peer 0, Peer 1 und 4 als Peer 1, Peer 2 und 5 als Peer 2. Zwei Nachbarn sehen dasselbe wie
        unter drei Peers, von denen der dritte lügt. Dein Programm müsste das Problem also für je
        zwei Nachbarn lösen. Ohne Signaturen kann das kein Programm (Fischer, Lynch, Merritt, 1986).
    .kept = { CAPITALIZE($one) } und { $other }: Alle Eigenschaften gelten.
    .agreement =
        { CAPITALIZE($one) } und { $other }: Übereinstimmung verletzt. Sie entscheiden sich für
        verschiedene Werte.
    .validity =
        { CAPITALIZE($one) } und { $other }: Gültigkeit verletzt. Sie entscheiden sich für einen
        ungültigen Wert.
    .termination =
        { CAPITALIZE($one) } und { $other }: Terminierung verletzt. Nicht beide entscheiden sich.
editor-help =
    .title = Was ein Programm verwenden kann
    .lesson = Eine Lektion: Schritt für Schritt ein Programm schreiben
    .guide = Die Anleitung mit Beispielen (auf Englisch)
editor-api-handlers = Funktionen, die du schreibst. Jeder Peer ruft sie auf.
    .start = einmal, am Anfang
    .receive = wenn eine Nachricht angekommen ist
    .end_round = wenn keine Nachricht dieser Runde mehr ankommen kann
    .wake = wenn die Zeit von wake_in vorbei ist
    .show = gibt ein Dictionary mit dem Zustand zurück, den die Seite zeigt
editor-api-actions = Was ein Peer tun kann
    .send = sendet Peer 2 einen Wert
    .send_fields = sendet eine Nachricht mit einer Art und Feldern
    .broadcast = sendet allen Nachbarn und sich selbst
    .decide = entscheidet sich, ein für alle Mal
    .toss = wirft eine Münze: 'a' oder 'b'
    .wake_in = ruft nach 50 ms wake(me, 'late') auf
    .cancel = bricht diesen Timer ab
    .silent = die Nachbarn, von denen keine Nachricht der Runde 1 kam
    .sign = der Wert mit seiner Unterschrift, die niemand fälschen kann
editor-api-attributes = Was er weiß
    .id = seine Nummer, die Zahl der Peers und der fehlerhaften darunter
    .input = der Wert, mit dem er beginnt, und alle Werte
    .neighbours = die Peers, zu denen er eine Verbindung hat
    .round = die Runde seiner Nachrichten, und die Zeit in ms
    .value = der Wert, den die Seite beim Peer zeigt; du kannst ihn ändern
    .votes = oder ein anderer Name: deine eigenen Variablen
editor-api-message = Was eine Nachricht enthält
    .sender = wer sie gesendet hat, und den Wert
    .round = ihre Runde, und ihre Nummer unter denen an diesen Peer
    .about = oder ein anderer Name: Weiteres, wie in me.send(2, 'a', about=1)
