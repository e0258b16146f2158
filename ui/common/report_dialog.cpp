// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/report_dialog.h"

#include "datasets/catalog/catalog.h"
#include "ui/common/engine_text.h"
#include "ui/common/prices/price_store.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/role.h"
#include "ui/report/report_file.h"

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

constexpr std::chrono::seconds kReportProgressDelay{1};
constexpr int kReportDialogWidth = 420;

/// Collects the misclassified images for the report. The result is empty if the run did not train on images.
gossip::Result<gossip::report::ImageGrid> loadMisclassifiedImages(const ReportSource& source)
{
    gossip::DatasetPtr dataset = source.dataset;
    if (!dataset) {
        const auto scenario = gossip::report::readReportScenario(source.folder);
        GOSSIP_TRY(scenario);
        if (scenario->workload != gossip::Workload::training) {
            return gossip::report::ImageGrid();
        }
        const auto loaded = gossip::datasets::load(scenario->dataset);
        GOSSIP_TRY(loaded);
        dataset = *loaded;
    }
    return gossip::report::misclassifiedImages(source.folder, *dataset);
}

gossip::Result<void> buildAndWriteReport(const ReportSource& source, gossip::report::Options options,
                                         const std::string& path, const std::string& language, bool withImages)
{
    if (withImages) {
        auto images = loadMisclassifiedImages(source);
        GOSSIP_TRY(images);
        options.images = std::move(*images);
    }
    const auto document = gossip::report::buildReport(source.folder, options);
    return document ? writeReport(*document, path, language) : gossip::Result<void>(document.error());
}

}  // namespace

ReportDialog::ReportDialog(ReportSource source, QWidget* parent)
    : QDialog(parent),
      m_source(std::move(source)),
      m_language(new QComboBox(this)),
      m_format(new QComboBox(this)),
      m_includeImages(new QCheckBox(tr("With the pictures that the model gets wrong"), this)),
      m_status(new QLabel(this)),
      m_progress(new QProgressBar(this)),
      m_generateButton(new QPushButton(tr("Make the report…"), this)),
      m_openButton(new QPushButton(tr("Open"), this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Report"));
    setMinimumWidth(kReportDialogWidth);
    m_language->setObjectName(QStringLiteral("reportLanguage"));
    m_format->setObjectName(QStringLiteral("reportKind"));
    m_includeImages->setObjectName(QStringLiteral("reportPictures"));
    m_generateButton->setObjectName(QStringLiteral("reportMake"));
    m_openButton->setObjectName(QStringLiteral("reportOpen"));
    m_language->addItem(QStringLiteral("日本語"), QStringLiteral("ja"));
    m_language->addItem(QStringLiteral("English"), QStringLiteral("en"));
    m_language->setCurrentIndex(QLocale().language() == QLocale::Japanese ? 0 : 1);
    m_format->addItem(tr("PDF, to print and hand on"), QStringLiteral("pdf"));
    m_format->addItem(tr("Web page, to read on screen"), QStringLiteral("html"));
    auto* privacyNote = new QLabel(tr("They leave this PC with the file."), this);
    setRole(privacyNote, "muted");
    privacyNote->hide();
    connect(m_includeImages, &QCheckBox::toggled, privacyNote, &QLabel::setVisible);
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    m_status->setWordWrap(true);
    m_status->setTextInteractionFlags(Qt::TextSelectableByMouse);
    setRole(m_generateButton, "primary");

    auto* form = new QFormLayout;
    form->addRow(tr("Language"), m_language);
    form->addRow(tr("Kind"), m_format);
    form->addRow(QString(), m_includeImages);
    form->addRow(QString(), privacyNote);
    auto* buttons = new QDialogButtonBox(this);
    buttons->addButton(m_generateButton, QDialogButtonBox::ActionRole);
    buttons->addButton(m_openButton, QDialogButtonBox::ActionRole);
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(24, 20, 24, 16);
    column->setSpacing(12);
    column->addLayout(form);
    column->addWidget(m_progress);
    column->addWidget(m_status);
    column->addWidget(buttons);

    m_progressDelay.setSingleShot(true);
    m_progressDelay.setInterval(kReportProgressDelay);
    connect(&m_progressDelay, &QTimer::timeout, this, [this] { m_progress->setVisible(m_job.isBusy()); });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_generateButton, &QPushButton::clicked, this, &ReportDialog::askForPathAndGenerate);
    connect(m_openButton, &QPushButton::clicked, this,
            [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_writtenPath)); });
    connect(&m_job, &BackgroundJob::busyChanged, this, &ReportDialog::refresh);
    refresh();
}

void ReportDialog::refresh()
{
    m_generateButton->setEnabled(!m_job.isBusy());
    m_openButton->setVisible(!m_writtenPath.isEmpty() && !m_job.isBusy());
    m_progress->setVisible(false);
    m_status->setVisible(!m_status->text().isEmpty());
}

QString ReportDialog::statusText() const
{
    return m_status->text();
}

void ReportDialog::showStatus(const QString& text, bool succeeded)
{
    m_status->setText(text);
    setRole(m_status, succeeded ? QStringLiteral("muted") : QStringLiteral("error"));
    refresh();
}

void ReportDialog::askForPathAndGenerate()
{
    const QString extension = m_format->currentData().toString();
    const QString name = QFileInfo(QString::fromStdString(m_source.folder)).fileName();
    const QString filter = extension == QLatin1String("pdf") ? tr("PDF (*.pdf)") : tr("Web page (*.html)");
    const QString path =
        askWhereToSave(this, tr("Make the report"), QDir::home().filePath(name + QLatin1Char('.') + extension), filter);
    if (!path.isEmpty()) {
        generate(path);
    }
}

void ReportDialog::generate(const QString& path)
{
    const std::string language = m_language->currentData().toString().toStdString();
    const bool withImages = m_includeImages->isChecked();
    const gossip::report::Options options{.prices = PriceStore::resourcePrices(),
                                          .line = PriceStore::assumptions(),
                                          .isSynthetic = gossip::datasets::isSynthetic,
                                          .datasetLabel = gossip::datasets::labelOf,
                                          .areBuiltInClasses = gossip::datasets::areBuiltInClasses,
                                          .images = {}};
    m_writtenPath.clear();
    m_status->clear();
    m_progressDelay.start();
    m_job.start([this, source = m_source, options, path, language, withImages]() -> BackgroundJob::Completion {
        const gossip::Result<void> written =
            buildAndWriteReport(source, options, path.toStdString(), language, withImages);
        return [this, written, path] {
            m_writtenPath = written ? path : QString();
            showStatus(written ? tr("The report is in %1.").arg(QDir::toNativeSeparators(path))
                               : engineText(written.error()),
                       bool(written));
            if (written) {
                m_openButton->setFocus();
            }
        };
    });
}

}  // namespace gossip::ui
