"""The synchronous voter model in numpy: voter_model.py NODES DEGREE ROUNDS RUNS BATCH.

It computes BATCH runs in one array. It prints the processor time of its loops in ms, and the mean
share of the more common value at the end.
"""

import sys
import time

import numpy

nodes, degree, rounds, runs, batch = map(int, sys.argv[1:])
random = numpy.random.default_rng(1)
# A random regular graph: each permutation and its inverse give every node two neighbours.
permutations = [random.permutation(nodes) for _ in range(degree // 2)]
graph = numpy.stack(permutations + [numpy.argsort(it) for it in permutations], axis=1)
neighbours = numpy.concatenate([graph + nodes * copy for copy in range(batch)]).ravel()
size = nodes * batch
first = numpy.arange(size) * degree

shares = []
start = time.process_time()
for _ in range(runs // batch):
    values = random.integers(2, size=size, dtype=numpy.uint8)
    for _ in range(rounds):
        drawn = random.integers(degree, size=size, dtype=numpy.uint16)
        values = values.take(neighbours.take(first + drawn))
        if values.all() or not values.any():
            break
    shares.extend(max(share, 1 - share) for share in values.reshape(batch, nodes).mean(axis=1))
print(1000 * (time.process_time() - start), numpy.mean(shares))
