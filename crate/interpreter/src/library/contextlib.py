# Context managers.


class suppress:
    def __init__(self, *exceptions):
        self._exceptions = exceptions

    def __enter__(self):
        pass

    def __exit__(self, cls, exception, traceback):
        return cls is not None and issubclass(cls, self._exceptions)
