# Random bytes from the host, and an environment without variables.

from collections.abc import Mapping as _Mapping
from secrets import token_bytes as urandom


class _Environment(_Mapping):
    def __getitem__(self, key):
        raise KeyError(key)

    def __iter__(self):
        return iter(())

    def __len__(self):
        return 0


environ = _Environment()
getenv = environ.get
