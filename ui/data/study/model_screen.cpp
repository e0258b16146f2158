// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/model_screen.h"

#include "engine/report/study/study_sentences.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/prices/price_dialog.h"
#include "ui/common/step_layout.h"
#include "ui/common/theme/theme.h"
#include "ui/data/study/model_choice.h"
#include "ui/data/study/threshold_panel.h"

#include <QCheckBox>
#include <QComboBox>
#include <QProgressBar>
#include <QPushButton>

namespace gossip::ui {

ModelScreen::ModelScreen(StudySession& session, ModelChoice& choice, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_choice(choice),
      m_warning(makePlainLabel({}, "warning")),
      m_headline(makePlainLabel({})),
      m_explanation(makePlainLabel({}, "muted")),
      m_picker(new QComboBox),
      m_prices(new QPushButton(tr("Enter prices…"))),
      m_failure(makePlainLabel({}, "error")),
      m_progress(new QProgressBar),
      m_fixedSize(new QCheckBox(tr("Fixed input size"))),
      m_heatMap(new QCheckBox(tr("With the heat map"))),
      m_export(new QPushButton(tr("Export the model")))
{
    setRole(m_export, "primary");
    m_export->setToolTip(tr("Saves this model as ONNX, with this threshold and example code that runs it."));
    m_fixedSize->setToolTip(tr("For batches, and for runtimes that need a fixed size.\n"
                               "Your program must then resize the images and apply the threshold.\n"
                               "Images of more than 8 bits are always exported this way."));
    m_picker->setAccessibleName(tr("Model"));
    m_prices->setToolTip(tr("Lets you enter your production volume and the cost of errors. The study then shows the "
                            "cost per year without retraining."));
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setRange(0, 0);
    m_picker->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    const StepLayout parts = layOutStep(this);
    parts.body->addWidget(m_warning);
    parts.body->addWidget(m_headline);
    parts.body->addWidget(m_explanation);
    parts.body->addWidget(m_picker, 0, Qt::AlignLeft);
    parts.body->addWidget(new ThresholdPanel(session, choice));
    parts.body->addWidget(m_prices, 0, Qt::AlignLeft);
    parts.body->addWidget(m_failure);
    parts.body->addStretch(1);
    parts.footer->addWidget(makePlainLabel(tr("A description and example code are saved beside the model."), "muted"),
                            1);
    parts.footer->addWidget(m_progress);
    parts.footer->addWidget(m_fixedSize);
    parts.footer->addWidget(m_heatMap);
    parts.footer->addWidget(m_export);

    connect(m_picker, &QComboBox::activated, &choice, &ModelChoice::choose);
    connect(m_export, &QPushButton::clicked, this, &ModelScreen::askForPathAndExport);
    connect(m_prices, &QPushButton::clicked, this, &ModelScreen::askForPrices);
    connect(&m_exporting, &BackgroundJob::busyChanged, this, &ModelScreen::refresh);
    connect(&m_exporting, &ModelExporter::exported, this, &ModelScreen::exported);
    connect(&m_exporting, &ModelExporter::failed, this, &ModelScreen::failed);
    connect(&choice, &ModelChoice::changed, this, &ModelScreen::refresh);
    connect(&choice, &ModelChoice::failed, this, &ModelScreen::failed);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ModelScreen::refresh);
    refresh();
}

QString ModelScreen::modelName(const StudyModel& model) const
{
    const Study& study = *m_session.study();
    if (!study.hasSites()) {
        return tr("Your model");
    }
    const QString site = QString::fromStdString(study.data.sites[model.site].name);
    switch (model.arm) {
    case StudyArm::local:
        return tr("%1: its own model").arg(site);
    case StudyArm::gossip:
        return tr("%1: the shared model").arg(site);
    case StudyArm::centralized:
        return tr("%1: the centralized model").arg(site);
    }
    return {};
}

void ModelScreen::refresh()
{
    const std::optional<StudyModel> model = m_choice.model();
    showTextOrHide(m_warning, model ? engineText(report::studyWarning(*m_session.study())) : QString());
    m_headline->setFont(uiFont(26, true));
    m_headline->setText(model ? modelName(*model) : QString());
    m_explanation->setFont(uiFont(15));
    const bool hasThreshold = model && m_session.study()->data.goodClass;
    QStringList sentences;
    if (hasThreshold && m_session.study()->hasSites() && !m_session.study()->data.isTable) {
        sentences << tr("Export once for each site, because the file is set to that site’s good parts.");
    }
    if (model && m_session.study()->hasHeatMaps()) {
        sentences << engineText(LocalizedText{kHoldsAveragesNote, {}});
    }
    sentences << tr(
        "The threshold applies to the export and to samples that you add or start to watch, but not to the result.");
    m_explanation->setText(sentences.join(u' '));
    m_explanation->setVisible(hasThreshold);
    m_prices->setVisible(hasThreshold && m_session.study()->data.scoredDefects() > 0.0);
    m_failure->setText((m_session.failure() + u' ' + m_choice.problem()).trimmed());
    m_progress->setVisible(m_exporting.isBusy());
    m_fixedSize->setVisible(model && !m_session.study()->data.isTable);
    m_heatMap->setVisible(model && m_session.study()->hasHeatMaps());
    m_export->setText(m_exporting.isBusy() ? tr("Exporting…") : tr("Export the model"));
    m_export->setEnabled(model && !m_exporting.isBusy());
    refreshPicker();
}

void ModelScreen::refreshPicker()
{
    const std::vector<StudyModel>& models = m_session.models();
    m_picker->clear();
    for (const StudyModel& model : models) {
        m_picker->addItem(modelName(model));
    }
    m_picker->setCurrentIndex(m_choice.index());
    m_picker->setVisible(models.size() > 1);
}

void ModelScreen::askForPrices()
{
    auto* dialog = new PriceDialog(m_session.study()->prices, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &PriceDialog::entered, &m_session, &StudySession::setPrices);
    dialog->open();
}

void ModelScreen::askForPathAndExport()
{
    const OnnxOptions options{.outputsHeatMap = m_session.study()->hasHeatMaps() && m_heatMap->isChecked(),
                              .hasFixedSize = m_fixedSize->isChecked()};
    m_exporting.askAndExport(this, *m_session.study(), m_session.folder(), *m_choice.model(), options);
}

}  // namespace gossip::ui
