"""Many runs as a table, on this machine or with an executor."""

import io
import json
import tempfile
from concurrent.futures import Executor, as_completed
from pathlib import Path

import pandas
import pyarrow.json

from ._command import call, describe, progress_bar
from ._settings import is_list, text, words

# A shard with this number has no runs.
_NO_SHARD = 2**63


def sweep(
    scenario=None,
    /,
    *,
    vary=None,
    seeds=100,
    each="cell",
    executor: Executor | None = None,
    tasks=64,
    progress=True,
    **settings,
) -> pandas.DataFrame:
    """Runs a grid of scenarios with many seeds.

    `vary` names keys and their values: {"n": range(4, 17), "adv": ["flip", "split"]}. There is a
    row for each cell of the grid, or with each="run" one for each run.

    Without an `executor`, all cores of this machine work. With one, it gets so many `tasks`, each
    for one core. Its workers need this package, but no shared files. The table is the same.
    """
    options = ["--seeds", seeds, "--each", each]
    for key, values in (vary or {}).items():
        values = values if is_list(values) else [values]
        options.append(f"--vary={key}=" + "".join(f"{text(key, value)}," for value in values))
    given = words(scenario, settings)
    form = ["--format", "json" if each == "run" else "csv"]
    if executor is None:
        answer = call("sweep", *given, *options, *form, progress=progress)
    else:
        with tempfile.TemporaryDirectory() as folder:
            shards = _write_shards(executor, given, options, tasks, Path(folder), progress)
            answer = call("merge", *shards, *form)
    answer.warn()
    return _read_runs(answer.output) if each == "run" else _read_cells(answer.output, vary or {})


def _shard(arguments, part, parts):
    """The task of a worker."""
    return call("sweep", *arguments, "--shard", f"{part}/{parts}", "--threads", 1)


def _write_shards(executor, given, options, tasks, folder, progress):
    """Lets an executor compute all shards, and returns their files."""
    if not isinstance(executor, Executor):
        allowed = "a concurrent.futures.Executor, such as client.get_executor() of Dask"
        raise TypeError(f"executor: got {executor!r}; allowed is {allowed}")
    if tasks < 1:
        raise ValueError(f"tasks: got {tasks}; allowed is a whole number from 1")
    # This reports errors and warnings once. Its header has the text of a program's file.
    header = json.loads(_shard([*given, *options], _NO_SHARD, _NO_SHARD).warn().output)
    arguments = [header["sweep"]["scenario"], *options]
    files = [folder / str(part) for part in range(1, tasks + 1)]
    pending = {executor.submit(_shard, arguments, file.name, tasks): file for file in files}
    try:
        with progress_bar(progress, tasks) as bar:
            for future in as_completed(pending):
                pending.pop(future).write_bytes(future.result().output)
                bar.update()
    finally:
        for future in pending:
            future.cancel()
    return files


def _read_cells(csv, vary):
    # The ids 0.1 and 0.10 are different texts, not the same number.
    as_text = {key: str for keys in vary for key in keys.split("-")}
    table = pandas.read_csv(io.BytesIO(csv), dtype=as_text).fillna(dict.fromkeys(as_text, ""))
    numbers = [key for key in as_text if table[key].str.isdecimal().all()]
    return table.assign(**{key: pandas.to_numeric(table[key]) for key in numbers})


def _read_runs(lines):
    """JSON lines as a DataFrame, with the types that `describe` names. Texts are categorical."""
    described = {column["name"]: column for column in describe()["columns"]["run"]}
    types, categories = {}, {}
    for name, value in json.loads(io.BytesIO(lines).readline()).items():
        # A key that varies has numbers in all rows, or texts in all rows.
        column = described.get(name, {"type": "int64" if isinstance(value, int) else "string"})
        types[name] = column["type"].replace("dictionary of strings", "string")
        if types[name] == "string":
            categories[name] = column.get("words")
    options = pyarrow.json.ParseOptions(explicit_schema=pyarrow.schema(types))
    table = pyarrow.json.read_json(io.BytesIO(lines), parse_options=options)
    frame = table.to_pandas(strings_to_categorical=True)
    fixed = {
        name: frame[name].cat.set_categories(words) for name, words in categories.items() if words
    }
    return frame.assign(**fixed)
