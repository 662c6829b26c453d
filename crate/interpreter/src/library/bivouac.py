"""The types of `me` and of a message, for annotations.

Here both are `Any`, so they lack all members. The package for Python defines them.
"""

from typing import Any as Message
from typing import Any as Node
