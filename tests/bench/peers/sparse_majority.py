"""The synchronous majority on a grid in scipy: sparse_majority.py SIDE RUNS.

It prints the processor time of its runs in ms, and their mean number of rounds. The matrix is built
once, and that is not timed.
"""

import sys
import time

import numpy
from scipy import sparse

side, runs = map(int, sys.argv[1:])
line = sparse.eye_array(side, k=1) + sparse.eye_array(side, k=-1)
# A node's own value counts a little more than a vote, so that it wins a tie.
matrix = (sparse.kronsum(line, line) + 1.5 * sparse.eye_array(side * side)).tocsr()
matrix = matrix.astype(numpy.float32)
random = numpy.random.default_rng(1)

rounds = 0
start = time.process_time()
for _ in range(runs):
    x = (2 * random.integers(2, size=side * side) - 1).astype(numpy.float32)
    recent = []
    while (state := x.tobytes()) not in recent:
        recent = [*recent[-1:], state]
        x = numpy.sign(matrix @ x)
        rounds += 1
print(1000 * (time.process_time() - start), rounds / runs)
