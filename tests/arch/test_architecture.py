# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the rules of the architecture that the compiler does not: test_architecture.py MODULES

MODULES is written by gossip_add_module(), one line "folder;target;dependency;..." per folder. Every rule is also tried
on a planted violation, so that a rule which has stopped matching is noticed.
"""
import collections
import pathlib
import re
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PRODUCT = ("app", "datasets", "engine", "ui")
MAX_FILES_PER_FOLDER = 40
# The sizes that were reached, rounded up. Lower them when code goes; raise one only for a feature that is worth it.
MAX_CODE_LINES = {"app": 4_520, "datasets": 13_180, "engine": 59_060, "ui": 19_560}
LICENSE = "SPDX-License-Identifier: GPL-3.0-or-later"
FEATURES = {"lab", "data", "compare", "lessons", "help"}

# Each rule is (text, the paths where it may appear, a planted violation, the reason).
CONFINED = [
    (r"#include <Q", r"ui/|app/gui/|datasets/images/image_decoder_qt", ("engine/core/a.h", "#include <QObject>"),
     "the engine and the command line do not use Qt"),
    (r"#include <Q(tWidgets|tCharts|Widget|Chart|Application)\b", r"app/gui/|ui/(?!report/|plot_layout/)",
     ("ui/report/a.h", "#include <QWidget>"), "reports are typeset without a window"),
    (r"#include <(dnnl|oneapi/dnnl|omp\.h)", r"engine/nn/", ("engine/run/a.h", "#include <dnnl.hpp>"), "oneDNN belongs to nn"),
    (r"#include <(oneapi/)?tbb/", r"engine/(nn|backbone|cluster)/", ("ui/plot/a.h", "#include <tbb/task.h>"),
     "TBB belongs to nn, backbone and cluster"),
    (r"#include <onnx", r"engine/model_io/", ("engine/nn/a.h", "#include <onnx/onnx_pb.h>"), "ONNX belongs to model_io"),
    (r"#include <Eigen", r"engine/topology/", ("engine/nn/a.h", "#include <Eigen/Core>"), "Eigen belongs to topology"),
    (r"#include <spdlog/", r"engine/run_store/run_log\.cpp", ("engine/run/a.h", "#include <spdlog/spdlog.h>"), "log through RunLog"),
    (r"#include <(zmq|sys/socket\.h|netinet/|arpa/|netdb\.h)", r"engine/distributed/transport/", ("engine/run/a.h", "#include <zmq.h>"),
     "only the transport can send anything"),
    (r"#include <mpi\.h", r"app/mpi/", ("app/cli/a.h", "#include <mpi.h>"), "only the module that is loaded on demand links MPI"),
    (r"#include <sodium", r"engine/distributed/transport/|engine/backbone/pretrained\.cpp", ("engine/run/a.h", "#include <sodium.h>"),
     "cryptography belongs to the transport and to the checksum of a backbone"),
    (r"#include [<\"]curl/|\bcurl_(easy|multi)_", r"engine/backbone/pretrained\.cpp", ("engine/backbone/a.cpp", "#include <curl/curl.h>"),
     "only the download of a backbone uses the internet"),
    (r"\bdownloadBackbone\([^)]", r"engine/(include/gossip/)?backbone/pretrained\.|app/cli/commands/models\.cpp|ui/common/forms/backbone_dialog\.cpp",
     ("datasets/catalog/a.cpp", "downloadBackbone(backbone);"), "a download starts only where the user has seen the license note"),
    (r"#include <(Qt(Network|WebSockets|WebEngine)|QNetwork|Q(Tcp|Udp|Ssl|Web)(Socket|Server)|QHost"
     r"|boost/asio)", r"$", ("ui/help/a.h", "#include <QTcpSocket>"), "only the transport can send anything"),
    (r'#include ("|<gossip/)data/', r"(?!engine/distributed/transport/)",
     ("engine/distributed/transport/a.h", "#include <gossip/data/dataset.h>"), "the transport must not see a user's data"),
    (r"std::\w*mutex|std::(scoped_lock|lock_guard|unique_lock|condition_variable)|Q(Mutex|ReadWriteLock|WaitCondition)",
     r"engine/include/gossip/core/mutex\.h", ("ui/session/a.h", "QMutex m;"), "use gossip::Mutex, whose use clang checks"),
    (r'protocol\.id [!=]= "', r"$", ("engine/run/a.h", 'if (s.protocol.id == "gosgd")'),
     "ask ProtocolInfo what a protocol does, instead of comparing its name"),
]


def read_modules(file):
    """Returns the target of each folder, and the stated dependencies of each target."""
    targets, dependencies = {}, {}
    for line in pathlib.Path(file).read_text().splitlines():
        folder, target, *stated = line.split(";")
        targets[folder] = target
        dependencies[target] = set(stated)
    return targets, dependencies


def included_paths(text):
    """Yields the project's headers that a source includes, as paths from the root."""
    for name in re.findall(r'^#include (?:"|<(?=gossip/))(.+?)[">]', text, re.MULTILINE):
        top = name.split("/")[0]
        prefix = "" if top in PRODUCT + ("tests",) else {"gossip": "engine/include/", "cli": "app/"}.get(top, "engine/")
        yield prefix + name


def include_problem(path, header):
    """Returns why the file at `path` may not include `header`, or None."""
    is_public = header.startswith("engine/include/")
    if path.startswith("engine/include/") and not is_public:
        return "public headers include only public headers"
    if header.startswith("engine/") and not is_public and not path.startswith("engine/"):
        return "it is internal to the engine"
    if header.startswith("tests/") or (path.startswith("app/cli/") and header.startswith("ui/") and "/report/" not in header):
        return "it does not belong in this program"

    (area, feature, *_), (header_area, header_feature, *_) = path.split("/"), header.split("/")
    if area == header_area == "ui" and {feature, header_feature} <= FEATURES and feature != header_feature:
        if (feature, header_feature) not in {("lessons", "lab"), ("compare", "lab")}:
            return "features do not depend on each other"

    own, other = (TARGETS.get(str(pathlib.PurePath(each).parent)) for each in (path, header))
    if own is None:
        return None if area == "app" or feature == "examples" else "its folder belongs to no module"
    if own != other and not DEPENDENCIES[own] & {other, f"gossip_{header_area}"}:
        return f"{own} does not state {other} among its MODULES"
    return None


def problems(path, text):
    """Yields one sentence per rule that a C++ source of the product breaks."""
    for pattern, allowed, _, reason in CONFINED:
        if (found := re.search(pattern, text)) and not re.match(allowed, path):
            yield f"{path}: {found[0]}: {reason}"
    for header in included_paths(text):
        if problem := include_problem(path, header):
            yield f"{path}: includes {header}: {problem}"


def code_lines(text):
    """Counts the lines of C++ that are neither blank nor comments. The sources comment whole lines only with //."""
    return sum(1 for line in text.splitlines() if line.strip() and not line.lstrip().startswith("//"))


def files(folders, *patterns):
    return sorted(file for folder in folders for pattern in patterns for file in (ROOT / folder).rglob(pattern))


class Architecture(unittest.TestCase):
    maxDiff = None

    def test_the_sources_follow_the_rules(self):
        folders = [folder for folder in PRODUCT if folder != "ui" or "ui/shell" in TARGETS]  # The window may not be built.
        sources = files(folders, "*.h", "*.cpp")
        self.assertGreater(len(sources), 500)
        self.assertEqual([each for file in sources for each in problems(str(file.relative_to(ROOT)), file.read_text())], [])

    def test_planted_violations_are_found(self):
        planted = [(*violation, reason) for _, _, violation, reason in CONFINED] + [
            ("engine/core/a.h", "#include <gossip/run/run.h>", "does not state"),
            ("engine/include/gossip/run/a.h", '#include "core/files.h"', "only public headers"),
            ("datasets/io/a.h", '#include "engine/core/files.h"', "internal to the engine"),
            ("app/cli/a.h", '#include "ui/shell/main_window.h"', "does not belong"),
            ("ui/data/a.h", '#include "ui/lab/lab_page.h"', "features do not depend"),
            ("engine/new/a.h", '#include "core/files.h"', "belongs to no module"),
        ]
        for path, text, reason in planted:
            with self.subTest(path=path, text=text):
                self.assertIn(reason, "\n".join(problems(path, text)))

    def test_folders_stay_small(self):
        counts = collections.Counter(file.parent for file in files(PRODUCT + ("tests",), "*.h", "*.cpp"))
        self.assertEqual({str(folder): count for folder, count in counts.items() if count > MAX_FILES_PER_FOLDER}, {})

    def test_the_parts_stay_small(self):
        for part, ceiling in MAX_CODE_LINES.items():
            with self.subTest(part=part):
                self.assertLessEqual(sum(code_lines(file.read_text()) for file in files([part], "*.h", "*.cpp")), ceiling)

    def test_only_code_is_counted(self):
        self.assertEqual(code_lines("// a\n\nint b;  // c\n    /// d\n \n}\n"), 2)

    def test_every_source_names_the_license(self):
        sources = files(PRODUCT + ("tests",), "*.h", "*.cpp", "*.cmake", "*.sh", "*.py", "CMakeLists.txt")
        self.assertEqual([str(file) for file in sources if LICENSE not in file.read_text()[:200]], [])


if __name__ == "__main__":
    TARGETS, DEPENDENCIES = read_modules(sys.argv.pop(1))
    unittest.main()
