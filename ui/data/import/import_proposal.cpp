// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_proposal.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/augmentation_preview.h"
#include "ui/data/import/import_fields.h"
#include "ui/data/import/import_model_choice.h"
#include "ui/data/import/run_duration_estimator.h"

#include <gossip/scenario/parser.h>

#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kProposalPanelWidth(384);
constexpr Px kSizeWidth(152);
/// The scenario keys that the proposal form shows.
const std::vector<std::string> kTrainingFieldPaths = {"model.id",         "training.batch", "training.sampling",
                                                      "workers.count",    "stop.steps",     "stop.epochs",
                                                      "evaluation.metric"};
const std::vector<std::string> kAugmentationFieldPaths = {
    "training.augment.flip",  "training.augment.flip_vertical", "training.augment.quarter_turns",
    "training.augment.shift", "training.augment.brightness",    "training.augment.contrast"};
constexpr int kSampleSideChoices[] = {16, 24, 32, 48, 64, 96, 128, 224};  // In pixels.

QString sizeText(int height, int width)
{
    return QStringLiteral("%1 × %2").arg(width).arg(height);
}

}  // namespace

ImportProposal::ImportProposal(ImportSession* session, QWidget* parent)
    : QFrame(parent),
      m_session(session),
      m_title(makeRoleLabel(QStringLiteral("title"), this)),
      m_modelChoice(new ImportModelChoice(session, this)),
      m_sizeLabel(new QLabel(this)),
      m_size(new QComboBox(this)),
      m_preprocessingFields(
          new ImportFields({"dataset.import.colour", "dataset.import.fit"}, QBoxLayout::TopToBottom, this)),
      m_trainingFields(new ImportFields(kTrainingFieldPaths, QBoxLayout::TopToBottom, this)),
      m_sites(makeRoleLabel(QStringLiteral("muted"), this)),
      m_augmentationTitle(makeRoleLabel(QStringLiteral("title"), this)),
      m_augmentationFields(new ImportFields(kAugmentationFieldPaths, QBoxLayout::TopToBottom, this)),
      m_otherImage(new QPushButton(this)),
      m_study(new QPushButton(this)),
      m_train(new QPushButton(this)),
      m_toLab(new QPushButton(this))
{
    setProperty("role", QStringLiteral("panel"));
    m_size->setObjectName(QStringLiteral("importSize"));
    m_train->setObjectName(QStringLiteral("importLearn"));
    m_study->setObjectName(QStringLiteral("importStudy"));
    m_study->setProperty("role", QStringLiteral("primary"));
    m_study->setIcon(themedIcon(IconShape::play, true));
    m_toLab->setObjectName(QStringLiteral("importToLab"));
    m_sizeLabel->setBuddy(m_size);
    m_otherImage->setObjectName(QStringLiteral("importOtherPicture"));
    for (const std::string& path : kAugmentationFieldPaths) {
        m_previews[path] = new AugmentationPreview(m_augmentationFields);
        m_previews[path]->setObjectName(QString::fromStdString(path));
        m_augmentationFields->insertBelow(path, m_previews[path]);
    }

    auto* size = new QHBoxLayout;
    size->addWidget(m_sizeLabel, 1);
    size->addWidget(m_size);
    size->addSpacing(Px(30).rounded());  // The width of the reset button in the other rows.
    auto* augmentationHeader = new QHBoxLayout;
    augmentationHeader->addWidget(m_augmentationTitle, 1);
    augmentationHeader->addWidget(m_otherImage);
    auto* form = new QWidget;
    auto* lines = new QVBoxLayout(form);
    lines->setContentsMargins(0, 0, 2, 0);
    lines->setSpacing(0);
    lines->addWidget(m_modelChoice);
    lines->addLayout(size);
    lines->addWidget(m_preprocessingFields);
    lines->addWidget(m_trainingFields);
    lines->addSpacing(4);
    lines->addWidget(m_sites);
    lines->addSpacing(8);
    lines->addLayout(augmentationHeader);
    lines->addWidget(m_augmentationFields);
    lines->addStretch();
    auto* scroll = new QScrollArea(this);
    scroll->setWidget(form);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->viewport()->setAutoFillBackground(false);
    form->setAutoFillBackground(false);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 10, 10);
    column->setSpacing(6);
    column->addWidget(m_title);
    column->addWidget(scroll, 1);
    column->addWidget(m_study);
    auto* others = new QHBoxLayout;
    others->addWidget(m_train);
    others->addWidget(m_toLab);
    column->addLayout(others);

    connectFields();
    connect(m_session, &ImportSession::changed, this, &ImportProposal::refresh);
    connect(m_study, &QPushButton::clicked, this, &ImportProposal::studyRequested);
    connect(m_train, &QPushButton::clicked, this, &ImportProposal::trainingRequested);
    connect(m_toLab, &QPushButton::clicked, this, &ImportProposal::labRequested);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportProposal::applyTheme);
    m_title->setText(tr("Training setup"));
    m_augmentationTitle->setText(tr("Data augmentation"));
    m_otherImage->setText(tr("Another image"));
    m_sizeLabel->setText(tr("Image size"));
    m_size->setAccessibleName(m_sizeLabel->text());
    m_study->setText(tr("Is gossip worth it? Run the study"));
    m_train->setText(tr("Train once"));
    m_toLab->setText(tr("Open in the Lab"));
    applyTheme();
}

void ImportProposal::connectFields()
{
    connect(m_size, &QComboBox::activated, this, &ImportProposal::chooseSize);
    connect(m_otherImage, &QPushButton::clicked, this, [this] {
        // A golden-ratio stride visits all classes and avoids short cycles.
        m_previewImage += std::size_t(0.382 * double(m_session->found()->data->train.count())) + 1;
        updatePreviews(m_session->scenario());
    });
    connect(m_preprocessingFields, &ImportFields::edited, this,
            [this](const std::string& path, const std::string&, const gossip::Scenario& changed) {
                m_session->setDatasetSpec(changed.dataset,
                                          engineText(m_preprocessingFields->editor(path)->field().label), path);
            });
    for (ImportFields* fields : {m_trainingFields, m_augmentationFields}) {
        connect(fields, &ImportFields::edited, this, [this, fields](const std::string& path, const std::string& json) {
            ImportSession::Overrides choices = m_session->overrides();
            choices[path] = json;
            if (json == fieldValue(m_session->found()->report.proposal, path)) {
                choices.erase(path);  // A value equal to the proposal is not an override.
            }
            m_session->setOverrides(choices, engineText(fields->editor(path)->field().label), path);
        });
    }
}

void ImportProposal::commit()
{
    m_preprocessingFields->commit();
    m_trainingFields->commit();
    m_augmentationFields->commit();
}

QString ImportProposal::validationError() const
{
    for (const ImportFields* fields : {m_preprocessingFields, m_trainingFields, m_augmentationFields}) {
        if (const QString refusal = fields->validationError(); !refusal.isEmpty()) {
            return refusal;
        }
    }
    return {};
}

void ImportProposal::refresh()
{
    if (m_session->found() == nullptr) {
        return;
    }
    const gossip::datasets::ImportReport& report = m_session->found()->report;
    const bool images = report.kind != gossip::datasets::SourceKind::table;
    m_modelChoice->setVisible(images && report.kind != gossip::datasets::SourceKind::known);
    fillSizes();
    for (QWidget* part : std::initializer_list<QWidget*>{m_sizeLabel, m_size, m_preprocessingFields}) {
        part->setVisible(images && report.kind != gossip::datasets::SourceKind::known);
    }
    gossip::Scenario asked = report.proposal;  // The proposal's sites determine which fields apply.
    asked.dataset = m_session->requested().dataset;
    gossip::Scenario defaults = asked;
    defaults.dataset.import = {};
    m_preprocessingFields->setScenario(asked, defaults);
    const gossip::Scenario shown = m_session->scenario();
    m_trainingFields->setScenario(shown, report.proposal);
    m_augmentationFields->setScenario(shown, report.proposal);
    m_augmentationTitle->setVisible(images && shown.model.backbone.empty());
    m_augmentationFields->setVisible(images && shown.model.backbone.empty());
    updatePreviews(shown);
    m_sites->setText(sitesText(shown));
    m_sites->setVisible(!m_sites->text().isEmpty());
    m_study->setEnabled(m_session->canTrain());
    m_train->setEnabled(m_session->canTrain());
    m_toLab->setEnabled(m_session->canTrain());
}

/// Previews each augmentation separately, so that the user can see which one makes a defect disappear.
void ImportProposal::updatePreviews(const gossip::Scenario& shown)
{
    bool any = false;
    for (const auto& [path, preview] : m_previews) {
        gossip::Scenario alone = shown;
        alone.training.augment = {};
        (void)gossip::setFieldValue(alone, path, gossip::fieldValue(shown, path));
        preview->setAugmentation(alone.training.augment, m_session->found()->data, m_previewImage);
        any = any || !preview->previews().empty();
    }
    m_otherImage->setVisible(any);
}

void ImportProposal::fillSizes()
{
    const gossip::ImportSpec& import = m_session->requested().dataset.import;
    const gossip::ImageShape& shape = m_session->found()->data->shape;
    m_size->clear();
    const auto add = [this](const QString& text, int height, int width) {
        m_size->addItem(text, QSize(width, height));
    };
    const QSize now(import.width, import.height);
    const QString nowText =
        import.height == 0 ? sizeText(shape.height, shape.width) : sizeText(import.height, import.width);
    const gossip::ImportSpec suggested =
        gossip::datasets::suggestedImageSize(m_session->found()->report, m_session->requested().model.backbone);
    add(now == QSize(suggested.width, suggested.height) ? tr("%1 (auto)").arg(nowText) : tr("automatic"),
        suggested.height, suggested.width);
    for (const int side : kSampleSideChoices) {
        add(sizeText(side, side), side, side);
    }
    if (m_size->findData(now) < 0) {
        add(nowText, import.height, import.width);
    }
    m_size->setCurrentIndex(m_size->findData(now));
}

void ImportProposal::chooseSize(int index)
{
    const QSize size = m_size->itemData(index).toSize();
    gossip::DatasetSpec dataset = m_session->requested().dataset;
    if (size != QSize(dataset.import.width, dataset.import.height)) {
        dataset.import.width = size.width();
        dataset.import.height = size.height();
        m_session->setDatasetSpec(dataset, m_sizeLabel->text(), "dataset.import.size");
    }
}

/// Returns the number of workers per site with an explanation.
QString ImportProposal::sitesText(const gossip::Scenario& scenario) const
{
    if (scenario.dataset.partition.kind != gossip::PartitionKind::sites) {
        return {};
    }
    if (std::ranges::all_of(scenario.workers.groups, [](const auto& site) { return site.second.size() == 1; })) {
        return tr("Each site has one worker, which trains only on that site's data.");
    }
    QStringList sites;
    for (const auto& [name, workers] : scenario.workers.groups) {
        sites << tr("%1 has %2").arg(siteText(name)).arg(workers.size());
    }
    return tr("Workers per site: %1. They train only on their own site's data.").arg(sites.join(tr(", ")));
}

void ImportProposal::applyTheme()
{
    setFixedWidth(kProposalPanelWidth.rounded());
    m_size->setFixedWidth(kSizeWidth.rounded());
    refresh();
}

}  // namespace gossip::ui
