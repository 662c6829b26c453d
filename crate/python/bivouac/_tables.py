"""Builds DataFrames of a run's events, states and client history.

Each column has a single type, so that the tables can be saved as Parquet.
"""

import ast
import io
import json
from functools import cache

import pandas

from ._command import call, warn


def trace(scenario):
    """The events of a run."""
    ids = dict.fromkeys(["node", "peer", "message", "cause"], "Int64")
    texts = ["message_kind", "value", "fields", "held", "path", "subject", "parent"]
    events = _read_csv(scenario, "csv", ids | dict.fromkeys(texts, "string"))
    # A trace repeats a few texts many times, so parse each of them only once.
    for column in ("value", "held"):
        events[column] = _column(list(map(cache(parse_value), events[column].tolist())))
    fields = list(map(cache(json.loads), events.fields.fillna("{}").tolist()))
    if any("kind" in row for row in fields):
        # The CLI leaves `message_kind` empty unless a program's field `kind` is a short name.
        kinds = _column([_from_json(row.get("kind")) for row in fields]).astype("string")
        events["message_kind"] = events.message_kind.fillna(kinds)
    return _with_fields(events, fields, "message_", skipped={"kind"})


def states(scenario):
    """The node states of a run, rebuilt from the changed fields that the CLI writes."""
    changes = _read_csv(scenario, "states", {"node": "Int64", "name": "string", "value": "string"})
    latest, rows, changed = {}, [], set()
    for change in changes[changes.kind == "field"].fillna({"value": "null"}).itertuples():
        state = {**latest.get(change.node, {}), change.name: json.loads(change.value)}
        latest[change.node] = state
        # Consecutive changes of a node at one time share a row, until a field changes again.
        if rows and rows[-1][:2] == (change.ms, change.node) and change.name not in changed:
            rows.pop()
        else:
            changed.clear()
        changed.add(change.name)
        rows.append((change.ms, change.node, state))
    table = pandas.DataFrame([row[:2] for row in rows], columns=["ms", "node"])
    table = table.astype(changes.dtypes[table.columns])
    return _with_fields(table, [row[2] for row in rows], "state_")


def history(commands):
    """The commands of a report. Operations and results are the texts of their values."""
    numbers = dict.fromkeys(["client", "number", "answered_by"], "Int64")
    times = dict.fromkeys(["requested_ms", "answered_ms"], "float64")
    table = pandas.DataFrame(commands, columns=[*numbers, *times]).astype(numbers | times)
    operations = [repr(_from_json(command["operation"])) for command in commands]
    results = [repr(_from_json(command["result"])) for command in commands]
    table.insert(2, "operation", pandas.Series(operations, dtype="string"))
    table["result"] = pandas.Series(results, dtype="string").where(table.answered_ms.notna())
    return table


def parse_value(name):
    """Converts the name of a value, a letter or a Python literal, to the value itself."""
    if not isinstance(name, str):
        return None
    if len(name) == 1 and name.isalpha():
        return name
    try:
        return ast.literal_eval(name)
    except (ValueError, SyntaxError):
        return name


def _read_csv(scenario, format, types):
    answer = call("run", scenario, "--format", format)
    # The other notes are about the run, which has already reported them.
    warn(note for note in answer.notes if note.startswith("the table "))
    csv = io.BytesIO(answer.output)
    types = {"ms": "float64", "kind": "category", **types}
    return pandas.read_csv(csv, dtype=types, keep_default_na=False, na_values=[""])


def _with_fields(table, rows, prefix, skipped=()):
    """Adds a column for each field of the rows. A name gets the prefix until it is free."""
    for name in dict.fromkeys(name for row in rows for name in row if name not in skipped):
        column = name
        while column in table:
            column = prefix + column
        table[column] = _column([_from_json(row.get(name)) for row in rows])
    return table


def _column(values):
    """Builds a column of numbers or bools if possible, and otherwise of the values as strings."""
    column = pandas.Series(values, dtype=object).convert_dtypes()
    return column.astype("string") if column.dtype == object else column


def _from_json(value):
    """The value of a field from its JSON, in which `{"tuple": [1, 2]}` is a tuple.

    A set becomes a list, because the text of a set would differ from one process to the next.
    """
    match value:
        case list(items) | {"set": items}:
            return [_from_json(item) for item in items]
        case {"tuple": items}:
            return tuple(_from_json(items))
        case {"dict": entries} | {"record": entries}:
            return dict(_from_json(entries))
        case {"repr": text}:
            return parse_value(text)
    return value
