// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_page.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/button.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_assignments.h"
#include "ui/data/import/import_classes.h"
#include "ui/data/import/import_columns.h"
#include "ui/data/import/import_images.h"
#include "ui/data/import/import_levels.h"
#include "ui/data/import/import_notice.h"
#include "ui/data/import/import_proposal.h"
#include "ui/data/import/import_split.h"
#include "ui/data/import/import_warnings.h"

#include <gossip/scenario/parser.h>

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QMenu>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QShortcut>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace gossip::ui {

namespace {

using gossip::datasets::DataWarning;
using gossip::datasets::SourceKind;
using gossip::datasets::Split;

constexpr Px kRescanProgressWidth(120);
constexpr int kProgressSteps = 1000;
constexpr int kMaxListedSizes = 2;

QProgressBar* progressBar(QWidget* parent)
{
    auto* made = new QProgressBar(parent);
    made->setTextVisible(false);
    made->setRange(0, kProgressSteps);
    return made;
}

}  // namespace

ImportPage::ImportPage(ImportSession* session, QWidget* parent) : QWidget(parent), m_session(session)
{
    setObjectName(QStringLiteral("page"));
    m_stack = new QStackedWidget(this);
    m_stack->addWidget(makeNotice());
    m_stack->addWidget(makeContent());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 8, 8, 8);
    column->addWidget(m_stack);
    connectSignals();
    applyTheme();
}

QWidget* ImportPage::makeNotice()
{
    auto* page = new QWidget(this);
    auto* notice = new ImportNotice(m_session, page);
    connect(notice, &ImportNotice::folderRequested, this, &ImportPage::chooseFolder);
    connect(notice, &ImportNotice::fileRequested, this, &ImportPage::chooseFile);
    connect(notice, &ImportNotice::relocateRequested, this, &ImportPage::relocateSource);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    auto* content = new QWidget(page);
    auto* both = new QVBoxLayout(content);
    both->setContentsMargins(0, 0, 0, 0);
    both->addWidget(notice, 1);
    both->addWidget(new ImportLevels(m_session, content));  // Other roles may make the data usable.
    column->addWidget(scrollable(content, page), 1);
    return page;
}

QWidget* ImportPage::makeHeader()
{
    auto* head = new QWidget(this);
    m_title = makeRoleLabel(QStringLiteral("title"), head);
    m_pathLabel = makeRoleLabel(QStringLiteral("muted"), head);
    for (QLabel* text : {m_title, m_pathLabel}) {
        text->setTextFormat(Qt::PlainText);
    }
    m_otherDataButton = namedButton("importOther", head);
    m_otherDataButton->setProperty("role", QStringLiteral("menu"));
    m_otherMenu = new QMenu(m_otherDataButton);
    m_otherDataButton->setMenu(m_otherMenu);
    m_assignmentsButton = namedButton("importWhere", head);
    m_rescanBar = new QWidget(head);
    m_rescanText = makeRoleLabel(QStringLiteral("muted"), m_rescanBar);
    m_rescanProgress = progressBar(m_rescanBar);
    m_rescanCancel = namedButton("importCancel", m_rescanBar);
    m_rescanProgress->setAccessibleName(tr("Scan progress"));
    m_rescanCancel->setText(tr("Cancel"));
    m_assignmentsButton->setText(tr("Sample assignment"));
    m_otherDataButton->setText(tr("Other data"));
    m_otherMenu->addAction(tr("Choose a folder…"), this, &ImportPage::chooseFolder);
    m_otherMenu->addAction(tr("Choose a file…"), this, &ImportPage::chooseFile);
    m_otherMenu->addAction(tr("Rescan"), m_session, &ImportSession::reinspect);
    auto* again = new QHBoxLayout(m_rescanBar);
    again->setContentsMargins(0, 0, 0, 0);
    again->addWidget(m_rescanText, 1);
    again->addWidget(m_rescanProgress);
    again->addWidget(m_rescanCancel);

    auto* labels = new QVBoxLayout;
    labels->setSpacing(1);
    labels->addWidget(m_title);
    labels->addWidget(m_pathLabel);
    auto* row = new QHBoxLayout;
    row->addLayout(labels, 1);
    row->addWidget(m_assignmentsButton, 0, Qt::AlignTop);
    row->addWidget(m_otherDataButton, 0, Qt::AlignTop);
    auto* column = new QVBoxLayout(head);
    column->setContentsMargins(4, 2, 0, 0);
    column->addLayout(row);
    column->addWidget(m_rescanBar);
    return head;
}

QWidget* ImportPage::makeOverview()
{
    auto* overview = new QWidget(this);
    m_warnings = new ImportWarnings(overview);
    m_levels = new ImportLevels(m_session, overview);
    m_columns = new ImportColumns(m_session, overview);
    m_classes = new ImportClasses(overview);
    m_split = new ImportSplit(m_session, overview);
    auto* column = new QVBoxLayout(overview);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addWidget(m_warnings);
    column->addWidget(m_levels);
    column->addWidget(m_columns, 3);
    column->addWidget(m_classes, 2);
    column->addWidget(m_split);
    return overview;
}

QWidget* ImportPage::makeContent()
{
    auto* page = new QWidget(this);
    m_views = new QStackedWidget(page);
    m_views->addWidget(makeOverview());
    m_images = new ImportImages(m_views);
    m_views->addWidget(m_images);
    m_assignments = new ImportAssignments(m_views);
    m_views->addWidget(m_assignments);
    // Only the views scroll, so that the proposal's buttons are always in sight.
    QScrollArea* views = scrollable(m_views, page);
    m_proposal = new ImportProposal(m_session, page);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(views, 1);
    row->addWidget(m_proposal);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addWidget(makeHeader());
    column->addLayout(row, 1);
    return page;
}

void ImportPage::connectSignals()
{
    connect(m_session, &ImportSession::changed, this, &ImportPage::refresh);
    connect(m_session, &ImportSession::progressed, this, &ImportPage::showProgress);
    connect(m_session, &ImportSession::opened, this, &ImportPage::showOverview);
    connect(m_proposal, &ImportProposal::studyRequested, this, [this] { emitIfReady(&ImportPage::studyRequested); });
    connect(m_proposal, &ImportProposal::trainingRequested, this,
            [this] { emitIfReady(&ImportPage::trainingRequested); });
    connect(m_proposal, &ImportProposal::labRequested, this, [this] { emitIfReady(&ImportPage::labRequested); });
    connect(new QShortcut(QKeySequence::Undo, this), &QShortcut::activated, m_session->history(), &QUndoStack::undo);
    connect(new QShortcut(QKeySequence::Redo, this), &QShortcut::activated, m_session->history(), &QUndoStack::redo);
    connect(m_classes, &ImportClasses::importChangeRequested, this,
            [this](const gossip::ImportSpec& import, const QString& what) {
                gossip::DatasetSpec dataset = m_session->requested().dataset;
                dataset.import = import;
                m_session->setDatasetSpec(dataset, what);
            });
    connect(m_classes, &ImportClasses::imagesRequested, this, [this](const QString& title, const auto& classes) {
        m_images->showClasses(m_session->found(), title, classes);
        m_views->setCurrentWidget(m_images);
        m_images->gallery().setFocus();
    });
    connect(m_split, &ImportSplit::expandedChanged, m_classes, &QWidget::setHidden);
    connect(m_warnings, &ImportWarnings::showRequested, this, &ImportPage::showWarning);
    connect(m_warnings, &ImportWarnings::nearDuplicatesRequested, this, [this] {
        m_images->showNearDuplicates(m_session->found());
        m_views->setCurrentWidget(m_images);
        m_images->gallery().setFocus();
    });
    connect(m_warnings, &ImportWarnings::excludeRequested, this,
            [this](const auto& samples) { setExcluded(samples, true); });
    connect(m_warnings, &ImportWarnings::answered, this, [this](const gossip::datasets::WarningAnswer& answer) {
        if (const auto changed = gossip::parseScenario(gossip::toJson(m_session->requested()), answer.settings)) {
            m_session->setDatasetSpec(changed->dataset, engineText(answer.label));
        } else {
            QMessageBox::warning(this, engineText(answer.label), engineText(changed.error()));
        }
    });
    connect(m_warnings, &ImportWarnings::imageSizeRequested, this, [this](const QSize& size) {
        gossip::DatasetSpec dataset = m_session->requested().dataset;
        if (size != QSize(dataset.import.width, dataset.import.height)) {
            dataset.import.width = size.width();
            dataset.import.height = size.height();
            m_session->setDatasetSpec(dataset, tr("Larger image size"));
        }
    });
    connect(m_images, &ImportImages::excludeRequested, this,
            [this](const auto& samples) { setExcluded(samples, true); });
    connect(m_images, &ImportImages::closeRequested, this, &ImportPage::showOverview);
    connect(m_assignments, &ImportAssignments::excludeRequested, this,
            [this](const auto& samples) { setExcluded(samples, true); });
    connect(m_assignments, &ImportAssignments::restoreRequested, this,
            [this](const auto& samples) { setExcluded(samples, false); });
    connect(m_assignments, &ImportAssignments::closeRequested, this, &ImportPage::showOverview);
    connect(m_assignmentsButton, &QPushButton::clicked, this, [this] {
        m_assignments->setSamples(m_session->found());
        m_views->setCurrentWidget(m_assignments);
        m_assignments->setFocus();
    });
    connect(m_rescanCancel, &QPushButton::clicked, m_session, &ImportSession::cancel);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportPage::applyTheme);
}

QString ImportPage::blockingReason() const
{
    for (const QString& refusal :
         {m_proposal->validationError(), m_split->validationError(), m_columns->validationError()}) {
        if (!refusal.isEmpty()) {
            return refusal;
        }
    }
    if (m_session->isComparing()) {
        return tr("The models are still being compared. Wait for the result or click Skip.");
    }
    return m_session->isReady() ? QString()
           : m_session->isInspecting()
               ? tr("Your data is still being scanned. Training can start when the scan is complete.")
               : m_session->failure();
}

void ImportPage::emitIfReady(void (ImportPage::*request)())
{
    m_proposal->commit();
    m_split->commit();
    m_columns->commit();
    m_levels->commit();
    if (const QString reason = blockingReason(); !reason.isEmpty()) {
        return Q_EMIT failed(reason);
    }
    Q_EMIT(this->*request)();
}

void ImportPage::setExcluded(const std::vector<std::size_t>& samples, bool out)
{
    gossip::DatasetSpec dataset = m_session->requested().dataset;
    std::vector<std::string>& exclude = dataset.import.exclude;
    for (const std::size_t sample : samples) {
        const std::string& name = m_session->found()->report.samples[sample].name;
        if (!out) {
            std::erase(exclude, name);
        } else if (std::find(exclude.begin(), exclude.end(), name) == exclude.end()) {
            exclude.push_back(name);
        }
    }
    m_session->setDatasetSpec(dataset, out ? tr("Exclude") : tr("Include again"));
}

/// Shows a warning's samples as images or, if it has no images to show, in the table with their reasons.
void ImportPage::showWarning(std::size_t warningIndex)
{
    const gossip::datasets::ImportReport& report = m_session->found()->report;
    const DataWarning& details = report.warnings[warningIndex];
    const bool hasImages = m_classes->model().hasImages() &&
                           std::any_of(details.samples.begin(), details.samples.end(), [&report](std::size_t sample) {
                               return report.samples[sample].part != Split::excluded;
                           });
    if (hasImages) {
        m_images->showWarning(m_session->found(), warningIndex);
        m_views->setCurrentWidget(m_images);
        m_images->gallery().setFocus();
    } else {
        m_assignments->setSamples(m_session->found(), engineText(details.text), details.samples);
        m_views->setCurrentWidget(m_assignments);
        m_assignments->setFocus();
    }
}

void ImportPage::showOverview()
{
    m_views->setCurrentIndex(0);
    m_images->clear();
    m_assignments->clear();
}

void ImportPage::chooseFolder()
{
    const QString path = QFileDialog::getExistingDirectory(this, tr("Choose a folder of images"));
    if (!path.isEmpty()) {
        m_session->openPath(path);
    }
}

void ImportPage::chooseFile()
{
    const QString path = QFileDialog::getOpenFileName(this, tr("Choose an archive, list or table"), QString(),
                                                      tr("Archives, lists and tables (*.zip *.tar *.tar.gz *.tgz *.csv "
                                                         "*.tsv *.txt *.dat *.log *.xlsx *.xlsm);;All files (*)"));
    if (!path.isEmpty()) {
        m_session->openPath(path);
    }
}

/// Changes only the path and keeps all import settings.
void ImportPage::relocateSource()
{
    gossip::Scenario asked = m_session->requested();
    const bool wasFile = QFileInfo(QString::fromStdString(asked.dataset.path)).completeSuffix().size() > 0;
    const QString path = wasFile ? QFileDialog::getOpenFileName(this, tr("Locate the data"))
                                 : QFileDialog::getExistingDirectory(this, tr("Locate the data"));
    if (!path.isEmpty()) {
        asked.dataset.path = path.toStdString();
        m_session->open(asked);
    }
}

void ImportPage::refresh()
{
    const bool found = m_session->found() != nullptr;
    m_stack->setCurrentIndex(found ? 1 : 0);
    if (found) {
        const gossip::datasets::ImportReport& report = m_session->found()->report;
        m_warnings->setImport(m_session->found());
        m_columns->setVisible(!report.columns.empty());
        m_classes->setImport(m_session->found(), m_session->requested().dataset.import);
        m_split->setVisible(report.kind != SourceKind::known);
        m_images->updateImport(m_session->found());
        m_assignments->updateImport(m_session->found());
        refreshHeader();
    }
}

QString ImportPage::countsText() const
{
    const gossip::datasets::ImportReport& report = m_session->found()->report;
    std::size_t used = 0;
    for (const gossip::datasets::ClassReport& each : report.classes) {
        used += each.training + each.validation + each.test;
    }
    const QLocale locale;
    QStringList parts;
    parts
        << (report.kind == SourceKind::table ? tr("%1 rows") : tr("%1 images")).arg(locale.toString(qulonglong(used)));
    parts << tr("%n class(es)", nullptr, int(report.classNames.size()));
    if (!report.groupNames.empty()) {
        parts << tr("%n site(s)", nullptr, int(report.groupNames.size()));
    }
    QStringList sizes;
    for (const gossip::datasets::SizeReport& size : report.sizes) {
        if (sizes.size() < kMaxListedSizes) {
            sizes << tr("%1 × %2 pixels").arg(size.width).arg(size.height);
        }
    }
    if (int(report.sizes.size()) > kMaxListedSizes) {
        sizes << tr("%n other size(s)", nullptr, int(report.sizes.size()) - kMaxListedSizes);
    }
    parts << sizes;
    return parts.join(tr(" · "));
}

void ImportPage::refreshHeader()
{
    const QString place = QString::fromStdString(m_session->requested().dataset.path);
    m_title->setText(tr("%1: %2").arg(QFileInfo(place).fileName(), countsText()));
    const std::size_t passedOver = m_session->found()->report.passedOver;
    QStringList details = {QDir::toNativeSeparators(place), tr("Your files are never changed and stay on this PC.")};
    if (passedOver > 0) {
        details << tr("%n other file(s) skipped", nullptr, int(passedOver));
    }
    m_pathLabel->setText(details.join(tr(" · ")));
    m_rescanBar->setVisible(!m_session->isReady());
    m_rescanProgress->setVisible(m_session->isInspecting());
    m_rescanProgress->setValue(0);
    setRole(m_rescanText, m_session->isInspecting() ? "muted" : "error");
    m_rescanText->setText(m_session->isInspecting() ? tr("Applying the new settings") : m_session->failure());
    m_rescanCancel->setText(m_session->isInspecting() ? tr("Cancel") : tr("Undo"));
}

void ImportPage::showProgress(double share)
{
    m_rescanProgress->setValue(int(share * kProgressSteps));
    if (const QString left = ImportNotice::remainingTimeText(*m_session, share); !left.isEmpty()) {
        m_rescanText->setText(left);
    }
}

void ImportPage::applyTheme()
{
    m_rescanProgress->setFixedWidth(kRescanProgressWidth.rounded());
    m_title->setFont(uiFont(15, true));
    refresh();
}

}  // namespace gossip::ui
