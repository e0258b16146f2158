// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/proposal/inspect.h"
#include "datasets/proposal/model_decision.h"
#include "engine/core/spec/import_spec.h"
#include "engine/scenario/parser.h"
#include "tests/datasets/support/user_files.h"

#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>
#include <random>

namespace test_backgrounds {

using namespace gossip;
using namespace gossip::datasets;

/// Tests what the import says about the area around the parts, and the size that it proposes for them.
class TestBackgrounds : public QObject {
    Q_OBJECT

    /// Writes noisy images of \p side pixels. \p level gives the brightness by the image's number and a point in it.
    void write(const QByteArray& folder, int count, int side, const auto& level)
    {
        user_files::Files files;
        for (int number = 0; number < count; ++number) {
            QByteArray bytes = QString("P5 %1 %1 255\n").arg(side).toUtf8();
            for (int row = 0; row < side; ++row) {
                for (int column = 0; column < side; ++column) {
                    bytes.append(char(level(number, double(column) / side, double(row) / side) + int(m_random() % 9)));
                }
            }
            files.append({folder + "/" + QByteArray::number(number) + ".pgm", bytes});
        }
        user_files::write(m_folder->filePath("parts"), files);
    }

    /// The part is a strip, which lies a little lower in each image.
    void writeStrips(int side)
    {
        const auto strip = [](int number, double x, double y) {
            const double top = 0.4 + 0.01 * number;
            return x > 0.2 && x < 0.9 && y > top && y < top + 0.2 ? 60 : int(180 + 40 * x);
        };
        write("OK", 10, side, strip);
        write("NG", 10, side, strip);
    }

    [[nodiscard]] ImportReport inspected(std::vector<std::string> settings = {}) const
    {
        settings.emplace_back("dataset.split.keep_similar_together=no");
        Scenario scenario = *parseScenario("{}", settings);
        scenario.dataset.path = m_folder->filePath("parts").toStdString();
        return inspectDataset(scenario)->report;
    }

    static const Question* cropQuestionOf(const ImportReport& report)
    {
        const auto found = std::ranges::find(report.questions, Question::Kind::crop, &Question::kind);
        return found == report.questions.end() ? nullptr : &*found;
    }

    static bool blamesCorners(const ImportReport& report)
    {
        return std::ranges::any_of(report.warnings,
                                   [](const DataWarning& each) { return each.text.str().starts_with("The corners"); });
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::mt19937 m_random;

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_CACHE_HOME", m_folder->filePath("cache").toUtf8());
    }

    void theProposedCropHoldsThePartInEveryImage()
    {
        writeStrips(200);
        for (const char* size : {"dataset.import.size=[64,64]", "dataset.import.size=[80,120]"}) {
            const ImportReport report = inspected({size, "dataset.import.fit=stretch"});
            const Question* question = cropQuestionOf(report);
            QVERIFY(question != nullptr);
            QVERIFY(question->isSafe);
            const auto [left, top, right, bottom] = question->area;
            // Each edge lies outside of all strips, by less than a tenth of the image.
            for (const double margin : {0.2 - left, 0.4 - top, right - 0.9, bottom - 0.69}) {
                QVERIFY2(std::abs(margin - 0.05) < 0.05, qPrintable(QString::number(margin)));
            }
            QVERIFY(report.proposal.dataset.import->crop.isWhole());

            const ImportReport cropped = inspected(question->choices.back().settings);
            QVERIFY(cropped.proposal.dataset.import->crop == question->area);
            QVERIFY(cropQuestionOf(cropped) == nullptr);
        }
        QVERIFY(cropQuestionOf(inspected({"dataset.import.size=[200,200]"})) ==
                nullptr);  // There is no detail to gain.
    }

    void aSurfaceIsNotCroppedToItsDefects()
    {
        write("OK", 10, 200, [](int, double, double) { return 150; });
        write("NG", 10, 200, [](int, double x, double y) { return std::hypot(x - 0.5, y - 0.5) < 0.1 ? 20 : 150; });
        QVERIFY(cropQuestionOf(inspected({"dataset.import.size=[64,64]"})) == nullptr);
    }

    void onlyLargeImagesGetMorePatches()
    {
        for (const auto& [side, proposed] : {std::pair(200, 200), std::pair(330, 224), std::pair(400, 336)}) {
            writeStrips(side);
            QCOMPARE(suggestedImageSize(inspected(), "dinov2-small").height, proposed);
        }
    }

    void cornersThatTellTheClassAreReported()
    {
        // The brightness of the part varies far more than that of the fixture beside it.
        const auto withFixture = [this](int fixture) {
            return [fixture, shift = int(m_random() % 50)](int number, double x, double y) {
                return x < 0.12 && y < 0.12 ? 100 + fixture + number % 3 : 60 + (37 * number + shift) % 140;
            };
        };
        write("OK", 40, 48, withFixture(0));
        write("NG-dent", 20, 48, withFixture(0));
        write("NG-pit", 20, 48, withFixture(0));
        QVERIFY(!blamesCorners(inspected()));
        write("NG-dent", 20, 48, withFixture(4));
        write("NG-pit", 20, 48, withFixture(4));
        QVERIFY(blamesCorners(inspected()));
    }
};

QTEST_GUILESS_MAIN(TestBackgrounds)

}  // namespace test_backgrounds

#include "test_backgrounds.moc"
