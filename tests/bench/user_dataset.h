// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/builtin/surface.h"
#include "ui/common/mistake_gallery.h"

#include <QDir>
#include <QFile>
#include <QImage>
#include <QString>

#include <cstddef>
#include <random>
#include <string>

namespace gossip::ui {

/// Creates example user data for the import page: images of the synthetic "surface" dataset in folders by site and
/// class, some stray files, and a generated table. The path appears in screenshots, so it has a plain name.
class ExampleUserDataset {
public:
    ExampleUserDataset() : m_folder(QDir::temp().filePath(QStringLiteral("synthetic")))
    {
        m_folder.removeRecursively();
        gossip::SurfaceSpec spec;
        spec.count = 2400;
        const gossip::Dataset data = gossip::datasets::makeSurface(spec);
        for (std::size_t i = 0; i < data.train.count(); ++i) {
            write(data, data.train, i, folderOfSample(data, data.train, i));
        }
        for (std::size_t i = 0; i < data.test.count(); ++i) {
            write(data, data.test, i, QStringLiteral("new pieces"));
        }
        addFlawedFiles();
        writeTable();
    }
    ~ExampleUserDataset() { m_folder.removeRecursively(); }
    ExampleUserDataset(const ExampleUserDataset&) = delete;
    ExampleUserDataset& operator=(const ExampleUserDataset&) = delete;

    [[nodiscard]] QString images() const { return m_folder.filePath(QStringLiteral("surfaces")); }
    [[nodiscard]] QString newPieces() const { return m_folder.filePath(QStringLiteral("new pieces")); }
    [[nodiscard]] QString table() const { return m_folder.filePath(QStringLiteral("machines.csv")); }

private:
    static QString folderOfSample(const gossip::Dataset& data, const gossip::LabeledSamples& part, std::size_t number)
    {
        return QStringLiteral("surfaces/%1/%2")
            .arg(QString::fromStdString(data.groupNames[part.groups[number]]),
                 QString::fromStdString(data.classNames[part.labels[number]]));
    }
    void write(const gossip::Dataset& data, const gossip::LabeledSamples& part, std::size_t number,
               const QString& place) const
    {
        m_folder.mkpath(place);
        const QString name = QStringLiteral("%1/%2.png").arg(place).arg(number, 4, 10, QLatin1Char('0'));
        if (!sampleImage(part, data.shape, number).save(m_folder.filePath(name))) {
            qFatal("%s cannot be written", qPrintable(name));
        }
    }
    /// Adds slightly brighter near-duplicates of some images, and one truncated file.
    void addFlawedFiles() const
    {
        const QDir good(images() + QStringLiteral("/A/good"));
        const QStringList names = good.entryList(QDir::Files, QDir::Name);
        for (int i = 0; i < 12; ++i) {
            QImage image = QImage(good.filePath(names[7 * i])).convertToFormat(QImage::Format_Grayscale8);
            for (int y = 0; y < image.height(); ++y) {
                for (int x = 0; x < image.width(); ++x) {
                    image.scanLine(y)[x] = uchar(std::min(255, image.constScanLine(y)[x] + 6));
                }
            }
            image.save(good.filePath(QStringLiteral("again-") + names[7 * i]));
        }
        QFile(good.filePath(names.last())).resize(100);
    }
    /// Writes a table in which worn tools are hotter and need more torque.
    void writeTable() const
    {
        QFile file(table());
        if (!file.open(QIODevice::WriteOnly)) {
            qFatal("%s cannot be written", qPrintable(table()));
        }
        std::mt19937 random(1);
        std::normal_distribution<double> noise;
        file.write("plant,product,temperature [°C],speed [rpm],torque [Nm],tool wear [min],state\n");
        for (int row = 0; row < 1800; ++row) {
            const bool isWorn = random() % 5 == 0;
            const double wear = isWorn ? 200.0 + 12.0 * noise(random) : double(random() % 190);
            const QString line = QStringLiteral("%1,%2,%3,%4,%5,%6,%7\n")
                                     .arg(QLatin1Char(random() % 2 == 0 ? 'A' : 'B'))
                                     .arg(QLatin1Char("LMH"[random() % 3]))
                                     .arg(24.0 + (isWorn ? 6.0 : 0.0) + 3.0 * noise(random), 0, 'f', 1)
                                     .arg(int(1500.0 + 120.0 * noise(random)))
                                     .arg(40.0 + (isWorn ? 9.0 : 0.0) + 7.0 * noise(random), 0, 'f', 1)
                                     .arg(int(wear))
                                     .arg(QLatin1String(isWorn ? "worn" : "good"));
            file.write(line.toUtf8());
        }
    }

    QDir m_folder;
};

}  // namespace gossip::ui
