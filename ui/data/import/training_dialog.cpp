// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/training_dialog.h"

#include "datasets/proposal/model_decision.h"
#include "engine/core/spec/import_spec.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/choice_box.h"
#include "ui/common/forms/field_editor.h"
#include "ui/common/forms/scenario_form.h"
#include "ui/common/forms/value_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_session.h"

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QPushButton>
#include <QTableWidget>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr auto kTrainedModelKey = "model.id";
constexpr int kOfferedImageSides[] = {32, 48, 64, 96, 128, 224, 320};  // In pixels.
constexpr int kFoundClassColumn = 0;
constexpr int kMergedClassColumn = 1;
constexpr Px kTrainingDialogWidth(460);
constexpr Px kImageSizeBoxWidth(152);  // The width of a narrow FieldEditor's input.

/// Returns the class that \p found counts as, or an empty name if it is left out.
std::string mergedNameOf(const std::string& found, const MergedClasses& merged)
{
    for (const auto& [name, members] : merged) {
        if (std::ranges::find(members, found) != members.end()) {
            return name;
        }
    }
    return merged.empty() ? found : std::string();
}

}  // namespace

TrainingDialog::TrainingDialog(ImportSession& session, QWidget* parent)
    : QDialog(parent),
      m_session(session),
      m_size(new ChoiceBox(this)),
      m_merging(new QTableWidget(0, 2)),
      m_failure(makePlainLabel({}, "error"))
{
    setWindowTitle(tr("Training settings"));
    setMinimumWidth(kTrainingDialogWidth.rounded());
    makeEditors();
    m_merging->setAccessibleName(tr("Merge classes"));
    m_merging->setHorizontalHeaderLabels({tr("Class in the data"), tr("Counts as")});
    m_merging->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    m_merging->verticalHeader()->hide();
    m_merging->setEditTriggers(QAbstractItemView::AllEditTriggers);
    m_merging->setTabKeyNavigation(false);
    auto* buttons = new QDialogButtonBox;
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole)->setAutoDefault(false);

    auto* column = new QVBoxLayout(this);
    column->addWidget(m_editors.at(kBackbonePath));
    column->addWidget(m_editors.at(kTrainedModelKey));
    column->addWidget(makeRow(tr("Image size"), m_size));
    column->addWidget(makeRow(tr("False alarms"), makeFalseAlarmBox()));
    column->addSpacing(8);
    column->addWidget(makePlainLabel(tr("Merge classes"), "title"));
    column->addWidget(
        makePlainLabel(tr("Give classes the same name to merge them. Clear a name to leave the class out."), "muted"));
    column->addWidget(m_merging, 1);
    column->addWidget(m_failure);
    column->addWidget(buttons);
    refresh();

    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_size, &QComboBox::activated, this, &TrainingDialog::chooseSize);
    connect(m_merging, &QTableWidget::itemChanged, this, &TrainingDialog::mergeClasses);
    connect(&session, &ImportSession::changed, this, &TrainingDialog::refresh);
}

void TrainingDialog::makeEditors()
{
    const std::vector<FieldInfo> fields = formFields(m_session.scenario());
    for (const std::string key : {kBackbonePath, kTrainedModelKey}) {
        FieldInfo field = *std::ranges::find(fields, key, &FieldInfo::path);
        m_editors[key] = new FieldEditor(field, FieldLayout::narrow, this);
        connect(m_editors[key], &FieldEditor::edited, this, &TrainingDialog::edit);
    }
}

QComboBox* TrainingDialog::makeFalseAlarmBox()
{
    auto* rates = new ChoiceBox(this);
    for (const double rate : kFalseAlarmRates) {
        rates->addItem(compactPercentText(rate), rate);
    }
    rates->setCurrentIndex(rates->findData(m_session.falseAlarmRate()));
    connect(rates, &QComboBox::activated, this,
            [this](int index) { m_session.setFalseAlarmRate(kFalseAlarmRates[std::size_t(index)]); });
    return rates;
}

QWidget* TrainingDialog::makeRow(const QString& name, QWidget* box)
{
    auto* line = new QWidget(this);
    box->setAccessibleName(name);
    box->setFixedWidth(kImageSizeBoxWidth.rounded());
    auto* row = new QHBoxLayout(line);
    row->setContentsMargins({});
    row->addWidget(new QLabel(name), 1);
    row->addWidget(box);
    return line;
}

void TrainingDialog::refresh()
{
    if (!m_session.found()) {
        reject();
        return;
    }
    if (m_session.isInspecting()) {
        return;
    }
    Scenario shown = m_session.scenario();
    shown.model.backbone = m_session.requested().model.backbone;
    for (const auto& [key, editor] : m_editors) {
        // An unchanged value is not set again, because the user may be typing in its field.
        const std::string value = fieldValue(shown, key);
        if (value != editor->value()) {
            editor->setValue(value);
        }
    }
    const bool hasImages = m_session.found()->files != nullptr;
    m_editors.at(kBackbonePath)->setVisible(hasImages);
    m_editors.at(kTrainedModelKey)->setVisible(shown.model.backbone.empty());
    m_size->parentWidget()->setVisible(hasImages);
    showTextOrHide(m_failure, m_session.failure());
    showSizes();
    showMerging();
}

void TrainingDialog::showSizes()
{
    const auto textOf = [](const QSize& pixels) {
        return QStringLiteral("%1 × %2").arg(pixels.width()).arg(pixels.height());
    };
    const Scenario& asked = m_session.requested();
    const ImportSpec suggested = suggestedImageSize(m_session.found()->report, asked.model.backbone);
    const QSize automatic(suggested.width, suggested.height);
    const QSize chosen(asked.dataset.import->width, asked.dataset.import->height);
    const ImageShape& shape = m_session.found()->data->shape;
    m_size->clear();
    if (chosen == automatic) {
        m_size->addItem(tr("%1 (auto)").arg(textOf({shape.width, shape.height})), automatic);
    } else {
        m_size->addItem(tr("automatic"), automatic);
    }
    for (const int side : kOfferedImageSides) {
        m_size->addItem(textOf({side, side}), QSize(side, side));
    }
    if (m_size->findData(chosen) < 0) {
        m_size->addItem(textOf(chosen), chosen);
    }
    m_size->setCurrentIndex(m_size->findData(chosen));
}

/// The cells are filled only once, because later results would overwrite what the user is typing.
void TrainingDialog::showMerging()
{
    if (m_merging->rowCount() > 0) {
        return;
    }
    const QSignalBlocker blocker(m_merging);
    for (const std::string& found : m_session.found()->report.foundClasses) {
        const int row = m_merging->rowCount();
        const std::string name = mergedNameOf(found, m_session.requested().dataset.import->classes);
        m_merging->insertRow(row);
        m_merging->setItem(row, kFoundClassColumn, new QTableWidgetItem(QString::fromStdString(found)));
        m_merging->setItem(row, kMergedClassColumn, new QTableWidgetItem(QString::fromStdString(name)));
        m_merging->item(row, kFoundClassColumn)->setFlags(Qt::ItemIsEnabled);
    }
}

void TrainingDialog::edit(const std::string& key, const std::string& json)
{
    if (key == kBackbonePath) {
        m_session.setBackbone(parseJsonValue(json).toString().toStdString());
        return;
    }
    const Result<void> applied = m_session.choose(key, json);
    if (applied) {
        m_editors.at(key)->setValue(json);
    } else {
        m_editors.at(key)->showError(engineText(applied.error()));
    }
}

void TrainingDialog::chooseSize()
{
    ImportSpec import = *m_session.requested().dataset.import;
    import.width = m_size->currentData().toSize().width();
    import.height = m_size->currentData().toSize().height();
    m_session.setImport(import);
}

void TrainingDialog::mergeClasses()
{
    MergedClasses merged;
    bool isUnchanged = true;
    for (int row = 0; row < m_merging->rowCount(); ++row) {
        const std::string found = m_merging->item(row, kFoundClassColumn)->text().toStdString();
        const std::string name = m_merging->item(row, kMergedClassColumn)->text().trimmed().toStdString();
        if (name != found) {
            isUnchanged = false;
        }
        const auto known = std::ranges::find(merged, name, &MergedClasses::value_type::first);
        if (known != merged.end()) {
            known->second.push_back(found);
        } else if (!name.empty()) {
            merged.push_back({name, {found}});
        }
    }
    ImportSpec import = *m_session.requested().dataset.import;
    const bool keepsGoodClass = std::ranges::count(merged, import.goodClass, &MergedClasses::value_type::first) > 0;
    if (!keepsGoodClass && import.goodClass != kNone) {
        import.goodClass.clear();
    }
    import.classes = isUnchanged ? MergedClasses() : merged;
    m_session.setImport(import);
}

}  // namespace gossip::ui
