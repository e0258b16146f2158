// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/report_dialog.h"

#include "ui/bridge/messages.h"
#include "ui/look/role.h"
#include "ui/look/save_dialog.h"
#include "ui/report/report_file.h"

#include "datasets/catalogue.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDesktopServices>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileInfo>
#include <QFormLayout>
#include <QLabel>
#include <QLocale>
#include <QProgressBar>
#include <QPushButton>
#include <QUrl>
#include <QVBoxLayout>

#include <chrono>
#include <utility>

namespace gossip::ui {

namespace {

constexpr std::chrono::seconds kPatience{1};
constexpr int kDialogWidth = 420;

/// None where nothing was learnt from pictures.
gossip::Result<gossip::report::Pictures> picturesOf(const ReportSource& source)
{
    gossip::DatasetPtr dataset = source.dataset;
    if (!dataset) {
        const auto scenario = gossip::report::scenarioOf(source.folder);
        if (!scenario) {
            return scenario.error();
        }
        if (scenario->workload != gossip::Workload::training) {
            return gossip::report::Pictures();
        }
        const auto loaded = gossip::datasets::load(scenario->dataset);
        if (!loaded) {
            return loaded.error();
        }
        dataset = *loaded;
    }
    return gossip::report::wrongPictures(source.folder, *dataset);
}

gossip::Result<void> write(const ReportSource& source, const std::string& path, const std::string& language,
                           bool withPictures)
{
    gossip::report::Options options{.prices = source.prices,
                                    .line = source.line,
                                    .isSynthetic = gossip::datasets::isSynthetic,
                                    .labelOf = gossip::datasets::labelOf,
                                    .pictures = {}};
    if (withPictures) {
        auto pictures = picturesOf(source);
        if (!pictures) {
            return pictures.error();
        }
        options.pictures = std::move(*pictures);
    }
    const auto document = gossip::report::documentOf(source.folder, options);
    return document ? writeReport(*document, path, language) : gossip::Result<void>(document.error());
}

}  // namespace

ReportDialog::ReportDialog(ReportSource source, QWidget* parent)
    : QDialog(parent),
      m_source(std::move(source)),
      m_language(new QComboBox(this)),
      m_kind(new QComboBox(this)),
      m_pictures(new QCheckBox(tr("With the pictures that the model gets wrong"), this)),
      m_said(new QLabel(this)),
      m_progress(new QProgressBar(this)),
      m_make(new QPushButton(tr("Make the report…"), this)),
      m_open(new QPushButton(tr("Open"), this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Report"));
    setMinimumWidth(kDialogWidth);
    m_language->setObjectName(QStringLiteral("reportLanguage"));
    m_kind->setObjectName(QStringLiteral("reportKind"));
    m_pictures->setObjectName(QStringLiteral("reportPictures"));
    m_make->setObjectName(QStringLiteral("reportMake"));
    m_open->setObjectName(QStringLiteral("reportOpen"));
    m_language->addItem(QStringLiteral("日本語"), QStringLiteral("ja"));
    m_language->addItem(QStringLiteral("English"), QStringLiteral("en"));
    m_language->setCurrentIndex(QLocale().language() == QLocale::Japanese ? 0 : 1);
    m_kind->addItem(tr("PDF, to print and hand on"), QStringLiteral("pdf"));
    m_kind->addItem(tr("Web page, to read on screen"), QStringLiteral("html"));
    auto* leaving = new QLabel(tr("They leave this PC with the file."), this);
    setRole(leaving, "muted");
    leaving->hide();
    connect(m_pictures, &QCheckBox::toggled, leaving, &QLabel::setVisible);
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    m_said->setWordWrap(true);
    m_said->setTextInteractionFlags(Qt::TextSelectableByMouse);
    setRole(m_make, "primary");

    auto* form = new QFormLayout;
    form->addRow(tr("Language"), m_language);
    form->addRow(tr("Kind"), m_kind);
    form->addRow(QString(), m_pictures);
    form->addRow(QString(), leaving);
    auto* buttons = new QDialogButtonBox(this);
    buttons->addButton(m_make, QDialogButtonBox::ActionRole);
    buttons->addButton(m_open, QDialogButtonBox::ActionRole);
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(24, 20, 24, 16);
    column->setSpacing(12);
    column->addLayout(form);
    column->addWidget(m_progress);
    column->addWidget(m_said);
    column->addWidget(buttons);

    m_patience.setSingleShot(true);
    m_patience.setInterval(kPatience);
    connect(&m_patience, &QTimer::timeout, this, [this] { m_progress->setVisible(m_job.isBusy()); });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_make, &QPushButton::clicked, this, &ReportDialog::ask);
    connect(m_open, &QPushButton::clicked, this, [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_written)); });
    connect(&m_job, &BackgroundJob::busyChanged, this, &ReportDialog::refresh);
    refresh();
}

void ReportDialog::refresh()
{
    m_make->setEnabled(!m_job.isBusy());
    m_open->setVisible(!m_written.isEmpty() && !m_job.isBusy());
    m_progress->setVisible(false);
    m_said->setVisible(!m_said->text().isEmpty());
}

QString ReportDialog::said() const
{
    return m_said->text();
}

void ReportDialog::say(const QString& sentence, bool wentWell)
{
    m_said->setText(sentence);
    setRole(m_said, wentWell ? QStringLiteral("muted") : QStringLiteral("error"));
    refresh();
}

void ReportDialog::ask()
{
    const QString ending = m_kind->currentData().toString();
    const QString name = QFileInfo(QString::fromStdString(m_source.folder)).fileName();
    const QString filter = ending == QLatin1String("pdf") ? tr("PDF (*.pdf)") : tr("Web page (*.html)");
    const QString path =
        askWhereToSave(this, tr("Make the report"), QDir::home().filePath(name + QLatin1Char('.') + ending), filter);
    if (!path.isEmpty()) {
        make(path);
    }
}

void ReportDialog::make(const QString& path)
{
    const std::string language = m_language->currentData().toString().toStdString();
    const bool withPictures = m_pictures->isChecked();
    m_written.clear();
    m_said->clear();
    m_patience.start();
    m_job.start([this, source = m_source, path, language, withPictures]() -> BackgroundJob::Outcome {
        const gossip::Result<void> written = write(source, path.toStdString(), language, withPictures);
        return [this, written, path] {
            m_written = written ? path : QString();
            say(written ? tr("The report is in %1.").arg(QDir::toNativeSeparators(path)) : engineText(written.error()),
                bool(written));
            if (written) {
                m_open->setFocus();
            }
        };
    });
}

}  // namespace gossip::ui
