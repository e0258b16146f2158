// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_sample.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/sample_image.h"

#include <QCoreApplication>
#include <QStringList>

namespace gossip::ui {

namespace {

/// Provides the translation context for this file.
struct ImportSampleTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::ImportSampleTr)
};

using gossip::datasets::Split;

const gossip::LabeledSamples& imagesOf(const gossip::Dataset& data, Split part)
{
    return part == Split::training ? data.train : part == Split::validation ? data.validation : data.test;
}

}  // namespace

bool hasImages(const gossip::datasets::ImportResult& import)
{
    return !import.report.samples.empty() && import.data && !import.data->train.pixels.empty();
}

QImage sampleImage(const gossip::datasets::ImportResult& import, std::size_t sample)
{
    const gossip::datasets::SampleReport& one = import.report.samples[sample];
    if (one.part == Split::excluded || !import.data) {
        return {};
    }
    const gossip::LabeledSamples& images = imagesOf(*import.data, one.part);
    return images.pixels.empty() || one.indexInSplit >= images.count()
               ? QImage()
               : sampleImage(images, import.data->shape, one.indexInSplit);
}

QString splitDisplayName(Split part)
{
    switch (part) {
    case Split::training:
        return ImportSampleTr::tr("for training");
    case Split::validation:
        return ImportSampleTr::tr("for validation");
    case Split::test:
        return ImportSampleTr::tr("for testing");
    case Split::excluded:
        break;
    }
    return ImportSampleTr::tr("excluded");
}

QString sampleClassText(const gossip::datasets::ImportReport& report, std::size_t sample)
{
    const gossip::datasets::SampleReport& one = report.samples[sample];
    return QString::fromStdString(one.label >= 0 ? report.classNames[std::size_t(one.label)] : one.foundClass);
}

QString sampleSiteText(const gossip::datasets::ImportReport& report, std::size_t sample)
{
    const int group = report.samples[sample].group;
    return group >= 0 ? siteText(report.groupNames[std::size_t(group)]) : QString();
}

QString sampleDescription(const gossip::datasets::ImportReport& report, std::size_t sample)
{
    const gossip::datasets::SampleReport& one = report.samples[sample];
    QStringList lines = {QString::fromStdString(one.name), sampleClassText(report, sample),
                         sampleSiteText(report, sample), splitDisplayName(one.part), engineText(one.reason)};
    lines.removeAll(QString());
    return lines.join(QLatin1Char('\n'));
}

}  // namespace gossip::ui
