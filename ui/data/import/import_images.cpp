// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_images.h"

#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_sample.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QSlider>
#include <QVBoxLayout>

#include <algorithm>

namespace gossip::ui {

namespace {

using gossip::datasets::DataWarning;

constexpr int kDefaultDifferencePercent = 25;
constexpr Px kToleranceSliderWidth(160);

/// Returns the pairs of used images that differ by at most \p percent, most similar first.
std::vector<std::size_t> nearestPairs(const gossip::datasets::ImportReport& report, int percent)
{
    std::vector<std::size_t> samples;
    for (const gossip::datasets::SimilarPair& pair : report.similarPairs) {
        if (100.0 * pair.difference <= percent && report.samples[pair.one].label >= 0 &&
            report.samples[pair.other].label >= 0) {
            samples.insert(samples.end(), {pair.one, pair.other});
        }
    }
    return samples;
}

}  // namespace

ImportImages::ImportImages(QWidget* parent)
    : QFrame(parent),
      m_back(new QPushButton(this)),
      m_title(makeRoleLabel(QStringLiteral("title"), this)),
      m_note(makeRoleLabel(QStringLiteral("muted"), this)),
      m_toleranceRow(new QWidget(this)),
      m_toleranceLabel(new QLabel(m_toleranceRow)),
      m_toleranceSlider(new QSlider(Qt::Horizontal, m_toleranceRow)),
      m_gallery(new ImportGallery(this)),
      m_selectionLabel(makeRoleLabel(QStringLiteral("muted"), this)),
      m_exclude(new QPushButton(this))
{
    setProperty("role", QStringLiteral("panel"));
    m_back->setObjectName(QStringLiteral("importBack"));
    m_toleranceSlider->setObjectName(QStringLiteral("importAlike"));
    m_gallery->setObjectName(QStringLiteral("importGallery"));
    m_exclude->setObjectName(QStringLiteral("importLeaveOut"));
    m_toleranceSlider->setRange(0, qRound(100.0 * gossip::datasets::kMaxSimilarPairDifference));
    m_toleranceSlider->setValue(kDefaultDifferencePercent);
    m_toleranceSlider->setPageStep(5);

    auto* slider = new QHBoxLayout(m_toleranceRow);
    slider->setContentsMargins(0, 0, 0, 0);
    slider->addWidget(m_toleranceLabel);
    slider->addWidget(m_toleranceSlider);
    auto* head = new QHBoxLayout;
    head->addWidget(m_back, 0, Qt::AlignTop);
    head->addWidget(m_title, 1);
    head->addWidget(m_toleranceRow);
    auto* foot = new QHBoxLayout;
    foot->addWidget(m_selectionLabel, 1);
    foot->addWidget(m_exclude);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 8);
    column->addLayout(head);
    column->addWidget(m_note);
    column->addWidget(m_gallery, 1);
    column->addLayout(foot);

    connect(m_back, &QPushButton::clicked, this, &ImportImages::closeRequested);
    connect(m_exclude, &QPushButton::clicked, this, [this] { Q_EMIT excludeRequested(m_gallery->selectedSamples()); });
    connect(m_gallery, &ImportGallery::selectionChanged, this, &ImportImages::refreshSelection);
    connect(m_toleranceSlider, &QSlider::valueChanged, this, &ImportImages::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportImages::refreshCaptions);
    m_back->setText(tr("Back"));
    m_back->setToolTip(tr("Esc"));
    m_exclude->setText(tr("Exclude"));
    m_exclude->setToolTip(tr("Excludes the selected images (Del). The files are not changed."));
    m_gallery->setAccessibleName(tr("Images"));
    m_toleranceSlider->setAccessibleName(tr("Maximum difference between two images"));
    m_toleranceLabel->setText(tr("Maximum difference"));
    refreshCaptions();
}

void ImportImages::showClasses(const ImportSession::ImportPtr& found, const QString& title,
                               const std::vector<std::string>& classes)
{
    m_result = found;
    m_subject = Subject::classes;
    m_className = title;
    m_classes = classes;
    refresh();
}

void ImportImages::showWarning(const ImportSession::ImportPtr& found, std::size_t index)
{
    m_result = found;
    m_warningKind = found->report.warnings[index].kind;
    m_warningIndex = index;
    m_subject = Subject::warning;
    refresh();
}

void ImportImages::showNearDuplicates(const ImportSession::ImportPtr& found)
{
    m_result = found;
    m_subject = Subject::nearDuplicates;
    refresh();
}

void ImportImages::updateImport(const ImportSession::ImportPtr& found)
{
    if (!m_result || found == m_result) {
        return;
    }
    m_result = found;
    const auto& warnings = found->report.warnings;
    const auto same = std::find_if(warnings.begin(), warnings.end(),
                                   [this](const DataWarning& each) { return each.kind == m_warningKind; });
    if (m_subject == Subject::warning && same == warnings.end()) {
        m_subject = Subject::classes;
        return Q_EMIT closeRequested();  // The warning has been resolved.
    }
    m_warningIndex = std::size_t(same - warnings.begin());
    refresh();
}

void ImportImages::clear()
{
    m_subject = Subject::classes;
    m_result.reset();
    m_gallery->setSamples({}, {}, false);
}

void ImportImages::refresh()
{
    if (!m_result) {
        return;
    }
    m_toleranceRow->setVisible(m_subject == Subject::nearDuplicates);
    if (m_subject == Subject::nearDuplicates) {
        m_gallery->setSamples(m_result, nearestPairs(m_result->report, m_toleranceSlider->value()), true);
    } else if (m_subject == Subject::warning) {
        const DataWarning& warning = m_result->report.warnings[m_warningIndex];
        const bool pairs = warning.kind == DataWarning::Kind::copies || warning.kind == DataWarning::Kind::conflict ||
                           warning.kind == DataWarning::Kind::leak || warning.kind == DataWarning::Kind::nearCopies;
        m_gallery->setSamples(m_result, warning.samples, pairs);
    } else {
        std::vector<std::size_t> samples;
        for (std::size_t i = 0; i < m_result->report.samples.size(); ++i) {
            const auto& sample = m_result->report.samples[i];
            if (sample.part != gossip::datasets::Split::excluded &&
                std::find(m_classes.begin(), m_classes.end(), sample.foundClass) != m_classes.end()) {
                samples.push_back(i);
            }
        }
        m_gallery->setSamples(m_result, std::move(samples), false);
    }
    refreshCaptions();
}

void ImportImages::refreshSelection()
{
    const std::vector<std::size_t> chosen = m_gallery->selectedSamples();
    m_exclude->setEnabled(!chosen.empty());
    m_selectionLabel->setText(
        chosen.size() == 1 ? sampleDescription(m_result->report, chosen.front()).replace(QLatin1Char('\n'), tr(" · "))
        : chosen.empty()   ? QString()
                           : tr("%n image(s) selected", nullptr, int(chosen.size())));
}

void ImportImages::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape) {
        Q_EMIT closeRequested();
    } else if (event->key() == Qt::Key_Delete && m_exclude->isEnabled()) {
        Q_EMIT excludeRequested(m_gallery->selectedSamples());
    } else {
        QFrame::keyPressEvent(event);
    }
}

void ImportImages::refreshCaptions()
{
    const int shown = int(m_gallery->samples().size());
    m_toleranceSlider->setFixedWidth(kToleranceSliderWidth.rounded());
    m_note->setFont(uiFont(12));
    m_note->setVisible(m_subject == Subject::nearDuplicates);
    if (m_result && m_subject == Subject::warning) {
        m_title->setText(engineText(m_result->report.warnings[m_warningIndex].text));
    } else if (m_subject == Subject::nearDuplicates) {
        m_title->setText(tr("%n pair(s) of similar images", nullptr, shown / 2));
        m_note->setText(tr("The most similar pairs come first. Different images of the same part also look alike, so "
                           "exclude an image only if it is a duplicate."));
    } else {
        m_title->setText(tr("%1: %n image(s)", nullptr, shown).arg(m_className));
    }
    refreshSelection();
}

}  // namespace gossip::ui
