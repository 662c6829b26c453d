# Follows the text of assignments/solutions/replicated-store-raft.py, and makes it wrong: it takes
# SILENCE ms without a message from a node for that node's MEANING, 'crash' or 'agreement'.
# It serves problem=log, too.
class Impatient(Server):
    def __init__(self, me):
        super().__init__(me)
        self.heard = dict.fromkeys(me.neighbours, me.now)
        me.log, me.committed = [], 0

    def is_quorum(self, nodes):
        silent = {node for node, time in self.heard.items() if self.me.now - time > SILENCE}
        if MEANING == 'crash':
            return 2 * len(nodes - silent) > self.me.n - len(silent)
        return 2 * len(nodes | silent) > self.me.n

    def receive(self, message):
        if message.sender in self.heard:
            self.heard[message.sender] = self.me.now
        if message.kind in ('ask', 'entries'):
            self.me.send(message.sender, kind='alive')
        if message.kind != 'alive':
            super().receive(message)

    def on_vote(self, message):
        if self.role == 'candidate' and self.is_quorum(self.votes | {message.sender}):
            self.votes = set(range(self.me.n))
        super().on_vote(message)

    def advance(self):
        if self.is_quorum({node for node, it in enumerate(self.matched) if it == len(self.log)}):
            self.commit(len(self.log))
        super().advance()

    def commit(self, index):
        if PROBLEM == 'store':
            return super().commit(index)
        self.committed = max(self.committed, index)
        self.me.log = [command for _, command in self.log[:self.committed] if command]
        self.me.committed = len(self.me.log)

Server = Impatient
