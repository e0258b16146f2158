// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/study_screen.h"

#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/prices/price_form.h"
#include "ui/common/report_dialog.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/button.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/study/study_details.h"
#include "ui/data/study/study_intro.h"
#include "ui/data/study/study_progress.h"
#include "ui/data/study/study_sheet.h"

#include <gossip/experiment/study_page.h>
#include <gossip/model_io/model_file.h>

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kMaxStudyWidth(1080);  // Longer lines are hard to follow.
constexpr Px kStudyTextSize(14);
constexpr int kMinStudyMargin = 16;

/// Training alone leaves no single model, so it is never exported.
gossip::StudyArm exportedArm(const gossip::Study& study)
{
    return study.recommendation == gossip::StudyRecommendation::centralized ? gossip::StudyArm::centralized
                                                                            : gossip::StudyArm::gossip;
}

}  // namespace

StudyScreen::StudyScreen(StudySession& session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_title(makeRoleLabel(QStringLiteral("muted"), this)),
      m_message(makeRoleLabel(QString(), this)),
      m_buttons(new QWidget(this)),
      m_data(namedButton("studyTryData", m_buttons)),
      m_report(namedButton("studyReport", m_buttons)),
      m_export(namedButton("studyExport", m_buttons)),
      m_watch(namedButton("studyWatch", m_buttons)),
      m_details(namedButton("studyDetails", m_buttons)),
      m_prices(namedButton("studyPrices", this))
{
    setObjectName(QStringLiteral("page"));
    auto* body = new QWidget(this);
    m_intro = new StudyIntro(&m_session, body);
    m_sheet = new StudySheet(body);
    auto* content = new QVBoxLayout(body);
    content->setContentsMargins(0, 0, 0, 0);
    content->addWidget(m_intro, 1);
    content->addWidget(m_sheet, 0, Qt::AlignTop);
    makeLayout();

    connect(m_data, &QPushButton::clicked, this, &StudyScreen::dataRequested);
    connect(m_report, &QPushButton::clicked, this, [this] {
        ReportSource source;
        source.folder = QDir::toNativeSeparators(m_session.folder()).toStdString();
        source.hasImages = !m_session.study()->data.isTable;
        (new ReportDialog(std::move(source), this))->open();
    });
    connect(m_export, &QPushButton::clicked, this, &StudyScreen::askForPathAndExport);
    connect(m_watch, &QPushButton::clicked, this,
            [this] { Q_EMIT trainingRequested(m_session.study()->arm(gossip::StudyArm::gossip).scenario); });
    connect(m_details, &QPushButton::clicked, this, [this] { (new StudyDetails(&m_session, this))->open(); });
    connect(m_prices, &QPushButton::clicked, this, &StudyScreen::showPrices);
    connect(&m_session, &StudySession::changed, this, &StudyScreen::refresh);
    connect(&m_session, &StudySession::replaced, this, [this] { showMessage({}, false); });
    connect(&m_session, &StudySession::failed, this, [this](const QString& message) { showMessage(message, true); });
    connect(&m_exporting, &BackgroundJob::busyChanged, this, &StudyScreen::refreshButtons);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &StudyScreen::refresh);
    refresh();
}

void StudyScreen::makeLayout()
{
    setRole(m_report, "primary");
    setRole(m_prices, "link");
    m_sheet->setCostButton(m_prices);
    m_title->setTextFormat(Qt::PlainText);
    m_message->setObjectName(QStringLiteral("studyMessage"));
    m_message->setTextFormat(Qt::PlainText);
    m_message->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_message->hide();
    auto* progress = new StudyProgress(&m_session, this);
    connect(progress, &StudyProgress::resumeRequested, this, [this] {
        showMessage({}, false);
        m_session.resume();
    });
    auto* row = new QHBoxLayout(m_buttons);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    for (QPushButton* button : {m_data, m_report, m_export, m_watch, m_details}) {
        row->addWidget(button);
    }
    row->addStretch();
    auto* column = new QVBoxLayout(this);
    column->setSpacing(8);
    column->addWidget(progress);
    column->addWidget(m_title);
    column->addWidget(scrollable(m_sheet->parentWidget(), this), 1);
    column->addWidget(m_message);
    column->addWidget(m_buttons);
}

void StudyScreen::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    refreshMargins();
}

void StudyScreen::refreshMargins()
{
    const int side = std::max(kMinStudyMargin, (width() - kMaxStudyWidth.rounded()) / 2);
    layout()->setContentsMargins(side, 12, side, 8);
}

void StudyScreen::refresh()
{
    const bool hasResults = m_session.hasResults();
    m_title->setText(m_session.title());
    m_title->setVisible(m_session.study() || m_session.isActive());
    m_intro->setVisible(!hasResults);
    m_sheet->setTextSize(kStudyTextSize.rounded());
    m_sheet->setPage(hasResults ? gossip::studyPage(*m_session.study()) : gossip::StudyPage());
    m_sheet->setVisible(hasResults);
    m_buttons->setVisible(hasResults);
    refreshButtons();
    refreshMargins();
}

void StudyScreen::refreshButtons()
{
    const auto setUp = [](QPushButton* button, const QString& text, const QString& help, const QString& obstacle = {}) {
        button->setText(text);
        button->setToolTip(help);
        button->setEnabled(obstacle.isEmpty());
        if (!obstacle.isEmpty()) {
            button->setToolTip(obstacle);
        }
    };
    const std::optional<gossip::Study>& study = m_session.study();
    const bool hasModel = m_session.hasResults() && study->recommendation != gossip::StudyRecommendation::notLearned &&
                          study->arm(exportedArm(*study)).status == gossip::StudyArmResult::Status::learned;
    // A study of built-in data is a demonstration, after which the next step is the user's own data.
    const bool isDemo = study && study->scenario.dataset.path.empty();
    m_data->setVisible(isDemo);
    setRole(m_data, isDemo && !m_session.canResume() ? "primary" : "");
    setRole(m_report, isDemo || m_session.canResume() ? "" : "primary");
    setUp(m_data, tr("Try your data…"),
          tr("Opens your own images or table for the same study. The data stays on this PC."));
    setUp(m_report, tr("Make a report"),
          tr("Writes a report for management or an Excel workbook. Its first page is this page."));
    setUp(m_export, tr("Export the model"),
          tr("Saves the gossip model as ONNX, with its threshold and a Python script that runs it. If centralized "
             "training is recommended, its model is saved instead."),
          !hasModel              ? tr("There is no model to export, because training learned nothing from the data.")
          : m_exporting.isBusy() ? tr("Exporting the model…")
                                 : QString());
    setUp(m_watch, tr("Watch it train"),
          tr("Repeats the gossip training in the Lab with the study's settings. The study's results do not change."),
          m_session.isActive() ? tr("Wait until the study has finished, or cancel it.") : QString());
    setUp(m_details, tr("Details"),
          tr("Shows the evidence, limitations, data and settings. You can also open the study's folder there."));
    setUp(m_prices, tr("Prices…"),
          tr("Lets you enter your production volume and the cost of errors. The study then shows the cost per year "
             "without retraining."));
}

void StudyScreen::showMessage(const QString& text, bool isError)
{
    setRole(m_message, isError ? "error" : "muted");
    m_message->setText(text);
    m_message->setVisible(!text.isEmpty());
}

void StudyScreen::showPrices()
{
    auto* dialog = new QDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Prices"));
    QLabel* note = makeRoleLabel(QStringLiteral("muted"), dialog);
    note->setText(tr("The cost per year needs the number of parts, the defect rate and the cost of errors. These "
                     "prices apply throughout the program."));
    auto* form = new PriceForm(dialog);
    auto* buttons = new QDialogButtonBox(dialog);
    // Enter stores a field and must leave the dialog open.
    QPushButton* close = buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole);
    close->setAutoDefault(false);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    auto* column = new QVBoxLayout(dialog);
    column->setContentsMargins(24, 20, 24, 16);
    column->setSpacing(12);
    column->addWidget(note);
    column->addWidget(form);
    column->addWidget(buttons);
    dialog->open();
}

void StudyScreen::askForPathAndExport()
{
    const QString name = QFileInfo(m_session.folder()).fileName() + QLatin1String(".onnx");
    const QString path =
        askWhereToSave(this, tr("Export the model"), QDir::home().filePath(name), tr("ONNX model (*.onnx)"));
    if (!path.isEmpty() && m_session.hasResults()) {
        exportModel(path);
    }
}

void StudyScreen::exportModel(const QString& path)
{
    const gossip::Study& study = *m_session.study();
    const gossip::StudyArm arm = exportedArm(study);
    const QString target = QDir::toNativeSeparators(path);
    const QString done =
        tr("Saved the \"%1\" model to %2. In the same folder, %3.json describes its input and the Python script %3.py "
           "runs it.")
            .arg(engineText(gossip::studyPage(study).columns[std::size_t(arm)]), target, QFileInfo(path).fileName());
    m_exporting.start(
        [this, result = study.arm(arm), file = target.toStdString(), done]() -> BackgroundJob::Completion {
            gossip::Result<void> written = gossip::ModelFile::convert(result.runFolder + "/model.onnx", file);
            if (written && result.rule) {
                written = gossip::ModelFile::setInspection(file, *result.rule);
            }
            return [this, written, done] { showMessage(written ? done : engineText(written.error()), !written); };
        });
}

}  // namespace gossip::ui
