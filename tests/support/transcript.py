# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the commands of a transcript, and compares their whole output with it. Usage: transcript.py FILE

A line "$ command" is followed by all that the command prints, and by "[exit code N]" if it fails. "..." stands for any
text, such as digits that differ between processors. The lines before the first command, and those that begin with "#",
are comments. The commands run in an empty home folder, and $STORED is the folder of the releases' files.
"""
import doctest
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

FLAGS = doctest.ELLIPSIS | doctest.REPORT_UDIFF


def output_of(command: str, home: str) -> str:
    environment = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
    environment |= {"HOME": home, "LC_ALL": "C.UTF-8", "STORED": str(Path(__file__).resolve().parent / "data/stored"),
                    "PATH": f"{Path(os.environ['GOSSIP_CLI']).resolve().parent}:{os.environ['PATH']}"}
    ended = subprocess.run(["bash", "-o", "pipefail", "-c", command], cwd=home, env=environment, encoding="utf-8-sig",
                           stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    return ended.stdout + (f"[exit code {ended.returncode}]\n" if ended.returncode else "")


def main() -> None:
    text = re.sub(r"^#.*\n", "", Path(sys.argv[1]).read_text(encoding="utf-8"), flags=re.MULTILINE)
    steps = [step.partition("\n") for step in re.split(r"^\$ ", text, flags=re.MULTILINE)[1:]]
    if not steps:
        sys.exit("The transcript has no command.")
    checker, differences = doctest.OutputChecker(), []
    with tempfile.TemporaryDirectory() as home:
        for command, _, shown in steps:
            expected, actual = shown.strip("\n") + "\n", output_of(command, home).strip("\n") + "\n"
            if not checker.check_output(expected, actual, FLAGS):
                differences.append(f"$ {command}\n" + checker.output_difference(doctest.Example(command, expected), actual, FLAGS))
    sys.exit("\n".join(differences) or None)


if __name__ == "__main__":
    main()
