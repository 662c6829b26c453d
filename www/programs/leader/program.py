# Peer 0 tells all others what to decide. They trust it.
# This copes with any faulty peer except peer 0.

def start(me):
    if me.id == 0:
        me.broadcast(me.input)

def receive(me, message):
    if message.sender == 0:
        me.decide(message.value)
