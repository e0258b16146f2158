// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/interventions/active_interventions.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/map/replica_painter.h"

#include <QPainter>
#include <QTest>

namespace test_replica_painter {

using namespace gossip;
using namespace gossip::ui;

class TestReplicaPainter : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anUntestedWorkerShowsItsDistanceFromTheMean()
    {
        Scenario scenario;
        scenario.workers.count = 64;
        const ReplicaPainter replicas(scenario, nullptr);
        const auto imageOfLastWorker = [&](double distance, const QSize& mapSize) {
            auto record = std::make_shared<Record>();
            record->workers.resize(64);
            record->workers.front().testAccuracy = 0.5;
            record->workers.front().distanceToMean = 1.0;
            record->workers.back().distanceToMean = distance;
            LabMoment moment{.status = {}, .measured = record, .scored = record};
            moment.status.workers.resize(64);
            moment.status.interventions = std::make_shared<ActiveInterventions>(scenario, false);
            QImage image(mapSize, QImage::Format_RGB32);
            image.fill(Qt::white);
            QPainter painter(&image);
            replicas.paint(painter, layOutMap(scenario, replicas.shape(), image.rect(), 0.0), 63, &moment);
            painter.end();
            return image;
        };
        // Both distances are the largest, so only the number differs. A small circle has only its shade.
        QVERIFY(imageOfLastWorker(2.0, {600, 600}) != imageOfLastWorker(3.0, {600, 600}));
        QVERIFY(imageOfLastWorker(0.1, {160, 160}) != imageOfLastWorker(0.9, {160, 160}));
    }

private:
    ThemeStore m_themes;
};

QTEST_MAIN(TestReplicaPainter)

}  // namespace test_replica_painter

#include "test_replica_painter.moc"
