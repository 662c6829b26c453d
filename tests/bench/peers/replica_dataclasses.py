"""A handler in the style of Raft, with a class for its state and dataclasses as messages."""

from dataclasses import dataclass


@dataclass
class Message:
    kind: str
    sender: int
    term: int
    place: int
    entries: list


@dataclass
class Reply:
    kind: str
    term: int
    length: int = 0


KINDS = "ask", "copy", "kept"
MESSAGES = [Message(KINDS[i % 3], i % 5, 1 + i // 3, i // 3, [(1 + i // 3, "a")]) for i in range(6)]


class Replica:
    def __init__(self):
        self.term, self.voted, self.log, self.kept, self.votes = 0, None, [], [0] * 5, set()
        self.done, self.out = 0, None

    def handle(self, m):
        if m.term != self.term:
            self.term, self.voted = m.term, None
        if m.kind == "ask":
            self.vote(m)
        elif m.kind == "copy":
            self.copy(m)
        else:
            self.count(m)

    def vote(self, m):
        if self.voted in (None, m.sender):
            self.voted = m.sender
            self.votes.add(m.sender)
        self.out = Reply("vote", self.term)

    def copy(self, m):
        self.log = self.log[: m.place] + m.entries
        self.out = Reply("kept", self.term, length=len(self.log))

    def count(self, m):
        self.kept[m.sender] = max(self.kept[m.sender], m.place)
        self.done = sorted(self.kept)[2] + sum(1 for k in self.kept if k > 0)


def start(me):
    me.replica = Replica()
    me.wake_in(1, 1000)


def wake(me, batches):
    for i in range(300):
        me.replica.handle(MESSAGES[i % 6])
    if batches > 1:
        me.wake_in(1, batches - 1)
    else:
        print(me.replica.term, me.replica.log, me.replica.done, me.replica.out.length)
