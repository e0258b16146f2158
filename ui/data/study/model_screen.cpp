// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/model_screen.h"

#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/model/prediction_panel.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/theme.h"
#include "ui/data/study/model_choice.h"
#include "ui/data/study/step_layout.h"
#include "ui/data/study/threshold_panel.h"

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
      m_export(new QPushButton(tr("Export the model")))
{
    setRole(m_export, "primary");
    m_export->setToolTip(tr("Saves this model as ONNX, with this threshold and a Python script that runs it."));
    m_picker->setAccessibleName(tr("Model"));
    m_picker->setPlaceholderText(tr("Choose a model"));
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
    parts.footer->addWidget(m_export);

    connect(m_picker, &QComboBox::activated, this,
            [this](int index) { m_choice.choose(m_session.models()[std::size_t(index)]); });
    connect(m_cluster, &QPushButton::clicked, this, &ModelScreen::clusterRequested);
    connect(m_export, &QPushButton::clicked, this, &ModelScreen::askForPathAndExport);
    connect(&session, &StudySession::replaced, m_trial, &PredictionPanel::clear);
    connect(&choice, &ModelChoice::changed, this, &ModelScreen::refresh);
    connect(&choice, &ModelChoice::failed, this, &ModelScreen::failed);
    connect(&m_exporting, &BackgroundJob::busyChanged, this, &ModelScreen::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ModelScreen::refresh);
    refresh();
}

QString ModelScreen::modelName(const StudyModel& model) const
{
    if (model.site) {
        return tr("The model that %1 trained alone")
            .arg(QString::fromStdString(m_session.study()->data.sites[*model.site]));
    }
    return model.arm == StudyArm::gossip            ? tr("The model trained together")
           : m_session.study()->data.isOnSeveralPcs ? tr("The model trained by all-reduce")
                                                    : tr("The centralized model");
}

QString ModelScreen::explanationText() const
{
    const StudyModel* model = m_choice.model();
    if (model == nullptr) {
        return tr("Choose the one that you want to try or export.");
    }
    return model->site ? tr("These are its own errors on its site’s test data. The bars of the result are means over "
                            "several trainings.")
                       : tr("These are its own errors on all test data. The bars of the result are means over several "
                            "trainings.");
}

void ModelScreen::refresh()
{
    const StudyModel* model = m_choice.model();
    m_headline->setFont(uiFont(26, true));
    m_headline->setText(model != nullptr ? modelName(*model) : tr("The study recommends no model."));
    m_explanation->setFont(uiFont(15));
    m_explanation->setText(explanationText());
    m_cluster->setEnabled(!m_session.isActive());
    m_export->setEnabled(model != nullptr && !m_exporting.isBusy());
    refreshPicker();
    refreshTrial();
}

void ModelScreen::refreshPicker()
{
    const std::vector<StudyModel>& models = m_session.models();
    const StudyModel* chosen = m_choice.model();
    m_picker->clear();
    for (const StudyModel& model : models) {
        m_picker->addItem(modelName(model));
    }
    m_picker->setCurrentIndex(chosen != nullptr ? int(chosen - models.data()) : -1);
    m_picker->setVisible(models.size() > 1 || chosen == nullptr);
}

void ModelScreen::refreshTrial()
{
    const StudyModel* model = m_choice.model();
    m_trial->setVisible(model != nullptr);
    if (model == nullptr) {
        m_triedModel.clear();
        return;
    }
    if (m_triedModel != modelName(*model)) {
        m_triedModel = modelName(*model);
        m_trial->setModel([study = *m_session.study(), tried = *model] { return loadStudyModel(study, tried); });
    }
    if (!model->curve.empty()) {
        m_trial->setThreshold(model->curve[m_choice.pointIndex()].threshold);
    }
}

void ModelScreen::askForPathAndExport()
{
    // These are copied first, because a running study may change them while the dialog is open.
    const Study study = *m_session.study();
    const StudyModel model = *m_choice.model();
    const std::optional<double> threshold = m_choice.thresholdByHand();
    const QString name = QFileInfo(m_session.folder()).fileName() + QLatin1String(".onnx");
    const QString path =
        askWhereToSave(this, tr("Export the model"), QDir::home().filePath(name), tr("ONNX model (*.onnx)"));
    if (path.isEmpty()) {
        return;
    }
    m_exporting.start([this, study, model, threshold, path]() -> BackgroundJob::Completion {
        const Result<std::string> written =
            exportStudyModel(study, model, QDir::toNativeSeparators(path).toStdString(), threshold);
        if (!written) {
            return [this, written] { Q_EMIT failed(engineText(written.error())); };
        }
        return [this, written] { Q_EMIT exported(QString::fromStdString(*written)); };
    });
}

}  // namespace gossip::ui
