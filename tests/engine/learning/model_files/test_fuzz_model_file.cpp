// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: fuzz
#include "engine/learning/model_files/model_file.h"
#include "engine/learning/model_files/onnx_metadata.h"
#include "engine/learning/model_files/onnx_writer.h"
#include "tests/fuzz/fuzzed_set.h"

#include <QTemporaryDir>
#include <QtTest>

#include <cmath>

namespace test_fuzz_model_file {

using namespace gossip;

/// Fuzzes the model reader with damaged files that have a valid checksum, as an attacker would make them.
class TestFuzzModelFile : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void damagedModelsPredictOrAreRefusedWithOneSentence();
};

namespace {

/// Returns a model with a convolution, a pooling and a linear layer for 1 × 6 × 6 images. It has few parameters, so
/// that much of the damage hits the structure.
TrainedModel smallModel()
{
    TrainedModel model;
    model.network.layers = {{.kind = LayerKind::convolution, .filters = 2, .kernel = 3},
                            {.kind = LayerKind::relu},
                            {.kind = LayerKind::maxPool, .kernel = 2, .stride = 2},
                            {.kind = LayerKind::linear, .units = 2}};
    model.input = PixelInput{{1, 8, 6}};
    model.network.input = {1, 6, 6};
    model.network.dims = {{2, 1, 3, 3}, {2}, {2, 8}, {2}};
    model.network.parameters.assign(18 + 2 + 16 + 2, 0.25F);
    model.setNetworkScaling({{128.0F}, {64.0F}});
    model.classNames = {"good", "bad"};
    model.preprocessing = {defaultPreprocessing({1, 8, 6})};
    model.goodClass = "good";
    model.calibration = Calibration{0.25};
    return model;
}

const test::DamageStyle kStyle{
    .place = [](qsizetype size, const test::Below& below) { return below(size); },
    .cut = [](qsizetype size, const test::Below& below) { return below(size); },
    .meanByte = [](const test::Below& below) { return char(below(2) == 0 ? 0xFF : 0x00); },
    .longestInsertion = 40,
    .longestRemoval = 40,
};

/// Returns true if a loaded model can make a prediction.
bool canPredict(const ModelFile& model)
{
    LabeledSamples sample;
    sample.labels = {0};
    (model.isTabular() ? sample.values.resize(model.shape().size()) : sample.pixels.resize(model.shape().size()));
    const Prediction answer = model.predict(sample, 0);
    return answer.probabilities.size() == model.classNames().size() &&
           std::size_t(answer.label) < model.classNames().size();
}

}  // namespace

void TestFuzzModelFile::damagedModelsPredictOrAreRefusedWithOneSentence()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("m.onnx"));
    const Result<std::string> whole = toOnnx(smallModel());
    QVERIFY(bool(whole));
    const QByteArray body = QByteArray::fromStdString(*whole).chopped(qsizetype(checksumTrailer({}).size()));
    const std::vector<int> seeds = test::fuzzSeeds();
    std::size_t refused = 0;
    for (const int seed : seeds) {
        const std::string bytes = test::damaged(body, kStyle, seed).toStdString();
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray::fromStdString(bytes + checksumTrailer(bytes)));
        file.close();
        const auto model = ModelFile::read(path.toStdString());
        const std::string sentence = model ? std::string() : model.error().str();
        const bool sound =
            model ? canPredict(**model)
                  : sentence.find(path.toStdString()) != std::string::npos && sentence.find('\n') == std::string::npos;
        QVERIFY2(sound,
                 qPrintable(QStringLiteral("GOSSIP_FUZZ_SEED=%1: %2").arg(seed).arg(QString::fromStdString(sentence))));
        refused += model ? 0 : 1;
    }
    QVERIFY(seeds.size() == 1 || (refused > seeds.size() / 10 && refused < seeds.size()));
}

QTEST_GUILESS_MAIN(TestFuzzModelFile)

}  // namespace test_fuzz_model_file

#include "test_fuzz_model_file.moc"
