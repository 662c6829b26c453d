"""`SimpleNamespace`, a plain object with attributes.

It lacks all else, such as `FunctionType` and `MappingProxyType`.
"""


class SimpleNamespace:
    def __init__(self, /, **attributes):
        for name, value in attributes.items():
            setattr(self, name, value)

    def __eq__(self, other):
        return isinstance(other, SimpleNamespace) and _attributes(self) == _attributes(other)

    def __repr__(self):
        items = ", ".join(f"{name}={value!r}" for name, value in _attributes(self).items())
        return f"{'namespace' if type(self) is SimpleNamespace else type(self).__name__}({items})"
