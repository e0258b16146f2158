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
    void theDiscsShowOnlyTheScore()
    {
        Scenario scenario;
        scenario.workers.count = 64;
        const ReplicaPainter replicas(scenario, nullptr);
        const auto imageOfLastWorker = [&](double distance, std::optional<double> score) {
            auto record = std::make_shared<Record>();
            record->workers.resize(64);
            record->workers.front().testAccuracy = 0.5;
            record->workers.front().distanceToMean = 1.0;
            record->workers.back().distanceToMean = distance;
            record->workers.back().testAccuracy = score;
            LabMoment moment{.status = {}, .measured = record, .scored = record};
            moment.status.workers.resize(64);
            moment.status.interventions = std::make_shared<ActiveInterventions>(scenario, false);
            QImage image(600, 600, QImage::Format_RGB32);
            image.fill(Qt::white);
            QPainter painter(&image);
            replicas.paint(painter, layOutMap(scenario, replicas.shape(), image.rect(), 0.0), 63, &moment);
            painter.end();
            return image;
        };
        QVERIFY(imageOfLastWorker(0.1, {}) == imageOfLastWorker(3.0, {}));
        QVERIFY(imageOfLastWorker(0.1, {}) != imageOfLastWorker(0.1, 0.0));
        QVERIFY(imageOfLastWorker(0.1, 0.5) != imageOfLastWorker(0.1, 0.6));
    }

private:
    ThemeStore m_themes;
};

QTEST_MAIN(TestReplicaPainter)

}  // namespace test_replica_painter

#include "test_replica_painter.moc"
