// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/report/run_result.h"
#include "tests/ui/support/tiny_lab.h"
#include "ui/common/model/mistakes_view.h"
#include "ui/common/model/prediction_panel.h"
#include "ui/common/sample_image.h"
#include "ui/lab/inspect/exchange_matrix.h"
#include "ui/lab/inspect/inspect_dialog.h"

#include <QDropEvent>
#include <QListWidget>
#include <QMimeData>
#include <QTableView>
#include <QTreeWidget>
#include <QUrl>

#include <numeric>

namespace test_inspect {

using namespace gossip;
using namespace gossip::ui;

namespace {

bool waitForText(const QWidget& dialog, const QString& text)
{
    return QTest::qWaitFor([&] { return user::visibleText(dialog).contains(text); }, user::kPatienceMs);
}

/// Drops the first three test images and a missing file, and returns the list of predictions.
const QListWidget& dropImages(const InspectDialog& dialog, const Dataset& dataset, const TinyLab& lab)
{
    QList<QUrl> urls;
    for (std::size_t i = 0; i < 3; ++i) {
        urls << QUrl::fromLocalFile(lab.path(QStringLiteral("%1.png").arg(i)));
        sampleImage(dataset.test, dataset.shape, i).save(urls.back().toLocalFile());
    }
    urls << QUrl::fromLocalFile(lab.path(QStringLiteral("missing.png")));
    QMimeData files;
    files.setUrls(urls);
    auto* panel = dialog.findChild<PredictionPanel*>();
    QDragEnterEvent enter(panel->rect().center(), Qt::CopyAction, &files, Qt::LeftButton, {});
    QCoreApplication::sendEvent(panel, &enter);
    QDropEvent drop(panel->rect().center(), Qt::CopyAction, &files, Qt::LeftButton, {});
    QCoreApplication::sendEvent(panel, &drop);
    waitForText(dialog, QStringLiteral("unreadable: 1"));
    return user::control<QListWidget>(dialog, QStringLiteral("Predictions"));
}

double sumOf(const ExchangeMatrix& matrix)
{
    return std::accumulate(matrix.counts().begin(), matrix.counts().end(), 0.0);
}

}  // namespace

class TestInspect : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anEndedRunShowsItsResultAndItsModel()
    {
        TinyLab lab;
        const LabRunPtr run = lab.finishedRun(TinyLab::training(200));
        InspectDialog dialog(run, nullptr);
        dialog.show();
        QVERIFY(waitForText(dialog, QStringLiteral("The final model (Averaged model)")));
        QVERIFY(waitForText(dialog, QString::fromStdString(report::runHeadline(run->scenario, *run->summary).str())));
        const auto* classes = user::control<QTableView>(dialog, QStringLiteral("Confusion matrix")).model();
        QCOMPARE(classes->rowCount(), int(run->dataset->classNames.size()));
        QCOMPARE(classes->index(0, 1).data().toULongLong(), qulonglong(run->summary->evaluation->confusion[0][0]));
        QVERIFY(dialog.findChild<MistakesView*>() != nullptr);
        QCOMPARE(sumOf(user::control<ExchangeMatrix>(dialog, QStringLiteral("Exchange matrix"))),
                 double(run->summary->final.metrics.messagesSent));
        const auto& events = user::control<QTreeWidget>(dialog, QStringLiteral("Event log"));
        QCOMPARE(events.findItems(QStringLiteral("Run finished"), Qt::MatchExactly, 2).size(), 1);
        QVERIFY(!user::visibleText(dialog).contains(QStringLiteral("Messages delivered")));
        user::click(dialog, QStringLiteral("Close"));
        QVERIFY(!dialog.isVisible());
    }

    void aRunInProgressIsEvaluatedAndClassifiesImages()
    {
        TinyLab lab;
        const LabRunPtr run = lab.runInProgress();
        InspectDialog dialog(run, nullptr);
        dialog.show();
        QVERIFY(waitForText(dialog, QStringLiteral("The run is in progress")));
        QVERIFY(waitForText(dialog, QStringLiteral("Results per class")));
        QCOMPARE(dropImages(dialog, *run->dataset, lab).count(), 4);
        QVERIFY(!run->summary);
    }

    void aRunFolderClassifiesImagesWithItsOwnModel()
    {
        TinyLab lab;
        const LabRunPtr original = lab.finishedRun(TinyLab::training(200));
        InspectDialog dialog(lab.openedRun(original->folder), nullptr);
        dialog.show();
        QVERIFY(waitForText(dialog, QStringLiteral("A run folder stores metrics")));
        const Dataset& dataset = *original->dataset;
        const QListWidget& predictions = dropImages(dialog, dataset, lab);
        const ModelFilePtr model = *ModelFile::read(original->folder.toStdString() + "/model.onnx");
        for (int i = 0; i < 3; ++i) {
            const auto label = std::size_t(model->predict(dataset.test, std::size_t(i)).label);
            QVERIFY(predictions.item(i)->text().contains(QString::fromStdString(dataset.classNames[label])));
            QVERIFY(!predictions.item(i)->icon().isNull());
        }
        QVERIFY(predictions.item(3)->text().startsWith(QStringLiteral("unreadable\n")));
    }

    void aWorkloadWithoutDataHasNoModelSections()
    {
        TinyLab lab;
        const Scenario averaging = *parseScenario(
            R"({"schema_version": 1, "workload": "averaging", "workers": {"count": 4}, "stop": {"steps": 100}})");
        InspectDialog dialog(lab.finishedRun(averaging), nullptr);
        dialog.show();
        QVERIFY(waitForText(dialog, QStringLiteral("Event log")));
        QVERIFY(user::visibleText(dialog).contains(QStringLiteral("Exchange matrix")));
        QVERIFY(!user::visibleText(dialog).contains(QStringLiteral("Results per class")));
        QVERIFY(!user::findIn<QAbstractButton>(dialog, QStringLiteral("Choose files…")));
    }

    void theMostConfidentMistakeComesFirst()
    {
        const ThemeStore themes;
        Dataset dataset;
        dataset.shape = {1, 1, 1};
        dataset.classNames = {"bolt", "nut"};
        dataset.test.pixels = {0, 100, 200};
        dataset.test.labels = {0, 1, 1};
        Evaluation evaluation;
        evaluation.sampleIndices = {0, 1, 2};
        evaluation.probabilities = {0.4F, 0.6F, 0.9F, 0.1F, 0.2F, 0.8F};
        const MistakesView view(evaluation, dataset);
        const auto& mistakes = user::control<QListWidget>(view, QStringLiteral("Confident mistakes"));
        QCOMPARE(mistakes.count(), 2);
        QVERIFY(mistakes.item(0)->text().startsWith(QStringLiteral("nut\n→ bolt\n90")));
    }

    void theExchangeMatrixOfAThousandWorkersIsSmall()
    {
        const ThemeStore themes;
        Scenario scenario;
        scenario.workers.count = 1000;
        const ExchangeMatrix pairs({{0, 999, 3, 3, 0, 0}, {999, kServerReplica, 4, 4, 0, 0}}, scenario);
        QCOMPARE(int(std::get<report::HeatMap>(pairs.figure()).rowNames.size()), ExchangeMatrix::kMaxWorkerRows + 1);
        QCOMPARE(sumOf(pairs), 7.0);
        const ExchangeMatrix totals({{0, kAllPeers, 3, 3, 0, 0}, {1, kAllPeers, 4, 4, 0, 0}}, scenario);
        QVERIFY(totals.accessibleDescription().endsWith(QStringLiteral("to all receivers: 7")));
    }
};

QTEST_MAIN(TestInspect)

}  // namespace test_inspect

#include "test_inspect.moc"
