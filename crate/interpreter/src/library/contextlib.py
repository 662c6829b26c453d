# Context managers.


class suppress:
    def __init__(self, *exceptions):
        self._exceptions = exceptions

    def __enter__(self):
        pass

    def __exit__(self, cls, exception, traceback):
        return cls is not None and issubclass(cls, self._exceptions)


class nullcontext:
    def __init__(self, enter_result=None):
        self.enter_result = enter_result

    def __enter__(self):
        return self.enter_result

    def __exit__(self, cls, exception, traceback):
        pass


class _GeneratorManager:
    def __init__(self, generator):
        self._generator = generator

    def __enter__(self):
        if (value := next(self._generator, self)) is self:
            raise RuntimeError("generator didn't yield")
        return value

    def __exit__(self, cls, exception, traceback):
        try:
            self._generator.throw(exception) if cls else next(self._generator)
        except StopIteration as stop:
            return stop is not exception
        except BaseException as raised:
            if raised is exception or cls is StopIteration and type(raised) is RuntimeError:
                return False
            raise
        raise RuntimeError("generator didn't stop")

    def __call__(self, function):
        _unsupported("@contextmanager as a decorator")


def contextmanager(function):
    from functools import wraps

    return wraps(function)(lambda *args, **keywords: _GeneratorManager(function(*args, **keywords)))
