// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/signals.h"

#include <QTest>
#include <csignal>
#include <sys/wait.h>
#include <unistd.h>

namespace test_signals {

using namespace gossip;

class TestSignals : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void ctrlCWhileAQuestionIsPrintedEndsTheProcess()
    {
        const pid_t child = fork();
        if (child == 0) {
            close(STDIN_FILENO);
            cli::installSignalHandlers();
            std::raise(SIGINT);
            cli::readAnswer();
            std::_Exit(0);
        }
        int status = 0;
        QCOMPARE(waitpid(child, &status, 0), child);
        QCOMPARE(WEXITSTATUS(status), 130);
    }
};

QTEST_GUILESS_MAIN(TestSignals)

}  // namespace test_signals

#include "test_signals.moc"
