"""Random numbers from the host, also after `random.seed`.

It lacks `token_urlsafe` and `compare_digest`.
"""

from random import SystemRandom

_shared = SystemRandom()
choice, randbits = _shared.choice, _shared.getrandbits


def randbelow(n):
    return _shared.randrange(n)


def token_bytes(nbytes=32):
    return randbits(8 * nbytes).to_bytes(nbytes)


def token_hex(nbytes=32):
    return token_bytes(nbytes).hex()
