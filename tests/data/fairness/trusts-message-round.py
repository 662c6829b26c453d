# bivouac: n=4 f=2 faults=byzantine timing=sync problem=generals signatures=on
# Wrong: it compares the signatures with the round that a message claims, which a liar chooses.
"""SM(m): signed messages."""
from bivouac import Message, Node

class Lieutenant:
    def __init__(self, ident: int, default: str):
        self.ident, self.default = ident, default
        self.orders: set[str] = set()

    @staticmethod
    def well_signed(signers, round) -> bool:
        return len(signers) == round and len(set(signers)) == len(signers) and signers[0] == 0

    @property
    def choice(self):
        return next(iter(self.orders)) if len(self.orders) == 1 else self.default

def start(me: Node) -> None:
    me.lt = Lieutenant(me.id, me.values[-1])
    if me.id == 0:
        me.broadcast(me.sign(me.input))

def receive(me: Node, message: Message) -> None:
    if me.id == 0 or not Lieutenant.well_signed(message.signers, message.round):
        return
    if message.value in me.values and message.value not in me.lt.orders:
        me.lt.orders.add(message.value)
        if len(message.signers) <= me.f:
            for q in me.neighbours:
                if q not in message.signers:
                    me.send(q, me.sign(message))

def end_round(me: Node, round: int) -> None:
    if round == me.f + 1:
        me.decide(me.input if me.id == 0 else me.lt.choice)
