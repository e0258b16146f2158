// SPDX-License-Identifier: GPL-3.0-or-later
// Damages the Lab's list of runs in the application settings, and starts the program on it.
// Labels: fuzz reader
#include "tests/support/mutated_json.h"
#include "tests/support/seeds.h"
#include "tests/ui/support/lab_rig.h"
#include "ui/lab/session/run_store.h"

#include <limits>

namespace test_fuzz_stored_runs {

using namespace gossip;
using namespace gossip::ui;
using gossip::tests::RandomScenario;

namespace {

template <class List>
auto anyOf(const List& list, RandomScenario& random)
{
    return list[random.integer(0, int(list.size()) - 1)];
}

/// Gives one field of one entry an odd value, or the value that another entry has.
void damageField(RandomScenario& random)
{
    constexpr int kMaxInt = std::numeric_limits<int>::max();
    static const QVariantList oddValues = {
        QVariant(),        true, 0,   -1,  kMaxInt,         -kMaxInt - 1,           1e300,
        qQNaN(),           "",   ".", "/", "<b>%1\n%2</b>", QString(100'000, u'x'), QByteArray("\0\xFF", 2),
        QVariantList{1, 2}};
    QSettings settings;
    settings.beginGroup("runs");
    const QString key = anyOf(settings.childKeys(), random);
    QVariantMap entry = settings.value(key).toMap();
    const QString field = anyOf(entry.keys(), random);
    const QVariantMap other = settings.value(anyOf(settings.childKeys(), random)).toMap();
    entry[field] = random.integer(0, 3) == 0 ? other[field] : anyOf(oddValues, random);
    settings.setValue(key, entry);
}

void writeSettingsFile(const QByteArray& content)
{
    // QSettings keeps what it has read, and reads a file again only if its size or its time has changed.
    QSettings settings;
    settings.clear();
    settings.sync();
    QFile file(settings.fileName());
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(content);
    file.close();
    settings.sync();
}

}  // namespace

class TestFuzzStoredRuns : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aDamagedListLetsTheUserGoOn()
    {
        LabRig rig;
        QStringList folders;
        for (const char* protocol : {"gosgd", "isolated", "rule"}) {
            rig.load({std::string("protocol.id=") + protocol});
            folders << rig.runToTheEnd()->folder;
        }
        rig.close();
        QSettings().sync();
        const QByteArray whole = test::contentOf(QSettings().fileName().toStdString());

        const int rounds = test::seeds(300);
        int listed = 0;
        for (int round = 0; round < rounds; ++round) {
            RandomScenario random{std::uint64_t(round)};
            if (round % 3 == 2) {
                writeSettingsFile(QByteArray::fromStdString(tests::mutateBytes(whole.toStdString(), random)));
            } else {
                writeSettingsFile(whole);
                for (int left = random.integer(1, 4); left > 0; --left) {
                    damageField(random);
                }
            }
            const QByteArray story = "round " + QByteArray::number(round);
            rig.open();
            RunHistory& history = rig.lab().history();
            const std::vector<LabRunPtr> restored = history.runs();
            listed += int(restored.size());
            for (const LabRunPtr& run : restored) {
                QVERIFY2(folders.contains(run->folder), story);
                QVERIFY2(std::ranges::count(restored, run->folder, &LabRun::folder) == 1, story);
                QVERIFY2(run->number > 0, story);
                history.select(run);
                LabRig::settle();
                QVERIFY2(!rig.page->grab().isNull(), story);
                QCOMPARE(rig.lab().restoreSettingsOf(run), QString());
            }

            // The next run gets a row of its own, and keeps it.
            rig.load({"workers.count=2"});
            const LabRunPtr added = rig.runToTheEnd();
            for (const LabRunPtr& run : restored) {
                QVERIFY2(added->number > run->number, story);
            }
            QVERIFY2(readStoredRuns({}).back()->folder == added->folder, story);
            history.remove({added});
            rig.close();
            for (const QString& folder : folders) {
                QVERIFY2(QFileInfo::exists(folder), story);
            }
        }
        QVERIFY2(listed >= rounds, "Most damage must leave runs to list.");
    }
};

QTEST_MAIN(TestFuzzStoredRuns)

}  // namespace test_fuzz_stored_runs

#include "test_fuzz_stored_runs.moc"
