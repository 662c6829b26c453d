"""The types of `me`, a message and a command, for completion and type checks in editors.

A program may import them: `from bivouac import Message, Node`, then `def start(me: Node)`.
"""

from typing import Any, NamedTuple, Protocol


class Message(Protocol):
    """The message that `receive` gets. Fields that the sender added are attributes too."""

    sender: int
    """The id of the node that sent the message."""
    value: Any
    """The value of the message, or None if it has none."""
    round: Any
    """The round in which the message was sent, unless the sender set a field `round`."""
    phase: Any
    """Counts the sender's messages to this node in the round, from 1, unless set as a field."""
    signers: list[int]
    """The ids of the nodes that have signed the value, in order."""

    def __getattr__(self, name: str) -> Any: ...


class Node(Protocol):
    """The type of `me`, the node that runs the program. A program may add its own attributes."""

    id: int
    """This node's id, from 0 to `n - 1`."""
    n: int
    """The number of nodes."""
    f: int
    """The number of faulty nodes to tolerate."""
    input: Any
    """The value with which this node starts."""
    values: list[Any]
    """The values of the scenario, such as `['a', 'b']`."""
    neighbours: list[int]
    """The ids of the nodes that this node is linked to."""
    now: float
    """The milliseconds since the program started."""
    rounds: int
    """The maximum number of rounds, and so of calls of `end_round`."""
    value: Any
    """The value that this node holds, which the page shows. A program can change it."""
    round: int
    """The round that is stamped on outgoing messages. A program can change it."""
    disk: Any
    """The only variable that survives a crash. It is None at first."""

    def send(self, to: int, value: Any = None, **fields: Any) -> None:
        """Sends a message with a value, named fields or both to the node `to`."""

    def broadcast(self, value: Any = None, **fields: Any) -> None:
        """Sends a message to all neighbours and to this node itself."""

    def reply(self, command: Any, result: Any = None) -> None:
        """Sends `result` to the client that requested `command`."""

    def decide(self, value: Any) -> None:
        """Decides `value`. It is an error to decide a different value later."""

    def wake_in(self, ms: float, name: Any = None) -> None:
        """Sets a timer, so that `wake(me, name)` runs after `ms` milliseconds."""

    def cancel(self, name: Any = None) -> None:
        """Cancels all timers of this name."""

    def toss(self) -> Any:
        """Tosses a fair coin, and returns the first or the second of `values`."""

    def silent(self, round: int) -> list[int]:
        """The ids of the neighbours from which no message of `round` has arrived."""
        ...

    def sign(self, value: Any) -> Any:
        """Returns a value or message with this node's signature, which nobody can forge."""

    def __getattr__(self, name: str) -> Any: ...

    def __setattr__(self, name: str, value: Any) -> None: ...


class ClientCommand(NamedTuple):
    """The command of a client, which the handler `request` gets."""

    client: int
    """The id of the client. Client ids start at `me.n`."""
    number: int
    """The command's number among those of its client, starting at 1."""
    operation: Any
    """The requested operation, such as `('put', 'x', 'kqz')`."""
