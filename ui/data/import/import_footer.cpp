// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_footer.h"

#include "engine/core/spec/import_spec.h"
#include "engine/scenario/model_label.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/backbone_dialog.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/crop_dialog.h"
#include "ui/data/import/import_session.h"
#include "ui/data/import/training_dialog.h"

#include <QBoxLayout>
#include <QProgressBar>
#include <QPushButton>

namespace gossip::ui {

namespace {

constexpr Px kImportProgressWidth(160);

QString proposedModelText(const Scenario& scenario)
{
    if (scenario.model.backbone.empty()) {
        return engineText(modelLabel(scenario.model));
    }
    return ImportFooter::tr("pretrained %1").arg(QString::fromStdString(backboneLabel(scenario.model.backbone)));
}

QString testMethodText(const Dataset& dataset)
{
    // Without a given test set, the study cross-validates with kStudyFolds folds.
    if (!dataset.import.hasGivenTest) {
        return ImportFooter::tr("5 folds");
    }
    // The share is counted, because a split that the source gives does not follow the setting.
    const auto total = double(dataset.train.count() + dataset.validation.count() + dataset.test.count());
    return ImportFooter::tr("%1 held out for testing").arg(percentText(double(dataset.test.count()) / total, 0));
}

}  // namespace

ImportFooter::ImportFooter(ImportSession& session, QWidget* parent)
    : QFrame(parent),
      m_session(session),
      m_training(makePlainLabel({}, "muted")),
      m_change(new QPushButton(tr("Change…"))),
      m_crop(new QPushButton(tr("Crop…"))),
      m_download(new QPushButton(tr("Get the pretrained model…"))),
      m_undo(new QPushButton(tr("Undo"))),
      m_status(new QLabel),
      m_progress(new QProgressBar),
      m_cancel(new QPushButton(tr("Cancel"))),
      m_start(new QPushButton(tr("Start the study")))
{
    setRole(this, "bottomRow");
    setRole(m_status, "muted");
    setRole(m_download, "primary");
    for (QPushButton* link : {m_change, m_crop, m_undo, m_cancel}) {
        setRole(link, "link");
    }
    m_download->setToolTip(tr("The pretrained model usually misses far fewer defects, and shows where it looked."));
    m_undo->setShortcut(QKeySequence::Undo);
    m_undo->setToolTip(tr("Takes back the latest answer or change."));
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Progress of reading the data"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(48, 12, 48, 12);
    row->setSpacing(8);
    row->addWidget(m_training, 100);  // It wraps only if the row is full; see refresh().
    row->addWidget(m_change);
    row->addWidget(m_crop);
    row->addWidget(m_download);
    row->addStretch(1);
    for (QWidget* part : std::initializer_list<QWidget*>{m_undo, m_status, m_progress, m_cancel, m_start}) {
        row->addWidget(part);
    }

    connect(m_change, &QPushButton::clicked, this, [this] {
        auto* dialog = new TrainingDialog(m_session, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    });
    connect(m_crop, &QPushButton::clicked, this, [this] { openCropDialog(m_session, this); });
    connect(m_download, &QPushButton::clicked, this, &ImportFooter::offerBackbone);
    connect(m_undo, &QPushButton::clicked, &session, &ImportSession::undo);
    connect(m_cancel, &QPushButton::clicked, &session, &ImportSession::cancel);
    connect(m_start, &QPushButton::clicked, this, &ImportFooter::studyRequested);
    connect(&session, &ImportSession::progressed, m_progress, &QProgressBar::setValue);
    connect(&session, &ImportSession::changed, this, &ImportFooter::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportFooter::refresh);
    refresh();
}

void ImportFooter::setLeadsToConsent(bool leadsToConsent)
{
    m_start->setText(leadsToConsent ? tr("Continue") : tr("Start the study"));
}

void ImportFooter::refresh()
{
    const bool isFound = m_session.found() != nullptr;
    const bool isInspecting = m_session.isInspecting();
    m_training->setText(isFound ? trainingText() : QString());
    m_training->setMaximumWidth(QFontMetrics(uiFont()).horizontalAdvance(m_training->text()) + 4);
    m_change->setVisible(isFound);
    m_change->setEnabled(!isInspecting);
    m_crop->setVisible(isFound && m_session.found()->files);
    m_crop->setEnabled(m_session.isReady());
    m_download->setVisible(m_session.offersBackbone());
    setRole(m_start, m_session.offersBackbone() ? "" : "primary");
    m_undo->setVisible(m_session.canUndo() && !isInspecting);
    m_status->setText(statusText());
    m_progress->setFixedWidth(kImportProgressWidth.rounded());
    m_progress->setVisible(isInspecting);
    m_cancel->setVisible(isInspecting);
    m_start->setEnabled(m_session.canStart());
}

void ImportFooter::offerBackbone()
{
    auto* dialog = new BackboneDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this] {
        if (m_session.found()) {
            m_session.setBackbone(kDefaultBackbone);
        }
    });
    dialog->open();
}

/// Sums up the model, the way of testing, the false-alarm rate and the crop in one line.
QString ImportFooter::trainingText() const
{
    const Scenario scenario = m_session.scenario();
    QStringList parts = {tr("Model: %1").arg(proposedModelText(scenario)), testMethodText(*m_session.found()->data)};
    if (!m_session.found()->report.goodClass.empty()) {
        parts << tr("%1 false alarms").arg(compactPercentText(m_session.falseAlarmRate()));
    }
    if (!scenario.dataset.import->crop.isWhole()) {
        parts << tr("cropped");
    }
    return parts.join(tr(" · "));
}

QString ImportFooter::statusText() const
{
    if (!m_session.isReady()) {
        return {};
    }
    if (!m_session.canStart()) {
        return tr("Answer the question first");
    }
    return engineText(datasets::studyDurationText(m_session.scenario(), *m_session.found()->data));
}

}  // namespace gossip::ui
