"""Turns texts and functions into the source code of one program.

Only source code reaches the simulator, not the objects of this process. A function whose source
would behave differently there is refused, because its results would be those of another algorithm.
"""

import __future__

import ast
import dis
import inspect
import io
import os
import re
import textwrap
import tokenize
from contextlib import suppress
from types import CodeType

from ._command import BivouacError

# The simulator does not evaluate annotations, so the names in them need no definition.
_LAZY_ANNOTATIONS = __future__.annotations.compiler_flag
_USE_TEXT = "Pass the code as a string instead."


def build_source(parts):
    """The program that consists of these texts and functions. See `program` for the errors."""
    # A text still has a byte order mark if the caller has read it with the encoding "utf-8".
    texts = [it.removeprefix("\ufeff") if isinstance(it, str) else _definition(it) for it in parts]
    sources = [_dedent(text) for text in texts]
    _check_names(list(zip(parts, sources, strict=True)))
    return with_settings_line_first("\n".join(sources))


def is_program_file(name):
    """Whether this is the name of a program. Notepad saves `a.py` as `a.py.txt`."""
    return bool(re.fullmatch(r".*\.py(\.txt)?", str(name), re.IGNORECASE))


def with_settings_line_first(source):
    """Moves the `# bivouac:` line above the other opening comments, as the CLI does for a file."""
    comment = r"[ \t\r]*(?:#.*)?\n"
    return re.sub(rf"\A(\s*\n)?+((?:{comment})*?)([ \t]*#[ \t]*bivouac:.*\n)", r"\1\3\2", source)


def _dedent(source):
    """Like `textwrap.dedent`, but leaves the content of multi-line strings as it is."""
    lines = io.StringIO(source).readlines()
    margins, in_strings, begins_statement = [], set(), True
    try:
        for token in tokenize.generate_tokens(iter(lines).__next__):
            in_strings.update(range(token.start[0], token.end[0]))
            if token.type == tokenize.NEWLINE:
                begins_statement = True
            elif begins_statement and token.string.strip() and token.type != tokenize.COMMENT:
                margins.append(lines[token.start[0] - 1][: token.start[1]])
                begins_statement = False
    except (SyntaxError, tokenize.TokenError):
        # The simulator reports the syntax error.
        return textwrap.dedent(source)
    margin = os.path.commonprefix(margins)
    for index, line in enumerate(lines):
        if index not in in_strings:
            lines[index] = line.removeprefix(margin) if line.strip() else line.lstrip(" \t")
    return "".join(lines)


def _definition(function):
    """The `def` statement of a function, if that statement alone describes the function."""
    name = getattr(function, "__name__", repr(function))
    if hasattr(function, "__wrapped__") or (inspect.isfunction(function) and _is_altered(function)):
        raise BivouacError(
            f"{name} is a wrapper, or was changed after its definition, and its source does not "
            f"show that. {_USE_TEXT} Code in a string may use decorators."
        )
    if not inspect.isfunction(function) or name == "<lambda>":
        raise BivouacError(f"{name} is not a function that was defined with def. {_USE_TEXT}")
    try:
        lines, _ = inspect.findsource(function)
    except OSError:
        raise BivouacError(f"the source of {name} is not available. {_USE_TEXT}") from None
    if not _compiles_to("".join(lines), function.__code__):
        raise BivouacError(
            f"{name} differs from the source in {function.__code__.co_filename}. "
            "Reload that file if you have edited it, or pass the code as a string."
        )
    return inspect.getsource(function)


def _is_altered(function):
    """Whether a function was given attributes or a different name after its definition."""
    return bool(vars(function)) or function.__name__ != function.__code__.co_name


def _compiles_to(source, code):
    """Whether `code` was compiled from this file or notebook cell."""
    flags = code.co_flags & _LAZY_ANNOTATIONS | ast.PyCF_ALLOW_TOP_LEVEL_AWAIT
    with suppress(SyntaxError):
        file = ast.parse(source)
        # A notebook compiles each statement by itself, which can give other bytecode.
        for module in [file, *(ast.Module([statement], []) for statement in file.body)]:
            if code in _code_objects(compile(module, "", "exec", flags, dont_inherit=True)):
                return True
    return False


def _code_objects(code):
    """A code object and all those inside it."""
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _code_objects(constant)


def _global_names(source):
    """The global names that a source reads, and those that it defines."""
    module = compile(source, "", "exec", _LAZY_ANNOTATIONS, dont_inherit=True)
    reads, defines = set(), set()
    for code in _code_objects(module):
        names = {kind: set() for kind in ("LOAD_GLOBAL", "LOAD_NAME", "STORE_GLOBAL", "STORE_NAME")}
        for instruction in dis.get_instructions(code):
            if instruction.opname in names:
                names[instruction.opname].add(instruction.argval)
        # The body of a class reads and defines its own names with the same instructions.
        class_names = (
            set() if code is module else names["STORE_NAME"] | {"__name__", "__annotations__"}
        )
        reads |= names["LOAD_GLOBAL"] | (names["LOAD_NAME"] - class_names)
        defines |= names["STORE_GLOBAL"] | (names["STORE_NAME"] - class_names)
    return reads, defines


def _scope(function, source):
    """The values that the names in the source of a function have in this process, by name."""
    scope = {**function.__builtins__, **function.__globals__}
    # A default value may have come from a variable of an enclosing function that has returned.
    arguments = ast.parse(source).body[0].args
    default_nodes = [*arguments.defaults, *filter(None, arguments.kw_defaults)]
    values = [*(function.__defaults__ or ()), *(function.__kwdefaults__ or {}).values()]
    for default, value in zip(default_nodes, values, strict=False):
        if isinstance(default, ast.Name):
            scope[default.id] = value
    for name, cell in zip(function.__code__.co_freevars, function.__closure__ or (), strict=True):
        # The cell is empty if the enclosing function has not assigned the variable yet.
        with suppress(ValueError):
            scope[name] = cell.cell_contents
    return scope


def _check_names(parts):
    """Refuses a function that uses a name which is missing in the program, or means something else
    there. `parts` are pairs of a text or a function and its source."""
    functions = [(part, source) for part, source in parts if not isinstance(part, str)]
    if not functions:
        return
    texts = [source for part, source in parts if isinstance(part, str)]
    try:
        in_texts = {name for text in texts for name in _global_names(text)[1]}
        names = [_global_names(source) for _, source in functions]
    except SyntaxError:
        # The simulator reports it, with its line in the whole program.
        return
    in_functions = {name for _, defines in names for name in defines}
    for (function, source), (reads, _) in zip(functions, names, strict=True):
        in_process = _scope(function, source)
        in_program = {**function.__builtins__, **{part.__name__: part for part, _ in functions}}
        # A text is an explicit definition for the program, so it takes precedence.
        for name in sorted(reads - in_texts):
            if name in in_process:
                is_same = name in in_program and in_program[name] is in_process[name]
            else:
                is_same = name in in_functions
            if not is_same:
                raise BivouacError(
                    f"{function.__name__} uses {name}, which is missing in the program or would "
                    "mean something else there. Pass its definition as a part: the function of "
                    f"that name, or a string such as '{name} = …', 'import {name}' or "
                    f"'from … import {name}'."
                )
