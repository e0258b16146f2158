// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/display_text.h"

#include <QTest>

namespace test_worker_titles {

using namespace gossip;
using namespace gossip::ui;

class TestWorkerTitles : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aWorkerIsTitledAfterAllItsSites()
    {
        Scenario scenario;
        scenario.workers.count = 2;
        scenario.workers.names = {"A", "B+C"};
        scenario.workers.groups = {{"A", {0}}, {"B", {1}}, {"C", {1}}};
        QCOMPARE(workerTitle(scenario, 1), "Sites B + C");
        scenario.dataset.id = "surface";
        QCOMPARE(workerTitle(scenario, 0), "Factory A");
        QCOMPARE(workerTitle(scenario, 1), "Factories B + C");
        scenario.workers.groups[2].first = "Osaka";
        QCOMPARE(workerTitle(scenario, 1), "B + Osaka");
    }
};

QTEST_GUILESS_MAIN(TestWorkerTitles)

}  // namespace test_worker_titles

#include "test_worker_titles.moc"
