// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the choice between a pretrained backbone and training from scratch.
#include "datasets/catalog/catalog.h"
#include "datasets/catalog/inspect.h"
#include "datasets/catalog/model_decision.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/pretrained_weights.h"
#include "tests/support/random_backbone.h"

#include <gossip/backbone/pretrained.h>

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <memory>

namespace test_model_decision {

using namespace gossip;
using namespace gossip::datasets;

namespace {

/// Writes a backbone whose weights are all zero, so that every image has the same features, and returns \p path.
std::string writeBlindBackbone(const std::string& path)
{
    std::uint64_t headerBytes = 0;
    std::ifstream(test::writeRandomBackbone(path), std::ios::binary).read(reinterpret_cast<char*>(&headerBytes), 8);
    const std::uintmax_t bytes = std::filesystem::file_size(path);
    std::filesystem::resize_file(path, 8 + headerBytes);
    std::filesystem::resize_file(path, bytes);
    return path;
}

}  // namespace

class TestModelDecision : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_CACHE_HOME", m_folder->filePath("cache").toUtf8());
        qputenv("XDG_DATA_HOME", m_folder->filePath("share").toUtf8());
    }

    void aNearlyPerfectBackboneNeedsNoRival()
    {
        const std::string backbone = test::writeRandomBackbone(path("random.safetensors"));
        const Result<ModelDecision> decision = decideModel(inspect(80), backbone);
        QCOMPARE(decision->backbone, backbone);
        QVERIFY(!decision->fromScratchScore);
        QCOMPARE(decision->reason.str(),
                 std::string("Pretrained random.safetensors is proposed: its accuracy on validation data is 100.0 %."));
    }

    void aUselessBackboneLoses()
    {
        std::vector<double> shares;
        const Result<ModelDecision> decision =
            decideModel(inspect(80), writeBlindBackbone(path("blind.safetensors")), [&shares](double share) {
                shares.push_back(share);
                return true;
            });
        QVERIFY(decision->backbone.empty());
        QVERIFY2(decision->pretrainedScore == 0.5, decision->reason.str().c_str());  // It gives one answer for all.
        QVERIFY(decision->fromScratchScore > 0.9);
        QVERIFY(decision->reason.str().starts_with("Training from scratch is proposed: its accuracy"));
        QVERIFY(std::ranges::is_sorted(shares) && shares.back() == 1.0);
    }

    void testImagesPlayNoPart()
    {
        // The labels of the test images are swapped, so a good model gets all of them wrong.
        user_files::write(m_folder->filePath("data"),
                          user_files::images("train/ok", 100, 1) + user_files::images("train/ng", 100, 2, 140) +
                              user_files::images("test/ng", 10, 3) + user_files::images("test/ok", 10, 4, 140));
        const Result<ModelDecision> decision = decideModel(inspect(0), test::writeRandomBackbone(path("random")));
        QVERIFY2(decision->pretrainedScore == 1.0, decision->reason.str().c_str());
    }

    void withoutValidationDataTheBackboneIsUsed()
    {
        const std::string backbone = writeBlindBackbone(path("blind"));
        const Result<ModelDecision> decision = decideModel(inspect(10), backbone);
        QCOMPARE(decision->backbone, backbone);
        QVERIFY(!decision->pretrainedScore);
        QVERIFY(decision->reason.str().find("Without validation data") != std::string::npos);
    }

    void aDamagedBackboneIsReportedAndNotUsed()
    {
        std::filesystem::resize_file(test::writeRandomBackbone(path("cut")), 1000);
        for (const int count : {10, 80}) {
            const Result<ModelDecision> decision = decideModel(inspect(count), path("cut"));
            QVERIFY(decision && decision->backbone.empty());
            QVERIFY(decision->reason.str().find("because cut could not be tried") != std::string::npos);
        }
    }

    void aMissingBackboneIsOfferedOnlyForFewImages()
    {
        QVERIFY(decideModel(inspect(10), kDefaultBackbone)->offersBackbone);
        const Result<ModelDecision> many = decideModel(inspect(320), kDefaultBackbone);
        QVERIFY(!many->offersBackbone && many->reason.text.empty());
    }

    void everyPhaseCanBeCanceled()
    {
        const ImportResult found = inspect(80);
        const std::string backbone = writeBlindBackbone(path("blind"));
        for (const double limit : {0.0, 0.2, 0.65, 0.7}) {
            QVERIFY(!decideModel(found, backbone, [limit](double share) { return share < limit; }));
        }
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

    std::unique_ptr<QTemporaryDir> m_folder;
};

QTEST_GUILESS_MAIN(TestModelDecision)

}  // namespace test_model_decision

#include "test_model_decision.moc"
