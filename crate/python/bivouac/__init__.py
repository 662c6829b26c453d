"""Runs consensus algorithms, one or thousands of times, and plays them in a notebook.

A scenario is the text of a link of the page, such as "v=1&alg=om&n=7&t=2". The same text gives the
same run here, on the command line and on the page.
"""

from ._command import BivouacError, ProgramError, Run, check, describe, run, search, sweep
from ._node import Message, Node
from ._program import program
from ._scene import Scene

__all__ = [
    "BivouacError",
    "Message",
    "Node",
    "ProgramError",
    "Run",
    "Scene",
    "check",
    "describe",
    "program",
    "run",
    "search",
    "sweep",
]
