# FloodSet as a generator. Paused generators and attributes of functions must survive the garbage
# collections between two handlers.
import heapq
import json
from functools import cache


@cache
def encode(values):
    return json.dumps(sorted(values))


def gather(me, inbox, number):
    while len(arrived := [m for m in inbox if m.round == number]) < me.n:
        message = yield
        inbox.append(message)
    for m in arrived:
        gather.calls.append(m.sender)
    return {value for m in arrived for value in json.loads(m.known)}


gather.calls = []


def floodset(me):
    known, inbox = {me.input}, []
    for number in range(1, me.f + 9):
        me.broadcast(round=number, known=encode(frozenset(known)))
        heard = yield from gather(me, inbox, number)
        known |= heard
    assert len(gather.calls) == me.n * number
    me.decide(heapq.nsmallest(1, known)[0])
    yield


def start(me):
    me.protocol = floodset(me)
    next(me.protocol)


def receive(me, message):
    me.protocol.send(message)
