"""The types of `me`, a message and a command, for completion and type checks in editors.

A program may import them: `from bivouac import Message, Node`, then `def start(me: Node)`.
"""

from typing import Any, NamedTuple, Protocol


class Message(Protocol):
    """What `receive` gets. It also has the fields that its sender gave it."""

    sender: int
    """The node that sent it."""
    value: Any
    """Its value, or None."""
    round: Any
    """The round in which it was sent, or the field of this name."""
    phase: Any
    """1 for the sender's first message to this node in the round, or the field of this name."""
    signers: list[int]
    """The nodes that have signed its value, in order."""

    def __getattr__(self, name: str) -> Any: ...


class Node(Protocol):
    """The node that runs the program. Any other attribute is the program's own variable."""

    id: int
    """Its number, from 0 to `n - 1`."""
    n: int
    """The number of nodes."""
    f: int
    """The number of faulty nodes to tolerate."""
    input: Any
    """The value that it starts with."""
    values: list[Any]
    """The values of the scenario, such as `['a', 'b']`."""
    neighbours: list[int]
    """The nodes that it is connected to."""
    now: float
    """The milliseconds since the program started."""
    rounds: int
    """The most rounds for which `end_round` runs."""
    value: Any
    """The value that it holds, which the page shows. A program can change it."""
    round: int
    """The round of the messages that it sends. A program can change it."""
    disk: Any
    """The only variable that survives a crash. It is None at first."""

    def send(self, to: int, value: Any = None, **fields: Any) -> None:
        """Sends a value, fields or both to one node."""

    def broadcast(self, value: Any = None, **fields: Any) -> None:
        """Sends a value, fields or both to all neighbours and to itself."""

    def reply(self, command: Any, result: Any = None) -> None:
        """Answers the command of a client."""

    def decide(self, value: Any) -> None:
        """Decides. A node cannot change its decision."""

    def wake_in(self, ms: float, name: Any = None) -> None:
        """Sets a timer. After so many milliseconds `wake(me, name)` runs."""

    def cancel(self, name: Any = None) -> None:
        """Cancels all timers of this name."""

    def toss(self) -> Any:
        """Tosses a fair coin: the first or the second of `values`."""

    def silent(self, round: int) -> list[int]:
        """The neighbours from which no message of this round has come."""
        ...

    def sign(self, value: Any) -> Any:
        """The value or message with its signature, which nobody can forge."""

    def __getattr__(self, name: str) -> Any: ...

    def __setattr__(self, name: str, value: Any) -> None: ...


class ClientCommand(NamedTuple):
    """What `request` gets from a client."""

    client: int
    """The id of the client, from `me.n`."""
    number: int
    """Its number among the commands of that client, from 1."""
    operation: Any
    """What it asks for, such as `('put', 'x', 'kqz')`."""
