// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/report_dialog.h"

#include "datasets/catalog/catalog.h"
#include "ui/common/engine_text.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/role.h"
#include "ui/report/report_file.h"

#include <gossip/experiment/experiment.h>
#include <gossip/export/run_export.h>

#include <QCheckBox>
#include <QComboBox>
#include <QDate>
#include <QDesktopServices>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileInfo>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QProgressBar>
#include <QPushButton>
#include <QRegularExpression>
#include <QSettings>
#include <QStandardPaths>
#include <QUrl>
#include <QVBoxLayout>

#include <chrono>
#include <initializer_list>
#include <utility>

namespace gossip::ui {

namespace {

constexpr std::chrono::seconds kReportProgressDelay{1};
constexpr int kReportDialogWidth = 420;
constexpr int kStudyReportDialogWidth = 560;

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
        const auto loaded = gossip::datasets::loadForTraining(*scenario);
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

gossip::Result<void> writeStudyWorkbook(const ReportSource& source, const std::string& path,
                                        const std::string& language)
{
    GOSSIP_TRY(gossip::exportFolder(source.folder, path, {}, {translatorFor(language)}));
    return {};
}

}  // namespace

gossip::report::Options windowReportOptions()
{
    gossip::report::Options options;
    options.isSynthetic = gossip::datasets::isSynthetic;
    options.datasetLabel = gossip::datasets::labelOf;
    options.areBuiltInClasses = gossip::datasets::areBuiltInClasses;
    return options;
}

ReportDialog::ReportDialog(ReportSource source, QWidget* parent)
    : QDialog(parent),
      m_source(std::move(source)),
      m_isStudy(gossip::experimentKindOf(m_source.folder) == gossip::ExperimentKind::study),
      m_form(new QFormLayout),
      m_language(new QComboBox(this)),
      m_format(new QComboBox(this)),
      m_includeImages(
          new QCheckBox(m_isStudy ? tr("Include the example images") : tr("Include misclassified images"), this)),
      m_privacyNote(new QLabel(tr("Anyone who receives the file can see them."), this)),
      m_status(new QLabel(this)),
      m_progress(new QProgressBar(this)),
      m_generateButton(new QPushButton(m_isStudy ? tr("Save as…") : tr("Make the report…"), this)),
      m_saveButton(new QPushButton(tr("Save"), this)),
      m_openButton(new QPushButton(tr("Open"), this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Report"));
    setMinimumWidth(m_isStudy ? kStudyReportDialogWidth : kReportDialogWidth);
    m_language->setObjectName(QStringLiteral("reportLanguage"));
    m_format->setObjectName(QStringLiteral("reportKind"));
    m_includeImages->setObjectName(QStringLiteral("reportImages"));
    m_generateButton->setObjectName(QStringLiteral("reportMake"));
    m_saveButton->setObjectName(QStringLiteral("reportSave"));
    m_openButton->setObjectName(QStringLiteral("reportOpen"));
    m_language->addItem(QStringLiteral("日本語"), QStringLiteral("ja"));
    m_language->addItem(QStringLiteral("English"), QStringLiteral("en"));
    m_language->setCurrentIndex(QLocale().language() == QLocale::Japanese ? 0 : 1);
    m_format->addItem(tr("PDF, for printing and sharing"), QStringLiteral("pdf"));
    setRole(m_privacyNote, "muted");
    m_includeImages->setChecked(m_isStudy);  // They are part of the page that the user has just seen.
    connect(m_includeImages, &QCheckBox::toggled, this, &ReportDialog::refresh);
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    m_status->setWordWrap(true);
    m_status->setTextInteractionFlags(Qt::TextSelectableByMouse);
    QPushButton* primary = m_isStudy ? m_saveButton : m_generateButton;
    setRole(primary, "primary");

    m_form->addRow(tr("Language"), m_language);
    m_form->addRow(tr("Format"), m_format);
    m_form->setRowVisible(m_format, m_isStudy);  // Only a study has a second format.
    m_form->addRow(QString(), m_includeImages);
    m_form->addRow(QString(), m_privacyNote);
    if (m_isStudy) {
        addStudyFields();
    }
    auto* buttons = new QDialogButtonBox(this);
    buttons->addButton(m_saveButton, QDialogButtonBox::ActionRole);
    buttons->addButton(m_generateButton, QDialogButtonBox::ActionRole);
    buttons->addButton(m_openButton, QDialogButtonBox::ActionRole);
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(24, 20, 24, 16);
    column->setSpacing(12);
    column->addLayout(m_form);
    column->addWidget(m_progress);
    column->addWidget(m_status);
    column->addWidget(buttons);
    m_saveButton->setVisible(m_isStudy);
    primary->setDefault(true);

    m_progressDelay.setSingleShot(true);
    m_progressDelay.setInterval(kReportProgressDelay);
    connect(&m_progressDelay, &QTimer::timeout, this, [this] { m_progress->setVisible(m_job.isBusy()); });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_generateButton, &QPushButton::clicked, this, &ReportDialog::askForPathAndGenerate);
    connect(m_saveButton, &QPushButton::clicked, this, [this] { generate(proposedPath()); });
    connect(m_openButton, &QPushButton::clicked, this,
            [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_writtenPath)); });
    connect(&m_job, &BackgroundJob::busyChanged, this, &ReportDialog::refresh);
    refresh();
}

void ReportDialog::addStudyFields()
{
    m_format->addItem(tr("Excel workbook, for further analysis"), QStringLiteral("xlsx"));
    connect(m_format, &QComboBox::currentIndexChanged, this, &ReportDialog::refresh);
    const int row = m_form->rowCount() - 2;
    // The name of each field is also its key in the settings.
    const auto addField = [this, row](const QString& label, const QString& name) {
        auto* field = new QLineEdit(QSettings().value(name).toString(), this);
        field->setObjectName(name);
        connect(field, &QLineEdit::textChanged, this,
                [name](const QString& text) { QSettings().setValue(name, text); });
        m_form->insertRow(row, label, field);
        return field;
    };
    m_company = addField(tr("Company"), QStringLiteral("reportCompany"));
    m_author = addField(tr("Author"), QStringLiteral("reportAuthor"));
    m_title = new QLineEdit(this);  // It belongs to this study, so it is not remembered.
    m_title->setObjectName(QStringLiteral("reportTitle"));
    m_form->insertRow(row, tr("Title"), m_title);
    m_title->setPlaceholderText(engineText(gossip::report::studyQuestion()));
    setTabOrder(m_format, m_title);
    setTabOrder(m_title, m_author);
    setTabOrder(m_author, m_company);

    m_destination = new QLabel(this);
    m_destination->setTextFormat(Qt::PlainText);
    m_destination->setWordWrap(true);
    setRole(m_destination, "muted");
    m_form->addRow(tr("Save to"), m_destination);
}

gossip::report::StudyReportOptions ReportDialog::studyOptions() const
{
    const auto textOf = [](const QLineEdit* field) { return field->text().trimmed().toStdString(); };
    return {textOf(m_title), textOf(m_author), textOf(m_company), m_includeImages->isChecked()};
}

/// Returns a path among the user's documents at which no file exists yet.
QString ReportDialog::proposedPath() const
{
    const QDir documents(QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation));
    QString name = QDir(QString::fromStdString(m_source.folder)).dirName();
    if (m_isStudy) {  // This file goes to people who have no use for the prefix and time stamp of the folder.
        name.remove(QRegularExpression(QStringLiteral(R"(^study-|-\d{8}T\d{6}Z.*$)")));
        name = tr("Study-report_%1_%2").arg(name, QDate::currentDate().toString(Qt::ISODate));
    }
    const QString stem = (documents.exists() ? documents : QDir::home()).filePath(name);
    const QString ending = QLatin1Char('.') + m_format->currentData().toString();
    QString path = stem + ending;
    for (int copy = 2; QFileInfo::exists(path); ++copy) {
        path = stem + QLatin1Char('-') + QString::number(copy) + ending;
    }
    return path;
}

void ReportDialog::refresh()
{
    const bool isWorkbook = m_format->currentData().toString() == QLatin1String("xlsx");
    const bool offersImages = m_source.hasImages && !isWorkbook;
    m_form->setRowVisible(m_includeImages, offersImages);
    m_form->setRowVisible(m_privacyNote, offersImages && m_includeImages->isChecked());
    if (m_isStudy) {
        for (QWidget* field : std::initializer_list<QWidget*>{m_title, m_author, m_company}) {
            m_form->setRowVisible(field, !isWorkbook);
        }
        m_destination->setText(QDir::toNativeSeparators(proposedPath()));
        // Once the file is saved, the status names it, and the name of a further copy would only confuse.
        m_form->setRowVisible(m_destination, QFileInfo(m_writtenPath).suffix() != m_format->currentData().toString());
    }
    m_saveButton->setEnabled(!m_job.isBusy());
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
    const bool isPdf = m_format->currentData().toString() == QLatin1String("pdf");
    const QString filter = isPdf ? tr("PDF (*.pdf)") : tr("Excel workbook (*.xlsx)");
    const QString path = askWhereToSave(this, tr("Make the report"), proposedPath(), filter);
    if (!path.isEmpty()) {
        generate(path);
    }
}

void ReportDialog::generate(const QString& path)
{
    const std::string language = m_language->currentData().toString().toStdString();
    const bool withImages = !m_isStudy && m_source.hasImages && m_includeImages->isChecked();
    gossip::report::Options options = windowReportOptions();
    if (m_isStudy) {
        options.study = studyOptions();
    }
    m_writtenPath.clear();
    m_status->clear();
    m_progressDelay.start();
    m_job.start([this, source = m_source, options, path, language, withImages]() -> BackgroundJob::Completion {
        const gossip::Result<void> written =
            path.endsWith(QLatin1String(".xlsx"), Qt::CaseInsensitive)
                ? writeStudyWorkbook(source, path.toStdString(), language)
                : buildAndWriteReport(source, options, path.toStdString(), language, withImages);
        return [this, written, path] {
            m_writtenPath = written ? path : QString();
            showStatus(written ? tr("Saved the report to %1.").arg(QDir::toNativeSeparators(path))
                               : engineText(written.error()),
                       bool(written));
            if (written) {
                m_openButton->setFocus();
            }
        };
    });
}

}  // namespace gossip::ui
