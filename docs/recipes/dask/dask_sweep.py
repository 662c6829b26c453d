"""Runs a sweep of Bivouac on a Dask cluster, with one task for each shard.

Each task calls the command `bivouac`. Workers and client share a folder. A shard gets its name
there only when it is complete, so a repeated call computes only the missing shards. The merged
table has the same bytes as one from a single machine.
"""

from __future__ import annotations

import argparse
import subprocess
import sys
from pathlib import Path

import cloudpickle
from distributed import Client, as_completed


def call(command: str, *arguments: str) -> None:
    """Calls the command. Its error output becomes the message of the exception."""
    done = subprocess.run([command, *arguments], stderr=subprocess.PIPE, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(f"bivouac {arguments[0]} ended with {done.returncode}: {done.stderr}")


def shard(command: str, words: list[str], part: int, parts: int, folder: str) -> str:
    """Writes one shard of a sweep unless it exists, and returns its path.

    It uses one thread, as the cluster decides how many shards a worker runs at once.
    """
    path = Path(folder) / f"shard-{part}-of-{parts}"
    if not path.exists():
        options = ["--shard", f"{part}/{parts}", "--threads", "1", "--out", str(path)]
        call(command, "sweep", *words, *options)
    return str(path)


def sweep(
    client: Client,
    words: list[str],
    *,
    out: str,
    folder: str,
    shards: int,
    form: str = "csv",
    command: str = "bivouac",
) -> None:
    """Runs `bivouac sweep` with the arguments in `words` and writes the table to `out`.

    All workers must see `folder` under the same path. Use it for this sweep only.
    """
    # Sends this module with the tasks, so workers do not need this file.
    cloudpickle.register_pickle_by_value(sys.modules[__name__])
    Path(folder).mkdir(parents=True, exist_ok=True)
    tasks = [
        client.submit(shard, command, words, part, shards, folder, pure=False)
        for part in range(1, shards + 1)
    ]
    done = 0
    for task in as_completed(tasks):
        task.result()
        done += 1
        if sys.stderr.isatty():
            end = "\n" if done == shards else ""
            print(f"\r{done} of {shards} shards", end=end, file=sys.stderr, flush=True)
    call(command, "merge", *client.gather(tasks), "--format", form, "--out", out)


def main() -> None:
    """Runs the recipe from the command line."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--scheduler", help="address of the cluster; by default, one starts here")
    parser.add_argument("--shards", type=int, default=16, help="number of tasks")
    parser.add_argument("--folder", required=True, help="a folder that all workers share")
    parser.add_argument("--out", required=True, help="file for the table")
    parser.add_argument("--format", default="csv", choices=["csv", "json"])
    parser.add_argument("--command", default="bivouac", help="path of bivouac on the workers")
    parser.add_argument("words", nargs="+", help="after --: arguments of bivouac sweep")
    given = parser.parse_args()
    with Client(given.scheduler, dashboard_address=None) as client:
        sweep(
            client,
            given.words,
            out=given.out,
            folder=given.folder,
            shards=given.shards,
            form=given.format,
            command=given.command,
        )


if __name__ == "__main__":
    main()
