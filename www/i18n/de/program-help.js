// What a reader's program can use, in German. Frames have no editor and leave this out.

export const help = {
  title: 'Was ein Programm verwenden kann',
  parts: [
    {
      title: 'Funktionen, die du schreibst. Jeder Peer ruft sie auf.',
      entries: {
        'start(me)': 'einmal, am Anfang',
        'receive(me, message)': 'wenn eine Nachricht angekommen ist',
        'end_round(me, round)': 'wenn keine Nachricht dieser Runde mehr ankommen kann',
        'wake(me, name)': 'wenn die Zeit von wake_in vorbei ist',
        'show(me)': 'gibt ein Dictionary mit dem Zustand zurück, den die Seite zeigt',
      },
    },
    {
      title: 'Was ein Peer tun kann',
      entries: {
        "me.send(2, 'a')": 'sendet Peer 2 einen Wert',
        "me.send(2, kind='ask', term=1)": 'sendet eine Nachricht mit einer Art und Feldern',
        "me.broadcast('a')": 'sendet allen Nachbarn und sich selbst',
        "me.decide('a')": 'entscheidet sich, ein für alle Mal',
        'me.toss()': "wirft eine Münze: 'a' oder 'b'",
        "me.wake_in(50, 'late')": "ruft nach 50 ms wake(me, 'late') auf",
        "me.cancel('late')": 'bricht diesen Timer ab',
        'me.silent(1)': 'die Nachbarn, von denen keine Nachricht der Runde 1 kam',
        "me.sign('a')": 'der Wert mit seiner Unterschrift, die niemand fälschen kann',
      },
    },
    {
      title: 'Was er weiß',
      entries: {
        'me.id, me.n, me.f': 'seine Nummer, die Zahl der Peers und der fehlerhaften darunter',
        'me.input, me.values': 'der Wert, mit dem er beginnt, und alle Werte',
        'me.neighbours': 'die Peers, zu denen er eine Verbindung hat',
        'me.round, me.now': 'die Runde seiner Nachrichten, und die Zeit in ms',
        'me.value': 'der Wert, den die Seite beim Peer zeigt; du kannst ihn ändern',
        'me.votes': 'oder ein anderer Name: deine eigenen Variablen',
      },
    },
    {
      title: 'Was eine Nachricht enthält',
      entries: {
        'message.sender, message.value': 'wer sie gesendet hat, und den Wert',
        'message.round, message.phase': 'ihre Runde, und ihre Nummer unter denen an diesen Peer',
        'message.about': "oder ein anderer Name: Weiteres, wie in me.send(2, 'a', about=1)",
      },
    },
  ],
  lesson: 'Eine Lektion: Schritt für Schritt ein Programm schreiben',
  guide: 'Die Anleitung mit Beispielen (auf Englisch)',
};
