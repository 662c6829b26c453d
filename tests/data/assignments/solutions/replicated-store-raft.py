# Raft, as a class. Reads go through the log, too.
import random

class Server:
    def __init__(self, me):
        self.me = me
        self.term, self.voted_for, self.log = me.disk or (0, None, [])
        self.role, self.leader, self.committed = 'follower', None, 0
        self.data, self.results = {}, {}
        self.wait()

    def wait(self):
        self.me.cancel('timer')
        self.me.wake_in(75 if self.role == 'leader' else random.randint(150, 300), 'timer')

    def term_at(self, index):
        return self.log[index - 1][0] if 0 < index <= len(self.log) else 0

    def timer(self):
        if self.role == 'leader':
            self.replicate()
        else:
            self.term, self.voted_for = self.term + 1, self.me.id
            self.role, self.leader, self.votes = 'candidate', None, set()
            last = (self.term_at(len(self.log)), len(self.log))
            self.me.broadcast(kind='ask', term=self.term, last=last)
        self.wait()

    def request(self, command):
        if command in self.results:
            self.me.reply(command, self.results[command])
        elif self.role != 'leader':
            if self.leader is not None:
                self.me.send(self.leader, kind='forward', term=self.term, command=command)
        elif (self.term, command) not in self.log:
            self.add(command)

    def add(self, command):
        self.log.append((self.term, command))
        self.matched[self.me.id] = len(self.log)
        self.replicate()
        self.advance()

    def replicate(self):
        for node in self.me.neighbours:
            index = self.matched[node]
            self.me.send(node, kind='entries', term=self.term, index=index,
                         entries=self.log[index:], committed=self.committed)

    def advance(self):
        index = sorted(self.matched)[(self.me.n - 1) // 2]
        if self.term_at(index) == self.term:
            self.commit(index)

    def commit(self, index):
        for _, command in self.log[self.committed:index]:
            if command is not None and command not in self.results:
                kind, key, *text = command.operation
                if kind != 'get':
                    self.data[key] = (self.data.get(key, '') if kind == 'append' else '') + text[0]
                self.results[command] = self.data.get(key)
                if self.role == 'leader':
                    self.me.reply(command, self.results[command])
        self.committed = max(self.committed, index)

    def on_forward(self, message):
        self.request(message.command)

    def on_ask(self, message):
        is_current = message.last >= (self.term_at(len(self.log)), len(self.log))
        if is_current and self.voted_for in (None, message.sender):
            self.voted_for = message.sender
            self.me.send(message.sender, kind='vote', term=self.term)
            self.wait()

    def on_vote(self, message):
        if self.role == 'candidate':
            self.votes.add(message.sender)
            if 2 * len(self.votes) > self.me.n:
                self.role, self.matched = 'leader', [0] * self.me.n
                self.wait()
                self.add(None)

    def on_entries(self, message):
        # The leader sends all after the last entry that this node has confirmed in this term.
        self.role, self.leader = 'follower', message.sender
        self.wait()
        index = message.index
        for entry in message.entries:
            index += 1
            if self.term_at(index) != entry[0]:
                self.log[index - 1:] = [entry]
        self.commit(min(message.committed, index))
        if message.entries:
            self.me.send(message.sender, kind='stored', term=self.term, index=index)

    def on_stored(self, message):
        if self.role == 'leader' and message.index > self.matched[message.sender]:
            self.matched[message.sender] = message.index
            self.advance()

    def receive(self, message):
        if message.term > self.term:
            self.term, self.voted_for = message.term, None
            self.role, self.leader = 'follower', None
        if message.term == self.term:
            getattr(self, 'on_' + message.kind)(message)

def start(me):
    global server
    server = Server(me)

def save(me):
    me.disk = (server.term, server.voted_for, server.log)

def wake(me, name):
    server.timer()
    save(me)

def request(me, command):
    server.request(command)
    save(me)

def receive(me, message):
    server.receive(message)
    save(me)
