// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/session/dataset_loader.h"

#include "tests/support/run_files.h"

#include <QImage>
#include <QRandomGenerator>
#include <QtTest>

namespace test_dataset_loader {

using namespace gossip;

/// Tests that a change to a user's files is never overlooked.
class TestDatasetLoader : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        QVERIFY(QDir(m_dir.path()).removeRecursively());
        QRandomGenerator random(1);
        for (const char* folder : {"train/ok", "train/ng", "val/ok", "val/ng", "test/ok", "test/ng"}) {
            QVERIFY(QDir().mkpath(images().filePath(folder)));
            for (int i = 0; i < 12; ++i) {
                QImage noise(16, 16, QImage::Format_Grayscale8);
                std::generate_n(noise.bits(), noise.sizeInBytes(), [&] { return uchar(random.bounded(256)); });
                QVERIFY(noise.save(images().filePath(QStringLiteral("%1/%2.png").arg(folder).arg(random.generate()))));
            }
        }
    }

    void deletedImagesAreNotTrainedOn()
    {
        QCOMPARE(load()->train.count(), 24U);
        QDir good(images().filePath("train/ok"));
        for (const QString& name : good.entryList(QDir::Files).first(4)) {
            QVERIFY(good.remove(name));
        }
        QCOMPARE(load()->train.count(), 20U);
    }

    void generatingImagesCanBeCanceledAtOnce()
    {
        DatasetSpec surface;
        surface.id = "surface";
        double canceledAt = 1.0;
        QVERIFY(!m_loader.load(surface, [&](double share) { return (canceledAt = share) == 0.0; }));
        QVERIFY(canceledAt < 0.1);
    }

    void aRunDoesNotResumeWithOtherValidationLabels()
    {
        RunOptions options{.folder = m_dir.filePath("run").toStdString()};
        (*Run::start(scenario(), load(), options))->wait();
        QVERIFY(images().rename("val/ok", "val/x"));
        QVERIFY(images().rename("val/ng", "val/ok"));
        QVERIFY(images().rename("val/x", "val/ng"));

        Scenario longer = scenario();
        longer.stop.steps *= 2;
        options.resume = true;
        const auto resumed = Run::start(longer, load(), options);
        QVERIFY(!resumed);
        QVERIFY2(resumed.error().str().find("validation data") != std::string::npos, resumed.error().str().c_str());
    }

private:
    [[nodiscard]] QDir images() const { return m_dir.filePath("images"); }
    [[nodiscard]] Scenario scenario() const
    {
        return test::scenarioFrom("{\"schema_version\": 1}",
                                  {"dataset.path=" + images().path().toStdString(), "model.id=softmax",
                                   "workers.count=2", "training.batch=4", "stop.steps=8"});
    }
    DatasetPtr load() { return *m_loader.load(scenario(), {}); }

    QTemporaryDir m_dir;
    ui::DatasetLoader m_loader;
};

QTEST_GUILESS_MAIN(TestDatasetLoader)

}  // namespace test_dataset_loader

#include "test_dataset_loader.moc"
