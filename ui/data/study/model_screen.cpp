// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/model_screen.h"

#include "engine/learning/model_files/model_export.h"
#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/model/prediction_panel.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/theme.h"
#include "ui/data/study/model_choice.h"
#include "ui/data/study/step_layout.h"
#include "ui/data/study/threshold_panel.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QFileInfo>
#include <QPushButton>

namespace gossip::ui {

ModelScreen::ModelScreen(const StudySession& session, ModelChoice& choice, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_choice(choice),
      m_headline(makePlainLabel({})),
      m_explanation(makePlainLabel({}, "muted")),
      m_picker(new QComboBox),
      m_trial(new PredictionPanel({})),
      m_cluster(new QPushButton(tr("Train on several PCs…"))),
      m_heatMap(new QCheckBox(tr("With the heat map as a second output"))),
      m_export(new QPushButton(tr("Export the model")))
{
    setRole(m_export, "primary");
    m_export->setToolTip(tr("Saves this model as ONNX, with this threshold and a Python script that runs it."));
    m_picker->setAccessibleName(tr("Model"));
    m_picker->setPlaceholderText(tr("Choose the site"));
    m_picker->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    const StepLayout parts = layOutStep(this);
    parts.body->addWidget(m_headline);
    parts.body->addWidget(m_explanation);
    parts.body->addWidget(m_picker, 0, Qt::AlignLeft);
    parts.body->addWidget(new ThresholdPanel(session, choice));
    parts.body->addWidget(m_trial);
    parts.body->addStretch(1);
    parts.footer->addWidget(m_cluster);
    parts.footer->addStretch();
    parts.footer->addWidget(m_heatMap);
    parts.footer->addWidget(m_export);

    connect(m_picker, &QComboBox::activated, &choice, &ModelChoice::choose);
    connect(m_cluster, &QPushButton::clicked, this, &ModelScreen::clusterRequested);
    connect(m_export, &QPushButton::clicked, this, &ModelScreen::askForPathAndExport);
    connect(&session, &StudySession::replaced, m_trial, &PredictionPanel::clear);
    connect(&choice, &ModelChoice::changed, this, &ModelScreen::refresh);
    connect(&choice, &ModelChoice::failed, this, &ModelScreen::failed);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ModelScreen::refresh);
    refresh();
}

QString ModelScreen::modelName(const StudyModel& model) const
{
    const Study& study = *m_session.study();
    const std::array names{tr("%1: its own model"), tr("%1: the shared model"),
                           study.data.isOnSeveralPcs ? tr("%1: the model trained by all-reduce")
                                                     : tr("%1: the centralized model")};
    return study.hasSites()
               ? names[std::size_t(model.arm)].arg(QString::fromStdString(study.data.sites[model.site].name))
               : tr("Your model");
}

void ModelScreen::refresh()
{
    const std::optional<StudyModel> model = m_choice.model();
    m_headline->setFont(uiFont(26, true));
    m_headline->setText(model ? modelName(*model) : tr("At which site will the model be used?"));
    m_explanation->setFont(uiFont(15));
    m_explanation->setText(model ? tr("What you set here changes the trial and the export, but not the result.")
                                 : tr("Each site has its own threshold."));
    m_explanation->setVisible(!model || m_session.study()->data.goodClass);
    m_heatMap->setVisible(model && m_session.study()->hasHeatMaps());
    m_cluster->setEnabled(!m_session.isActive());
    m_export->setEnabled(model.has_value());
    refreshPicker();
    refreshTrial();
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

void ModelScreen::refreshTrial()
{
    const std::optional<StudyModel> model = m_choice.model();
    m_trial->setVisible(model.has_value());
    if (!model) {
        m_triedModel.clear();
        return;
    }
    if (m_triedModel != modelName(*model)) {
        m_triedModel = modelName(*model);
        m_trial->setModel([study = *m_session.study(), folder = m_session.folder().toStdString(), tried = *model] {
            const Result<io::TrainedModel> loaded = loadStudyModel(study, folder, tried);
            return loaded ? ModelFile::compile(*loaded) : loaded.error();
        });
    }
    m_trial->setThreshold(thresholdOf(*m_session.study(), *model));
}

void ModelScreen::askForPathAndExport()
{
    const Study study = *m_session.study();
    const StudyModel model = *m_choice.model();
    const QString name = QFileInfo(m_session.folder()).fileName() + QLatin1String(".onnx");
    const QString path =
        askWhereToSave(this, tr("Export the model"), QDir::home().filePath(name), tr("ONNX model (*.onnx)"));
    if (path.isEmpty()) {
        return;
    }
    m_exporting.start([this, study, model, path, folder = m_session.folder().toStdString(),
                       hasHeatMap = study.hasHeatMaps() && m_heatMap->isChecked()]() -> BackgroundJob::Completion {
        Result<io::TrainedModel> loaded = loadStudyModel(study, folder, model);
        if (loaded) {
            loaded->outputsHeatMap = hasHeatMap;
        }
        const Result<void> written =
            loaded ? io::writeModel(*loaded, QDir::toNativeSeparators(path).toStdString()) : loaded.error();
        if (!written) {
            return [this, written] { Q_EMIT failed(engineText(written.error())); };
        }
        return [this, path] { Q_EMIT exported(path); };
    });
}

}  // namespace gossip::ui
