"""Blocks flood a random graph: python flood.py heapq|simpy NODES LINKS BLOCKS prints how many
messages were sent. A block is found every 2 s on average, and a message takes 56 to 84 ms."""

import heapq
import itertools
import random
import sys

nodes, links, blocks = map(int, sys.argv[2:])
random.seed(1)
pairs = set()
while len(pairs) < links:
    pairs.add(frozenset(random.sample(range(nodes), 2)))
neighbours = [[] for _ in range(nodes)]
for one, other in pairs:
    neighbours[one].append(other)
    neighbours[other].append(one)
times = itertools.accumulate(random.expovariate(1 / 2000) for _ in range(blocks))
found = [(time, random.randrange(nodes), -1, block) for block, time in enumerate(times)]
seen = [set() for _ in range(nodes)]


def with_heapq():
    queue, sent = list(found), 0
    while queue:
        now, node, sender, block = heapq.heappop(queue)
        if block not in seen[node]:
            seen[node].add(block)
            for to in neighbours[node]:
                if to != sender:
                    sent += 1
                    heapq.heappush(queue, (now + 56 + 28 * random.random(), to, node, block))
    return sent


def with_simpy():
    """A message is a timeout with a callback, which is faster than a process."""
    import simpy

    clock, sent = simpy.Environment(), 0

    def receive(event):
        nonlocal sent
        node, sender, block = event.value
        if block not in seen[node]:
            seen[node].add(block)
            for to in neighbours[node]:
                if to != sender:
                    sent += 1
                    message = clock.timeout(56 + 28 * random.random(), (to, node, block))
                    message.callbacks.append(receive)

    for time, *message in found:
        clock.timeout(time, message).callbacks.append(receive)
    clock.run()
    return sent


print({"heapq": with_heapq, "simpy": with_simpy}[sys.argv[1]]())
