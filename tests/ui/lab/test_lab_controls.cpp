// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/core/spec/site_conditions.h"
#include "engine/exchange/protocols/registration.h"
#include "tests/ui/support/user.h"
#include "ui/common/forms/network_dialog.h"
#include "ui/common/forms/scenario_form.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/lab_page.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_session.h"

#include <QClipboard>
#include <QDialog>
#include <QGuiApplication>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QSettings>
#include <QSlider>
#include <QTemporaryDir>
#include <QTest>

namespace test_lab_controls {

using namespace gossip;
using namespace gossip::ui;

namespace {

constexpr int kMeasuringMs = 60'000;

/// A protocol whose τ can lose its effect, which that of no built-in protocol does.
struct Timed : Protocol {
    struct Options {
        int tau = 4;
        double interval = 0.0;

        void describe(OptionKeys& keys)
        {
            OptionKey steps = localStepsKey();
            steps.replacedBy = "interval";
            keys.add(tau, steps);
            keys.add(interval, {.key = "interval", .label = "Interval", .help = "The time between rounds."});
        }
    };
    explicit Timed(const Options&) {}
    void serialize(Archive&) override {}
};

}  // namespace

class TestLabControls : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    ThemeStore m_themes;
    DatasetLoader m_loader;

private Q_SLOTS:
    void initTestCase()
    {
        QCoreApplication::setOrganizationName("gossiplab");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
        QVERIFY(registerProtocol(makeEntry<Timed>({.id = "timed", .label = "Timed", .help = "Does nothing."})));
    }

    void aBackboneCanBeChosenAndRemovedAgain()
    {
        Scenario scenario;
        scenario.stop.seconds = 1.0;
        const auto chosen = withField(ScenarioDocument(scenario), "model.backbone", "\"dinov2-small\"");
        QVERIFY(chosen);
        const auto removed = withField(*chosen, "model.backbone", "\"\"");
        QVERIFY(removed);
        QCOMPARE(removed->scenario().model.id, scenario.model.id);
    }
    void cleanup() { BackgroundJob::waitForPendingWork(); }

    void aSliderWithoutEffectStaysDisabled()
    {
        LabSession lab(m_loader);
        lab.load(*ScenarioDocument().with({"dataset.id=stripes", "model.id=softmax", "protocol.id=timed"}));
        LabPage page(lab);
        page.show();
        const auto& rounds = user::control<QSlider>(page, "Steps between rounds");
        QVERIFY(rounds.isEnabled());
        QCOMPARE(lab.settings().setField("protocol.interval", "0.5"), QString());
        QVERIFY(!rounds.isEnabled());
    }

    void droppedMessagesHaveASliderOnlyIfThereAreAny()
    {
        LabSession lab(m_loader);
        lab.load(*ScenarioDocument().with({"dataset.id=stripes", "model.id=softmax"}));
        LabPage page(lab);
        page.show();
        QVERIFY(user::findIn<QSlider>(page, "Dropped messages") == nullptr);
        QCOMPARE(lab.settings().setField("network.loss", "0.2"), QString());
        auto& slider = user::control<QSlider>(page, "Dropped messages");
        slider.setFocus();
        QTest::keyClick(&slider, Qt::Key_Home);
        QCOMPARE(lab.settings().scenario().network.loss, 0.0);
        QVERIFY(slider.isVisible());  // It must not vanish under the user's hand.
    }

    void myNetworkRefusesImpossibleValues()
    {
        LabSession lab(m_loader);
        lab.load(*ScenarioDocument().with({"dataset.id=stripes", "model.id=softmax"}));
        LabPage page(lab);
        page.show();
        user::click(page, "My network…");
        const QDialog& dialog = *page.findChild<QDialog*>();
        user::control<QLineEdit>(dialog, "Round trip").setText("61,204");
        user::click(dialog, "Apply");
        QVERIFY(user::visibleText(dialog).contains("(you entered 61,204)"));
        QTRY_VERIFY(dialog.height() >= dialog.heightForWidth(dialog.width()));

        user::control<QLineEdit>(dialog, "Round trip").setText("60 ms");
        user::control<QLineEdit>(dialog, "Ping loss").setText("120");
        user::click(dialog, "Apply");
        QVERIFY(dialog.isVisible());
        QVERIFY(user::visibleText(dialog).contains("Ping loss must be 0–100 % (you entered 120)."));
        QCOMPARE(lab.settings().scenario().network.latencyMs, 0.0);

        user::control<QLineEdit>(dialog, "Ping loss").setText("19 %");
        user::click(dialog, "Apply");
        QTRY_COMPARE_WITH_TIMEOUT(user::control<QSlider>(page, "Latency").accessibleDescription(), "30 ms",
                                  kMeasuringMs);
        QCOMPARE(user::control<QSlider>(page, "Packet loss").accessibleDescription(), "10 %");
    }

    void myNetworkReadsPingAndUnits()
    {
        LabSession lab(m_loader);
        lab.load(*ScenarioDocument().with({"dataset.id=stripes", "model.id=softmax", "clock=simulated"}));
        NetworkDialog dialog(lab.networkTarget(), nullptr);
        dialog.show();
        auto& roundTrip = user::control<QLineEdit>(dialog, "Round trip");
        auto& loss = user::control<QLineEdit>(dialog, "Ping loss");
        const QString replies = QString("Reply from 10.0.0.4: bytes=32 time=24ms TTL=57\n").repeated(1000);
        roundTrip.insert(replies + "Packets: Sent = 157, Received = 156, Lost = 1 (0% loss),\n"
                                   "Minimum = 21ms, Maximum = 35ms, Average = 24ms\n");
        QCOMPARE(roundTrip.text(), "24");
        QCOMPARE(loss.text(), "0.63694");

        QGuiApplication::clipboard()->setText(replies);
        user::click(dialog, "Paste ping’s output");
        QVERIFY(user::visibleText(dialog).contains("Copy its last lines"));
        QCOMPARE(roundTrip.text(), "24");

        const auto read = [&dialog](const char* label, const QString& typed) {
            auto& field = user::control<QLineEdit>(dialog, label);
            field.setText(typed);
            Q_EMIT field.editingFinished();
            return field.text();
        };
        QCOMPARE(read("Ping loss", "1/200"), "0.5");
        QCOMPARE(read("Round trip", "０．２秒"), "200");
        QCOMPARE(read("Step time", "800 µs"), "0.8");
        QCOMPARE(read("Bandwidth", "94.1 Mbits/sec"), "94.1");
        QCOMPARE(read("Bandwidth", "94 Mbps"), "94");
        QCOMPARE(read("Bandwidth", "1 Gbit/s"), "1000");
        QCOMPARE(read("Bandwidth", "10 MB/s"), "80");
        QCOMPARE(read("Bandwidth", "20 ms"), "20 ms");
        QVERIFY(user::visibleText(dialog).contains("Bandwidth cannot have the unit of “20 ms”"));
    }

    void myNetworkTakesAPingForEachSite()
    {
        LabSession lab(m_loader);
        lab.load(*bundledScenario("lab-factories"));
        QString pings;
        for (int number = 1; number <= 100; ++number) {
            if (number <= 40 || number > 50) {
                pings += QString("64 bytes from 10.0.0.4: icmp_seq=%1 ttl=57 time=120 ms\n").arg(number);
            }
        }
        NetworkDialog dialog(lab.networkTarget(), nullptr);
        dialog.show();
        user::choose(dialog, "For", "Factory C");
        auto& roundTrip = user::control<QLineEdit>(dialog, "Round trip");
        roundTrip.insert(pings + "100 packets transmitted, 90 received, 10% packet loss, time 99000ms\n"
                                 "rtt min/avg/max/mdev = 110/120/130/2 ms\n");
        user::choose(dialog, "For", "All sites");
        QCOMPARE(roundTrip.text(), "0");
        roundTrip.setText("10");
        user::click(dialog, "Apply");
        const Scenario& scenario = lab.settings().scenario();
        QVERIFY(conditionsOf(scenario, "C") == (SiteConditions{{.latencyMs = 60.0, .dropouts = 0.1}}));
        QVERIFY(conditionsOf(scenario, "B") == SiteConditions{{.latencyMs = 5.0}});
        QCOMPARE(scenario.network.dropoutS, 10.0);
    }

    void myNetworkNeverChangesTheStepTimeUnasked()
    {
        LabSession lab(m_loader);
        QWidget page;
        QPushButton* link = nullptr;
        const auto load = [&lab](const char* step) {
            lab.load(*ScenarioDocument().with({"dataset.id=stripes", "model.id=softmax", step}));
        };
        const auto stepMsAfter = [&](const QStringList& buttons) {
            link->click();
            const QPointer<NetworkDialog> dialog = page.findChildren<NetworkDialog*>().back();
            const bool isMeasured = QTest::qWaitFor(
                [&dialog] { return user::visibleText(*dialog).contains("A step takes"); }, kMeasuringMs);
            for (const QString& button : buttons) {
                user::click(*dialog, button);
            }
            const bool isClosed = !dialog || !dialog->isVisible();
            return isMeasured && isClosed ? lab.settings().scenario().workers.stepMs : -1.0;
        };
        const auto target = [&lab] { return lab.networkTarget(); };
        link = NetworkDialog::makeLink(target, &page);
        link->setParent(&page);
        load("workers.step_ms=0");
        QCOMPARE(stepMsAfter({"Apply"}), 0.0);
        load("workers.step_ms=900");
        QCOMPARE(stepMsAfter({"Apply"}), 900.0);
        const double measuredMs = stepMsAfter({"Use this step time", "Apply"});
        QVERIFY(measuredMs > 0.0);
        QVERIFY(measuredMs < 900.0);

        // Compare asks, but only once.
        link = NetworkDialog::makeLink(target, &page, NetworkDialog::AssumedStep::ask);
        link->setParent(&page);
        load("workers.step_ms=900");
        QCOMPARE(stepMsAfter({"Apply", "Keep 900 ms"}), 900.0);
        QCOMPARE(stepMsAfter({"Apply"}), 900.0);

        // On the simulated clock, only the user's own file has a step time to keep.
        lab.load(*bundledScenario("lab-slow-pc"));
        QVERIFY(lab.settings().hasAssumedStepTime());
        lab.load(*bundledScenario("lab-slow-pc")->with({"name=mine"}));
        QVERIFY(!lab.settings().hasAssumedStepTime());
        lab.load(*ScenarioDocument().with({"dataset.id=stripes", "model.id=softmax", "clock=simulated"}));
        QVERIFY(lab.settings().hasAssumedStepTime());
    }
};

QTEST_MAIN(TestLabControls)

}  // namespace test_lab_controls

#include "test_lab_controls.moc"
