"""Runs one of the programs replica_*.py in CPython, with a list in place of the timers."""

import sys
from importlib import import_module


class Node:
    def wake_in(self, _ms, name):
        timers.append(name)


program = import_module(sys.argv[1])
timers = []
me = Node()
program.start(me)
while timers:
    program.wake(me, timers.pop())
