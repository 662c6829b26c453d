# Paxos for one decision: Lamport, "The Part-Time Parliament", 1998.
# It copes with crashes of fewer than half of the peers, and with lost and slow messages.
# Only peers 0 and 1 propose, each at most TRIES times. If both crash, there may be no decision.
# Each proposal has a number that no other one has.

TRIES = 30

def start(me):
    me.promised = 0
    me.accepted = 0
    me.vote = None
    me.number = 0
    me.tries = 0
    me.voters = {}
    if me.id < 2:
        propose(me)

def propose(me):
    me.number = (max(me.number, me.promised) // me.n + 1) * me.n + me.id
    me.promises = {}
    me.tries += 1
    me.broadcast(kind='prepare', number=me.number)
    me.wake_in(60 + 45 * me.id + 5 * me.tries, 'again')

def wake(me, name):
    if me.tries < TRIES:
        propose(me)

def receive(me, message):
    number = message.number
    if message.kind == 'prepare' and number > me.promised:
        me.promised = number
        me.send(message.sender, me.vote, kind='promise', number=number, accepted=me.accepted)
    elif message.kind == 'promise' and number == me.number:
        me.promises[message.sender] = (message.accepted, message.value)
        if len(me.promises) == me.n // 2 + 1:
            # The value of the latest proposal that one of them has accepted must stay.
            accepted, value = max(me.promises.values(), key=lambda promise: promise[0])
            me.broadcast(value if accepted else me.input, kind='accept', number=number)
    elif message.kind == 'accept' and number >= me.promised:
        me.promised = me.accepted = number
        me.vote = message.value
        me.broadcast(message.value, kind='accepted', number=number)
    elif message.kind == 'accepted':
        voters = me.voters.setdefault(number, set())
        voters.add(message.sender)
        if len(voters) > me.n // 2:
            me.decide(message.value)
