"""Runs votes.py in CPython, with a list in place of the network."""

from types import SimpleNamespace

from votes import receive, start

queue = []
me = SimpleNamespace(send=lambda to, **fields: queue.append(SimpleNamespace(**fields)))
start(me)
while queue:
    receive(me, queue.pop())
