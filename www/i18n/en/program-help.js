// What a reader's program can use, in English. Frames have no editor and leave this out.

export const help = {
  title: 'What a program can use',
  /** @type {{ title: string, entries: Record<string, string | undefined> }[]} */
  parts: [
    {
      title: 'Functions that you write. Each peer calls them.',
      entries: {
        'start(me)': 'once, at the start',
        'receive(me, message)': 'when a message has arrived',
        'end_round(me, round)': 'when no message of this round can arrive any more',
        'wake(me, name)': 'when the time of wake_in is over',
        'show(me)': 'returns a dictionary with the state that the page shows',
      },
    },
    {
      title: 'What a peer can do',
      entries: {
        "me.send(2, 'a')": 'sends a value to peer 2',
        "me.send(2, kind='ask', term=1)": 'sends a message with a kind and fields',
        "me.broadcast('a')": 'sends it to all neighbours and to itself',
        "me.decide('a')": 'decides, once and for all',
        'me.toss()': "tosses a coin: 'a' or 'b'",
        "me.wake_in(50, 'late')": "calls wake(me, 'late') after 50 ms",
        "me.cancel('late')": 'cancels this timer',
        'me.silent(1)': 'the neighbours from whom no message of round 1 has come',
        "me.sign('a')": 'the value with its signature, which nobody can forge',
      },
    },
    {
      title: 'What it knows',
      entries: {
        'me.id, me.n, me.f': 'its number, the number of peers, and how many of them may be faulty',
        'me.input, me.values': 'the value that it starts with, and all values',
        'me.neighbours': 'the peers to which it has a connection',
        'me.round, me.now': 'the round of its messages, and the time in ms',
        'me.value': 'the value that the page shows at the peer; you can change it',
        'me.votes': 'or any other name: your own variables',
      },
    },
    {
      title: 'What a message has',
      entries: {
        'message.sender, message.value': 'who sent it, and the value',
        'message.round, message.phase':
          'its round, and its phase: 1 for the sender’s first message ' +
          'to this peer in the round, 2 for the second',
        'message.about': "or any other name: what you sent with it, as in me.send(2, 'a', about=1)",
      },
    },
  ],
  lesson: 'A lesson: write a program step by step',
  guide: 'The guide with examples',
};
