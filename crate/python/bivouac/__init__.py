"""Runs consensus algorithms, one or thousands of times, and plays them in a notebook.

    run(alg="om", n=7, t=2).verdict

The same settings give the same run here, on the command line and on the page.
"""

from ._command import BivouacError, BivouacWarning, describe
from ._command import call as _call
from ._figure import Figure
from ._node import ClientCommand, Message, Node
from ._program import program
from ._run import CheckResult, ProgramError, Run, Violation, check, run
from ._sweep import sweep

__all__ = [
    "BivouacError",
    "BivouacWarning",
    "CheckResult",
    "ClientCommand",
    "Figure",
    "Message",
    "Node",
    "ProgramError",
    "Run",
    "Violation",
    "check",
    "describe",
    "program",
    "run",
    "sweep",
]
__version__: str = _call("--version").output.split()[-1].decode()
