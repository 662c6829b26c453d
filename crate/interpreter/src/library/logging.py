"""Logging to the printed lines.

It lacks files, filters, names for new levels, and some attributes of a `LogRecord`.

Each node has its own loggers, in `_storage()`.
"""

from sys import stderr as _stderr
from time import time as _time

NOTSET, DEBUG, INFO, WARNING, ERROR, CRITICAL = range(0, 60, 10)
WARN, FATAL = WARNING, CRITICAL
BASIC_FORMAT = "%(levelname)s:%(name)s:%(message)s"
_NAMES = "NOTSET", "DEBUG", "INFO", "WARNING", "ERROR", "CRITICAL"


def getLevelName(level):
    if level in _NAMES:
        return 10 * _NAMES.index(level)
    return _NAMES[level // 10] if level in range(0, 60, 10) else f"Level {level}"


class LogRecord:
    def __init__(self, name, level, msg, args):
        self.name, self.levelno, self.levelname = name, level, getLevelName(level)
        self.msg, self.created = msg, _time()
        self.args = args[0] if len(args) == 1 and isinstance(args[0], dict) and args[0] else args

    def getMessage(self):
        return str(self.msg) % self.args if self.args else str(self.msg)


# The attributes of a record, for a format.
class _Fields:
    def __init__(self, record):
        self.record = record

    def __getitem__(self, name):
        if not hasattr(self.record, name):
            _unsupported(f"LogRecord.{name}")
        return getattr(self.record, name)


class Formatter:
    def __init__(self, fmt=None, datefmt=None, style="%"):
        self._fmt, self._style = fmt, style

    def format(self, record):
        record.message, record.asctime = record.getMessage(), f"{record.created:.3f}"
        if not self._fmt:
            return record.message
        fields = _Fields(record)
        return self._fmt.format_map(fields) if self._style == "{" else self._fmt % fields


class _Leveled:
    level = NOTSET

    def setLevel(self, level):
        if not isinstance(level, int) and level not in _NAMES:
            raise ValueError(f"Unknown level: {level!r}")
        self.level = level if isinstance(level, int) else getLevelName(level)

    def addFilter(self, filter):
        _unsupported("addFilter")


class Handler(_Leveled):
    formatter = None

    def __init__(self, level=NOTSET):
        self.setLevel(level)

    def setFormatter(self, fmt):
        self.formatter = fmt

    def format(self, record):
        return (self.formatter or Formatter()).format(record)


class NullHandler(Handler):
    def emit(self, record):
        pass


class StreamHandler(Handler):
    def __init__(self, stream=None):
        self.stream = stream or _stderr

    def emit(self, record):
        self.stream.write(self.format(record) + "\n")


class _Methods:
    def _at(level):
        return lambda self, msg, *args, **options: self.log(level, msg, *args, **options)

    debug, info, warning, error, critical = map(_at, range(10, 60, 10))
    warn, exception, fatal = warning, error, critical


class Logger(_Methods, _Leveled):
    parent, propagate, disabled = None, True, False

    def __init__(self, name, level=NOTSET):
        self.name, self.handlers = name, []
        self.setLevel(level)

    def getChild(self, suffix):
        return getLogger(f"{self.name}.{suffix}" if self.parent else suffix)

    def addHandler(self, handler):
        if handler not in self.handlers:
            self.handlers.append(handler)

    def removeHandler(self, handler):
        self.handlers = [one for one in self.handlers if one is not handler]

    def _all_handlers(self):
        return self.handlers + (
            self.parent._all_handlers() if self.parent and self.propagate else []
        )

    def hasHandlers(self):
        return bool(self._all_handlers())

    def getEffectiveLevel(self):
        return self.level or (self.parent.getEffectiveLevel() if self.parent else NOTSET)

    def isEnabledFor(self, level):
        is_disabled = self.disabled or level <= _storage().get("logging.disable", NOTSET)
        return not is_disabled and level >= self.getEffectiveLevel()

    def log(self, level, msg, *args, exc_info=None, extra=None, stack_info=False, stacklevel=1):
        if not self.isEnabledFor(level):
            return
        record = LogRecord(self.name, level, msg, args)
        for name, value in (extra or {}).items():
            setattr(record, name, value)
        for handler in self._all_handlers() or [StreamHandler()] * (level >= WARNING):
            if level >= handler.level:
                handler.emit(record)


class LoggerAdapter(_Methods):
    def __init__(self, logger, extra=None):
        self.logger, self.extra = logger, extra

    def process(self, msg, kwargs):
        return msg, kwargs | {"extra": self.extra}

    def log(self, level, msg, *args, **options):
        if self.logger.isEnabledFor(level):
            msg, options = self.process(msg, options)
            self.logger.log(level, msg, *args, **options)


def getLogger(name=None):
    loggers, name = _storage().setdefault("logging", {}), name or "root"
    if name not in loggers:
        loggers[name] = Logger(name, WARNING if name == "root" else NOTSET)
        if name != "root":
            loggers[name].parent = getLogger(name.rpartition(".")[0])
    return loggers[name]


def basicConfig(*, level=None, format=None, datefmt=None, style="%", force=False, **others):
    stream, handlers = others.pop("stream", None), others.pop("handlers", None)
    for name in others:
        _unsupported(f"basicConfig({name}=…)")
    root = getLogger()
    if force or not root.handlers:
        root.handlers = list(handlers or [StreamHandler(stream)])
        formatter = Formatter(format, datefmt, style) if format else Formatter(BASIC_FORMAT)
        for handler in root.handlers:
            handler.formatter = handler.formatter or formatter
        root.setLevel(root.level if level is None else level)


def disable(level=CRITICAL):
    _storage()["logging.disable"] = level


class _Root(_Methods):
    def log(self, level, msg, *args, **options):
        basicConfig()
        getLogger().log(level, msg, *args, **options)


_root = _Root()
log, debug, info, warning = _root.log, _root.debug, _root.info, _root.warning
error, exception, critical = _root.error, _root.exception, _root.critical
