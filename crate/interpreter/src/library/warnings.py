# A warning is a printed line. Each text appears once.


def warn(message, category=UserWarning, stacklevel=1):
    text = f"{(type(message) if isinstance(message, Warning) else category).__name__}: {message}"
    if text not in (seen := _storage().setdefault("warnings", set())):
        seen.add(text)
        print(text)
