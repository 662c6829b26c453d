"""`maxsize`, `setrecursionlimit`, and two streams, which both go to the printed lines.

It lacks all else, such as `argv`, `exit` and `stdin`.
"""

maxsize = 2**63 - 1


class _Stream:
    def write(self, text):
        print(text, end="")
        return len(text)

    def flush(self):
        pass


stdout = stderr = _Stream()


# The limit of the interpreter stays.
def setrecursionlimit(limit):
    pass
