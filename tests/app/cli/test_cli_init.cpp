// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/philox.h"
#include "engine/learning/model_files/model_file.h"
#include "engine/run/folder/run_files.h"
#include "tests/engine/learning/nn/safetensors_file.h"
#include "tests/support/programs.h"
#include "tests/support/run_files.h"

#include <QDirIterator>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <fstream>

namespace test_cli_init {

using namespace gossip;
using namespace gossip::test;

#define VERIFY_SUCCEEDS(command)                                                                                       \
    do {                                                                                                               \
        const Ended ended = command;                                                                                   \
        QVERIFY2(ended.code == 0, qPrintable(ended.err));                                                              \
    } while (false)

/// Tests `model.init` on the command line, and the exchange of weights with PyTorch.
class TestCliInit : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_dir;

private Q_SLOTS:
    void init()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        QVERIFY(QDir::setCurrent(m_dir->path()));
    }

    void everyRunOfAComparisonStartsFromIt()
    {
        QVERIFY(QDir().mkdir("work"));
        std::ofstream("work/next.json")
            << R"({"dataset": {"id": "stripes"}, "clock": "simulated", "stop": {"steps": 200},
            "model": {"id": "mlp", "init": "first"}, "evaluation": {"samples": 0}})";
        VERIFY_SUCCEEDS(cli({"run", "work/next.json", "--set", "model.init=\"\"", "--out", "work/first"}));
        // A path in a file is relative to that file, and a typed one to the working directory.
        VERIFY_SUCCEEDS(cli({"run", "work/next.json", "--set", "model.init=work/first", "--out", "typed"}));
        VERIFY_SUCCEEDS(
            cli({"compare", "work/next.json", "--protocols", "gosgd,isolated", "--seeds", "1,2", "--out", "compare"}));
        VERIFY_SUCCEEDS(cli({"compare", "compare", "--resume"}));  // It recognizes its finished runs.

        const double accuracy = *readRunFolder("work/first")->records.back().metrics.averagedAccuracy;
        int runs = 0;
        for (QDirIterator files(".", {"metrics.csv"}, QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
            if (const QString folder = files.nextFileInfo().path(); !folder.endsWith("first")) {
                const MetricsRow first = readRunFolder(folder.toStdString())->records.front().metrics;
                QVERIFY2(std::abs(*first.testAccuracy - accuracy) < 1e-6, qPrintable(folder));
                ++runs;
            }
        }
        QVERIFY(runs >= 5);
    }

    void theAssumedOrderOfClassesIsShown()
    {
        // The weights answer the first class for a dark image and the second for a bright one.
        std::vector<float> weights(64, -1.0F);
        weights.resize(128, 1.0F);
        std::ofstream("start.safetensors") << safetensorsFile({{"1.weight", {{2, 64}, weights}}});
        std::ofstream("s.json") << R"({"dataset": {"import": {"size": [8, 8]}}, "clock": "simulated",
            "model": {"id": "softmax", "init": "start.safetensors"}, "workers": {"count": 2}, "stop": {"steps": 40}})";
        const auto outputFor = [](const std::string& dark, const std::string& bright) {
            const std::string data = "data" + dark;
            RandomStream random(1, RandomPurpose::noise, 0);
            for (const std::string& name : {dark, bright}) {
                QDir().mkpath(QString::fromStdString(data + "/" + name));
                for (int image = 0; image < 50; ++image) {
                    std::string pixels(64, '\0');
                    std::ranges::generate(pixels, [&] { return char((name == dark ? 40U : 160U) + random.below(60)); });
                    std::ofstream(data + "/" + name + "/" + std::to_string(image) + ".pgm") << "P5 8 8 255\n" << pixels;
                }
            }
            const QString folder = QString::fromStdString(data);
            const Ended ended = cli({"run", "s.json", "--set", "dataset.path=" + folder, "--out", folder + "-run"});
            return (ended.out + ended.err).simplified();
        };
        const QString swapped = outputFor("10", "2");
        QVERIFY2(swapped.contains("before training: 0"), qPrintable(swapped));
        QVERIFY2(swapped.contains(R"(order of classes: "2", "10")"), qPrintable(swapped));
        QVERIFY2(swapped.contains("class-order"), qPrintable(swapped));
        const QString matching = outputFor("a", "b");
        QVERIFY2(matching.contains("before training: 100"), qPrintable(matching));
        QVERIFY2(matching.contains(R"(order of classes: "a", "b")"), qPrintable(matching));
        QVERIFY2(!matching.contains("class-order"), qPrintable(matching));
    }

    void pyTorchComputesTheSame_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<QStringList>("runs");
        for (const char* language : {"en", "ja"}) {
            const QString page = QStringLiteral(GOSSIP_SOURCE_DIR "/resources/manual/%1/model.html").arg(language);
            QTest::addRow("manual, %s", language) << QStringList{"manual", page} << QStringList{"tuned"};
        }
        for (const char* type : {"float32", "float16", "bfloat16", "float64"}) {
            QTest::addRow("residual, %s", type) << QStringList{"residual", type} << QStringList{"kept", "tuned"};
        }
    }
    void pyTorchComputesTheSame()
    {
        QFETCH(QStringList, arguments);
        QFETCH(QStringList, runs);
        const QString python = QStringLiteral(GOSSIP_SOURCE_DIR "/build/venv-torch/bin/python");
        static const bool hasPyTorch = runProgram(python, {"-c", "import safetensors.torch"}).code == 0;
        if (!hasPyTorch) {
            QSKIP("PyTorch or safetensors is not installed (tests/run.sh --full installs them): nothing was compared");
        }
        constexpr std::size_t kImages = 32;
        const LabeledSamples& images = stripes()->test;
        std::ofstream("images.bin")
            .write(reinterpret_cast<const char*>(images.pixels.data()),
                   std::streamsize(kImages * stripes()->shape.size()));
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert("PATH", GOSSIP_BIN_DIR ":" + environment.value("PATH"));
        arguments.prepend(GOSSIP_SOURCE_DIR "/tests/app/cli/pytorch_round_trip.py");
        VERIFY_SUCCEEDS(runProgram(python, arguments, environment));

        for (const QString& run : runs) {
            const ModelFilePtr model = *ModelFile::read(run.toStdString() + "/model.onnx");
            const auto expected = nlohmann::json::parse(contentOf(run + ".json").toStdString());
            for (std::size_t i = 0; i < kImages; ++i) {
                const std::vector<float> ours = model->predict(images, i).probabilities;
                for (std::size_t k = 0; k < ours.size(); ++k) {
                    // This is the difference of the logits, apart from a constant.
                    const double difference = std::log(double(ours[k]) / expected.at(i).at(k).get<double>());
                    QVERIFY2(std::abs(difference) < 1e-4, qPrintable(run + ": " + QString::number(difference)));
                }
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestCliInit)

}  // namespace test_cli_init

#include "test_cli_init.moc"
