// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the choice of the proposed model.
#include "datasets/catalog/catalog.h"
#include "engine/experiment/proposal/inspect.h"
#include "engine/experiment/proposal/model_decision.h"
#include "engine/learning/backbone/pretrained.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/pretrained_weights.h"
#include "tests/support/random_backbone.h"

#include <QTemporaryDir>
#include <QTest>

#include <fstream>
#include <memory>
#include <random>

namespace test_model_decision {

using namespace gossip;
using namespace gossip::datasets;

class TestModelDecision : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_CACHE_HOME", m_folder->filePath("cache").toUtf8());
        qputenv("XDG_DATA_HOME", m_folder->filePath("share").toUtf8());
    }

    void anInstalledBackboneIsUsed()
    {
        const std::string backbone = test::writeRandomBackbone(path("random.safetensors"));
        const ModelDecision decision = decideModel(inspect(10).report, backbone);
        QCOMPARE(decision.backbone, backbone);
        QVERIFY(!decision.offersBackbone);
    }

    void aMissingBackboneIsOfferedOnlyForFewImages()
    {
        QVERIFY(decideModel(inspect(10).report, kDefaultBackbone).offersBackbone);
        const ModelDecision many = decideModel(inspect(320).report, kDefaultBackbone);
        QVERIFY(!many.offersBackbone && many.reason.text.empty());
    }

    void withTheBackboneEachWorkerPushesFiftyTimes()
    {
        const ImportReport report = inspect(10).report;
        const Scenario proposal =
            inspectDataset(requestModel(report.proposal, report, kDefaultBackbone))->report.proposal;
        QCOMPARE(proposal.protocol.parameters.at("probability") * double(proposal.stop.steps),
                 50.0 * proposal.workers.count);
    }

    void aTableGetsTheMlpOnlyIfItIsClearlyBetter()
    {
        QCOMPARE(modelForTable("sum.csv", [](double x, double y) { return x + y > 0.0; }), std::string("softmax"));
        QCOMPARE(modelForTable("product.csv", [](double x, double y) { return x * y > 0.0; }), std::string("mlp"));
    }

    void bothRecipesSplitAlikeAndKeepTheUsersSize()
    {
        const ImportResult found = inspect(80);
        const Scenario asked = requestModel(found.report.proposal, found.report, kDefaultBackbone);
        QVERIFY(asked.dataset.import.height > 0);
        QCOMPARE(requestModel(asked, found.report, "").dataset.import.height, 0);
        Scenario resized = found.report.proposal;
        resized.dataset.import.height = resized.dataset.import.width = 96;
        const Result<ImportResult> other = inspectDataset(requestModel(resized, found.report, kDefaultBackbone));
        QCOMPARE(other->report.proposal.model.backbone, std::string(kDefaultBackbone));
        QCOMPARE(other->data->shape.height, 96);
        QVERIFY((*load(other->report.proposal.dataset))->shape == other->data->shape);
        QVERIFY(other->data->validation.names == found.data->validation.names);
        QVERIFY(other->data->test.names == found.data->test.names);
    }

    void theListedFeatureCountIsThatOfTheWeights()
    {
        if (test::pretrainedWeights().empty()) {
            QSKIP("The pretrained weights are missing");
        }
        const auto extractor = FeatureExtractor::compile(**loadBackbone(test::pretrainedWeights()), {3, 64, 64});
        QCOMPARE((*extractor)->featureCount(), findPretrainedBackbone(kDefaultBackbone)->featureCount);
    }

private:
    [[nodiscard]] std::string path(const char* name) const { return m_folder->filePath(name).toStdString(); }
    /// Adds \p count dark and as many bright images to the data, and inspects them.
    [[nodiscard]] ImportResult inspect(int count) const
    {
        user_files::write(m_folder->filePath("data"),
                          user_files::images("ok", count, 1) + user_files::images("ng", count, 2, 140));
        Scenario asked;
        asked.dataset.path = path("data");
        return *inspectDataset(asked, {}, ValidationPolicy::proposed);
    }

    /// Returns the model that is proposed for a table whose two columns decide the class through \p isDefect.
    [[nodiscard]] std::string modelForTable(const char* name, bool (*isDefect)(double, double)) const
    {
        std::ofstream table(path(name));
        table << "x,y,class\n";
        std::mt19937 random(1);
        std::normal_distribution noise;
        for (int row = 0; row < 1000; ++row) {
            const double x = noise(random);
            const double y = noise(random);
            table << x << ',' << y << (isDefect(x, y) ? ",bad\n" : ",good\n");
        }
        table.close();
        Scenario asked;
        asked.dataset.path = path(name);
        return inspectDataset(asked, {}, ValidationPolicy::proposed)->report.proposal.model.id;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

QTEST_GUILESS_MAIN(TestModelDecision)

}  // namespace test_model_decision

#include "test_model_decision.moc"
