// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the settings and the runs that the windows of versions 4.0 and 5.0 wrote.
// Labels: threads
#include "engine/core/spec/site_conditions.h"
#include "engine/lessons/lesson_catalog.h"
#include "engine/run/folder/run_files.h"
#include "tests/support/stored_work.h"
#include "tests/ui/support/lab_rig.h"
#include "ui/common/settings_format.h"
#include "ui/lab/playground/stored_drawing.h"

#include <QCryptographicHash>

namespace test_stored_settings {

using namespace gossip;
using namespace gossip::ui;

namespace {

/// Takes over the settings of \p home, with the runs' folders moved there from /tmp/home.
void installSettings(const test::StoredWork& home)
{
    const QSettings stored(home.path(".config/gossiplab/gossiplab.conf"), QSettings::IniFormat);
    QSettings settings;
    for (const QString& key : stored.allKeys()) {
        if (!key.startsWith("runs/")) {
            settings.setValue(key, stored.value(key));
            continue;
        }
        QVariantMap entry = stored.value(key).toMap();
        const QString folder = home.path(entry["folder"].toString().remove("/tmp/home/"));
        entry["folder"] = folder;
        const QByteArray digest = QCryptographicHash::hash(folder.toUtf8(), QCryptographicHash::Sha1);
        settings.setValue("runs/" + QString::fromLatin1(digest.toHex()), entry);
    }
}

}  // namespace

class TestStoredSettings : public QObject {
    Q_OBJECT

    std::unique_ptr<test::StoredWork> m_home;
    std::unique_ptr<LabRig> m_rig;

    void openHome(const QString& archive)
    {
        m_rig.reset();
        m_home = std::make_unique<test::StoredWork>(archive);
        m_rig = std::make_unique<LabRig>();
        m_rig->close();
        installSettings(*m_home);
        QVERIFY(bool(openSettings()));
        m_rig->open();
    }

private Q_SLOTS:
    void init() { openHome("4.0-window"); }
    void cleanup() { m_rig.reset(); }

    void theListOfRunsOpensWhole()
    {
        const RunRows rows = m_rig->rows();
        rows.click(0);
        LabRig::settle();
        QCOMPARE(rows.cells("Run"),
                 QStringList({"#6: Your rule, version 1 · 4 workers", "#5: GoSGD · 4 workers", "#4: Local only · alone",
                              "#3: GoSGD · first race", "#2: GoSGD · 4 workers", "#1: GoSGD · baseline, \"1e5\""}));
        QCOMPARE(rows.cells("Accuracy").replaceInStrings(QRegularExpression(".%"), ""),
                 QStringList({"86.0", "86.0", "85.2", "86.0", "86.0", "86.1"}));
        std::set<report::Color> colors;
        for (const LabRunPtr& run : m_rig->lab().history().runs()) {
            QCOMPARE(run->scenario.workers.count, run->number == 1 ? 3 : 4);
            QCOMPARE(run->color.role, report::colorRoleOf(run->scenario.protocol.id));
            if (run->isChecked) {
                QVERIFY(colors.insert(run->color).second);
            }
            QCOMPARE(run->isChecked, run->number != 2);
        }
        QCOMPARE(m_rig->curveNames("Accuracy").size(), 5);
        QCOMPARE(m_rig->failures, QStringList());
    }

    void theRunsOfVersion5KeepTheirSites()
    {
        openHome("5.0-window");
        LabRig::settle();
        const QStringList names = m_rig->rows().cells("Run").replaceInStrings(QRegularExpression(".%"), "");
        QCOMPARE(names, QStringList({"#3: GoSGD · Factory C: Mobile, dropouts 10", "#2: Local only", "#1: GoSGD"}));
        QVERIFY(conditionsOf(m_rig->next(), "C") ==
                (SiteConditions{{.latencyMs = 60.0, .bandwidthMbps = 5.0, .packetLoss = 0.01, .dropouts = 0.1}}));
        QCOMPARE(m_rig->failures, QStringList());
    }

    void theListGoesOn()
    {
        const QDir runs(m_home->path("gossiplab"));
        QCOMPARE(runs.entryList({"rival-*"}).size(), 2);  // The race ran twice, and its rival has one row.
        m_rig->lab().history().remove({m_rig->lab().history().runs().at(3)});
        LabRig::settle();
        QCOMPARE(runs.entryList({"rival-*"}).size(), 0);
        m_rig->load();
        QCOMPARE(m_rig->runToTheEnd()->number, 7);
    }

    void aNewRivalDoesNotTakeTheRowOfAnOldOne()
    {
        LabSession& lab = m_rig->lab();
        const LabRunPtr oldRival = lab.history().runs().at(3);
        lab.load(*readFolderDocument(m_home->path("gossiplab/tiny-20270105T115044Z").toStdString()));
        lab.settings().setRivalProtocol("isolated");
        m_rig->runToTheEnd();
        QCOMPARE(lab.history().runs().size(), std::size_t{8});
        QCOMPARE(std::ranges::count(lab.history().runs(), oldRival), 1);
    }

    void theSettingsTheRulesAndTheDrawingStay()
    {
        QCOMPARE(m_rig->next().name, std::string("playground"));
        QCOMPARE(m_rig->lab().settings().rivalProtocol(), std::string("isolated"));
        QVERIFY(m_rig->lab().rules().text().ends_with("-- my homework"));
        QCOMPARE(RuleSession::versions().size(), std::size_t{1});
        QVERIFY(RuleSession::versions().front().text.ends_with("-- my first rule"));
        const Drawing drawing = drawingToContinue({});
        QCOMPARE(drawing.size(), std::size_t{6});
        QVERIFY(drawing.front() == LabeledPoint({-0.265, 0.001, 0}));
    }

    /// The work is found by a hash of the step's whole document, so a new scenario key or default needs a migration.
    void theWorkOnALessonStays()
    {
        m_rig->sessions->lessons.begin(*findLesson("08-rule"));
        m_rig->sessions->lessons.goToStep(3);
        QVERIFY(m_rig->next().protocol.script.ends_with("-- my homework"));
    }
};

QTEST_MAIN(TestStoredSettings)

}  // namespace test_stored_settings

#include "test_stored_settings.moc"
