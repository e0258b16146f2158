// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/parser.h"
#include "tests/ui/support/user.h"
#include "ui/common/forms/field_editor.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/settings/settings_sheet.h"

#include <QLineEdit>
#include <QTableWidget>
#include <QTemporaryDir>

#include <memory>

namespace test_settings_sheet {

using namespace gossip;
using namespace gossip::ui;
using namespace Qt::StringLiterals;

class TestSettingsSheet : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        setRunsFolder(m_runs.path());
        m_lab = std::make_unique<LabSession>(m_loader);
        m_lab->load(*ScenarioDocument::parse(R"({"workload": "averaging", "workers": {"count": 4, "step_ms": 10},
            "protocol": {"id": "gosgd"}, "stop": {"seconds": 600}})"));
        m_sheet = std::make_unique<SettingsSheet>(*m_lab, nullptr);
        m_sheet->show();
    }

    void cleanup()
    {
        m_sheet.reset();
        m_lab.reset();
    }

    void anEditAppliesAtOnceAndCanBeReset()
    {
        type(u"Dropped messages"_s, u"25"_s);
        QCOMPARE(settings().network.loss, 0.25);
        QVERIFY(m_sheet->isVisible());
        user::click(*m_sheet, u"Reset"_s);
        QCOMPARE(settings().network.loss, 0.0);
        QCOMPARE(line(u"Dropped messages"_s).text(), u"0"_s);
    }

    void anInvalidEditChangesNothing()
    {
        type(u"Worker names"_s, u"a, b"_s);
        QVERIFY(shows(u"there are 2 names for 4 workers"_s));
        type(u"Dropped messages"_s, u"120"_s);
        QVERIFY(shows(u"you entered 120"_s));
        QCOMPARE(toJson(settings()), toJson(m_lab->settings().experiment().scenario()));
        type(u"Worker names"_s, u"a, b, c, d"_s);
        QCOMPARE(settings().workerName(3), std::string("d"));
        QVERIFY(!shows(u"there are 2 names"_s));
    }

    void keysWithoutEffectAreHidden()
    {
        QVERIFY(!hasLine(u"Batch size"_s));
        QVERIFY(hasLine(u"Gossip probability"_s));
        QVERIFY(m_lab->settings().setField("protocol.id", "\"isolated\"").isEmpty());
        QVERIFY(!hasLine(u"Gossip probability"_s));
        for (const FieldEditor* row : m_sheet->findChildren<FieldEditor*>()) {
            QVERIFY(row->isHidden() || hasEffect(settings(), row->field().path));
        }
        QVERIFY(!hasLine(u"Latency"_s));
        QVERIFY(!m_lab->settings().setField("topology.id", "\"ring\"").isEmpty());
        QVERIFY(m_lab->settings().setField("protocol.id", "\"gosgd\"").isEmpty());
        QVERIFY(!hasLine(u"Links"_s));
        user::choose(*m_sheet, u"Topology"_s, u"custom edge list"_s);
        QCOMPARE(line(u"Links"_s).text(), u"[0,1], [1,2], [2,3], [3,0]"_s);
        type(u"Links"_s, u"[0,1], [1,2], [2,3], [3,0], [0, 2]"_s);
        QCOMPARE(settings().topology.edges.size(), std::size_t(5));
    }

    void theSearchReadsLabelsPathsAndHelp()
    {
        QCOMPARE(m_sheet->focusWidget(), &line(u"Search settings"_s));
        for (const QString& query : {u"LATENCY"_s, u"network.latency_ms"_s, u"direction delay"_s}) {
            type(u"Search settings"_s, query);
            QVERIFY(hasLine(u"Latency"_s));
            QVERIFY(!hasLine(u"Seed"_s));
        }
        type(u"Search settings"_s, u"zzz"_s);
        QVERIFY(shows(u"No setting"_s));
    }

    void theSearchReadsValues()
    {
        m_lab->load(*ScenarioDocument::parse(R"({"name": "pilot", "dataset": {"id": "digits"}})"));
        for (const auto& [query, path] : {std::pair("fashion", "dataset.id"), std::pair("pilot", "name")}) {
            type(u"Search settings"_s, query);
            QVERIFY2(m_sheet->findChild<FieldEditor*>(path)->isVisible(), query);
            QVERIFY(!hasLine(u"Seed"_s));
        }
    }

    void helpAndReasonsHaveNoRawKeys()
    {
        const QRegularExpression rawKey(u"[a-z]_[a-z]|[a-z]{2}\\.[a-z]{2}"_s);
        QVERIFY(!user::visibleText(*m_sheet).contains(rawKey));
        for (const Scenario& scenario : {settings(), Scenario()}) {
            for (const FieldInfo& field : editableFields(scenario)) {
                const std::string text =
                    field.help + " " + whyNoEffect(scenario, field.path).value_or(LocalizedText()).str();
                QVERIFY2(!QString::fromStdString(text).contains(rawKey), text.c_str());
            }
        }
        QCOMPARE(m_lab->settings().whyNoEffect("workers.step_jitter"),
                 u"It applies only if “Clock” is simulated time."_s);
    }

    void aNetworkFaultUsesTheNamesOfTheSettings()
    {
        QVERIFY(m_lab->settings().setField("faults", R"([{"at_s": 1, "kind": "network", "loss": 0.5}])").isEmpty());
        const auto& table = user::control<QTableWidget>(*m_sheet, u"Scheduled faults"_s);
        QCOMPARE(table.item(0, 4)->text(), u"Dropped messages: 0.5"_s);
        table.item(0, 4)->setText(u"latency: 50, Packet loss: 0.03"_s);
        QVERIFY(settings().interventions.at(0).latencyMs == 50.0);
        QVERIFY(settings().interventions.at(0).packetLoss == 0.03);
    }

    void sitesAndTheirClassesCanBeEditedInTurn()
    {
        m_lab->load(*ScenarioDocument::parse(R"({"dataset": {"path": "parts"}, "workers": {"count": 4}})"));
        user::choose(*m_sheet, u"Data distribution"_s, u"classes by site"_s);
        QCOMPARE(line(u"Workers per site"_s).text(), u"A: 0-1; B: 2-3"_s);
        type(u"Classes per site"_s, u"A: 0-2; B: 0, 3"_s);
        type(u"Workers per site"_s, u"West: 0-1; B: 2; C: 3"_s);
        QCOMPARE(line(u"Classes per site"_s).text(), u"West: 0-2; B: 0, 3; C: 0, 3"_s);
    }

    void faultsAreAddedEditedAndRemoved()
    {
        user::click(*m_sheet, u"Add fault"_s);
        const auto& table = user::control<QTableWidget>(*m_sheet, u"Scheduled faults"_s);
        auto& kinds = *qobject_cast<QComboBox*>(table.cellWidget(0, 1));
        for (int index = 0; index < kinds.count(); ++index) {
            const QString name = kinds.itemText(index);
            user::choose(*m_sheet, u"Kind of fault 1"_s, name);
            QCOMPARE(int(settings().interventions.at(0).kind), kinds.itemData(index).toInt());
        }
        user::choose(*m_sheet, u"Kind of fault 1"_s, u"Straggler"_s);
        table.item(0, 0)->setText(u"2.5"_s);
        table.item(0, 2)->setText(u"1-3"_s);
        table.item(0, 3)->setText(u"7"_s);
        table.item(0, 4)->setText(u"factor: 8"_s);
        const Intervention fault = settings().interventions.at(0);
        QCOMPARE(fault.atS, 2.5);
        QCOMPARE(fault.workers, (std::vector{1, 2, 3}));
        QVERIFY(fault.forS == 7.0);
        QCOMPARE(fault.factor, 8.0);

        table.item(0, 2)->setText(u"9"_s);
        QVERIFY(shows(u"faults[0].workers"_s));
        QVERIFY(settings().interventions.at(0) == fault);
        user::click(*m_sheet, u"Remove fault"_s);
        QVERIFY(settings().interventions.empty());
    }

    void aDropoutAndTheChangeOfASiteCanBeScheduled()
    {
        QVERIFY(m_lab->settings().setField("faults", R"([{"at_s": 1, "kind": "crash", "workers": [0]}])").isEmpty());
        const auto& table = user::control<QTableWidget>(*m_sheet, u"Scheduled faults"_s);
        user::choose(*m_sheet, u"Kind of fault 1"_s, u"Link drops out"_s);
        QVERIFY(settings().interventions.at(0).forS == 2.0);
        user::choose(*m_sheet, u"Kind of fault 1"_s, u"Change a site’s link or PC"_s);
        table.item(0, 2)->setText(u"1"_s);
        table.item(0, 4)->setText(u"Dropouts: 0.2, PC: busy"_s);
        const Intervention change = settings().interventions.at(0);
        QCOMPARE(change.site, std::string("1"));
        QVERIFY(change.dropouts == 0.2);
        QVERIFY(change.pc == PcKind::busy);
        QVERIFY(shows(u"Time busy"_s));
        QVERIFY(!shows(u"Time switched off"_s));
    }

    void aNoteAppearsDuringARun()
    {
        QVERIFY(!shows(u"next run"_s));
        m_lab->start();
        QTRY_VERIFY_WITH_TIMEOUT(shows(u"next run"_s), user::kPatienceMs);
        m_lab->load(m_lab->settings().experiment());
        QTRY_VERIFY_WITH_TIMEOUT(!shows(u"next run"_s), user::kPatienceMs);
    }

private:
    [[nodiscard]] const Scenario& settings() const { return m_lab->settings().scenario(); }
    [[nodiscard]] bool shows(const QString& text) const { return user::visibleText(*m_sheet).contains(text); }
    [[nodiscard]] bool hasLine(const QString& name) const { return user::findIn<QLineEdit>(*m_sheet, name) != nullptr; }
    [[nodiscard]] QLineEdit& line(const QString& name) const { return user::control<QLineEdit>(*m_sheet, name); }

    void type(const QString& name, const QString& text) const
    {
        QLineEdit& edit = line(name);
        edit.selectAll();
        QTest::keyClicks(&edit, text);
        QTest::keyClick(&edit, Qt::Key_Return);
    }

    ThemeStore m_themes;
    QTemporaryDir m_runs;
    DatasetLoader m_loader;
    std::unique_ptr<LabSession> m_lab;
    std::unique_ptr<SettingsSheet> m_sheet;
};

QTEST_MAIN(TestSettingsSheet)

}  // namespace test_settings_sheet

#include "test_settings_sheet.moc"
