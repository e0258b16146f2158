// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: stress
#include "engine/exchange/protocols/protocol_catalog.h"
#include "tests/support/live_rig.h"

#include <QTest>

namespace test_live_commands {

using namespace gossip;
using namespace gossip::test;

/// Posts many random commands to a live run of every protocol, which must not crash, hang or lose a worker. Also meant
/// for ThreadSanitizer and AddressSanitizer.
class TestLiveCommands : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void randomCommandsNeverStopTheSurvivors_data();
    void randomCommandsNeverStopTheSurvivors();
};

void TestLiveCommands::randomCommandsNeverStopTheSurvivors_data()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<quint64>("seed");
    for (const ProtocolInfo& info : protocols()) {
        for (quint64 seed = 1; seed <= 4; ++seed) {
            QTest::addRow("%s, seed %d", info.id.c_str(), int(seed)) << QString::fromStdString(info.id) << seed;
        }
    }
}

void TestLiveCommands::randomCommandsNeverStopTheSurvivors()
{
    QFETCH(QString, id);
    QFETCH(quint64, seed);
    const QString trouble = surviveLiveFaults(id.toStdString(), seed, 300);
    QVERIFY2(trouble.isEmpty(), qPrintable(trouble));
}

QTEST_GUILESS_MAIN(TestLiveCommands)

}  // namespace test_live_commands

#include "test_live_commands.moc"
