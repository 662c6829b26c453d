# The types of `me` and of a message, for annotations. The package for Python defines them.

from typing import Any as Message
from typing import Any as Node
