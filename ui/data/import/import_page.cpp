// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_page.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/session/dataset_loader.h"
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
#include <QScopedValueRollback>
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

ImportPage::ImportPage(Workspace* workspace, ImportSession* session, QWidget* parent)
    : QWidget(parent),
      m_workspace(workspace),
      m_session(session)
{
    setObjectName(QStringLiteral("page"));
    m_stack = new QStackedWidget(this);
    m_stack->addWidget(makeNotice());
    m_stack->addWidget(makeContent());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 8, 8, 8);
    column->addWidget(m_stack);
    connectSignals();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

QPushButton* ImportPage::makeBackButton(QWidget* parent)
{
    QPushButton* back = namedButton("importToForm", parent);
    connect(back, &QPushButton::clicked, this, [this] {
        // Leaving before the scan has a result abandons the import.
        m_ownsScenario = m_ownsScenario && m_session->found() != nullptr;
        Q_EMIT scenarioFormRequested();
    });
    m_backButtons.push_back(back);
    return back;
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
    column->addWidget(makeBackButton(page), 0, Qt::AlignLeft);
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
    row->addWidget(makeBackButton(head), 0, Qt::AlignTop);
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
    connect(m_workspace, &Workspace::commitRequested, this, &ImportPage::commitEditors);
    connect(m_workspace->document(), &ScenarioDocument::changed, this, [this] {
        if (m_isWritingToDocument) {
            return;
        }
        if (m_workspace->document()->lastChange() == ScenarioChange::replaced) {
            deactivate();
        }
        m_session->skipComparison();  // Its result would overwrite what the user is doing on another page.
    });
    connect(m_proposal, &ImportProposal::studyRequested, this, &ImportPage::studyRequested);
    connect(m_proposal, &ImportProposal::trainingRequested, this, &ImportPage::trainingRequested);
    connect(m_proposal, &ImportProposal::settingsRequested, this, [this] {
        commitEditors();
        Q_EMIT scenarioFormRequested();
    });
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
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportPage::retranslate);
}

void ImportPage::open(const QString& path, const QStringList& folders)
{
    gossip::Scenario asked;
    for (const QString& folder : folders) {
        asked.dataset.import.classes.push_back({folder.toStdString(), {folder.toStdString()}});
    }
    asked.dataset.path = m_documentDatasetPath = QFileInfo(path).absoluteFilePath().toStdString();
    const auto checked = gossip::checkScenario(asked);
    m_lastSynced.reset();
    m_isOpenedFromDocument = false;
    m_ownsScenario = true;
    m_session->open(checked ? *checked : asked, gossip::datasets::ValidationPolicy::proposed);
    showOverview();
}

void ImportPage::open(const gossip::Scenario& scenario)
{
    m_ownsScenario = true;
    m_documentDatasetPath = scenario.dataset.path;
    if (m_session->isEmpty() || m_session->requested().dataset.path != scenario.dataset.path) {
        m_isOpenedFromDocument = true;
        m_session->open(scenario);
        showOverview();
    } else {
        applyExternalEdits();
    }
}

QString ImportPage::blockingReason() const
{
    const bool holdsData = m_session->found() != nullptr || m_session->isInspecting();
    if (m_session->isEmpty() || !(isVisible() || (m_ownsScenario && holdsData))) {
        return {};
    }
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

void ImportPage::updateStartBlocker()
{
    m_workspace->setBlocker(Workspace::Blocker::data, !blockingReason().isEmpty());
}

void ImportPage::commitEditors()
{
    if (isVisible() && !m_session->isEmpty()) {
        m_proposal->commit();
        m_split->commit();
        m_columns->commit();
        m_levels->commit();
    }
    updateStartBlocker();
}

void ImportPage::writeToDocument()
{
    const gossip::Scenario shown = m_proposal->scenario();
    if (m_lastSynced && gossip::toJson(*m_lastSynced) == gossip::toJson(shown)) {
        return;
    }
    const QScopedValueRollback<bool> handingOver(m_isWritingToDocument, true);
    ScenarioDocument* document = m_workspace->document();
    // One untouched proposal replaces another, so that the decision on the model does not count as an unsaved change.
    const bool isOtherProposal = m_lastSynced && m_lastSynced->model.backbone != shown.model.backbone &&
                                 document->path().isEmpty() && !document->isModified() &&
                                 gossip::toJson(*m_lastSynced) == gossip::toJson(document->scenario());
    if (document->scenario().dataset.path != m_documentDatasetPath || isOtherProposal) {
        document->replaceWith(shown, tr("Your data"));
    } else {
        document->edit(m_proposal->appliedTo(document->scenario()), {tr("Your data"), {}, ScenarioChange::edited});
    }
    m_lastSynced = shown;
    m_documentDatasetPath = shown.dataset.path;
}

void ImportPage::deactivate()
{
    m_ownsScenario = false;
    updateStartBlocker();
    Q_EMIT scenarioFormRequested();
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
        open(path);
    }
}

void ImportPage::chooseFile()
{
    const QString path = QFileDialog::getOpenFileName(this, tr("Choose an archive, list or table"), QString(),
                                                      tr("Archives, lists and tables (*.zip *.tar *.tar.gz *.tgz *.csv "
                                                         "*.tsv *.txt *.dat *.log *.xlsx *.xlsm);;All files (*)"));
    if (!path.isEmpty()) {
        open(path);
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
    updateStartBlocker();
    if (!m_ownsScenario || !m_session->isReady() || m_isLoadingFromDocument) {
        return;
    }
    m_workspace->datasetLoader().store(m_session->found()->report.proposal.dataset, m_session->found()->data);
    if (std::exchange(m_isOpenedFromDocument, false)) {
        const bool isNew = m_session->history()->count() == 0;
        loadFromDocument();
        if (isNew) {
            m_session->history()->clear();  // The initial state cannot be undone.
        }
        if (!m_session->isImporting(m_workspace->document()->scenario())) {
            m_lastSynced.reset();  // The user changed the settings on this page in the meantime.
        }
    }
    writeToDocument();
}

/// A change to the data, such as an image excluded on the Results page, triggers a rescan and can be undone here too.
void ImportPage::applyExternalEdits()
{
    const gossip::Scenario& wanted = m_workspace->document()->scenario();
    if (!m_session->isImporting(wanted)) {
        m_isOpenedFromDocument = true;
        m_session->setDataAndBackbone(wanted, m_workspace->document()->history()->undoText(), documentUndoKey());
    } else if (m_session->isReady()) {
        loadFromDocument();
    }
}

void ImportPage::loadFromDocument()
{
    const QScopedValueRollback<bool> following(m_isLoadingFromDocument, true);
    m_proposal->loadFromDocument(m_workspace->document()->scenario(), m_workspace->document()->history()->undoText(),
                                 documentUndoKey());
    m_lastSynced = m_proposal->scenario();
}

/// Returns a key that merges all changes taken from one document state into a single undo step.
std::string ImportPage::documentUndoKey() const
{
    return "document " + std::to_string(m_workspace->document()->history()->index());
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

void ImportPage::retranslate()
{
    m_rescanProgress->setFixedWidth(kRescanProgressWidth.rounded());
    m_title->setFont(uiFont(15, true));
    for (QPushButton* back : m_backButtons) {
        back->setText(tr("Back"));
        back->setToolTip(tr("Returns to the scenario settings without changing them"));
    }
    m_rescanProgress->setAccessibleName(tr("Scan progress"));
    m_rescanCancel->setText(tr("Cancel"));
    m_assignmentsButton->setText(tr("Sample assignment"));
    m_otherDataButton->setText(tr("Other data"));
    m_otherMenu->clear();
    m_otherMenu->addAction(tr("Choose a folder…"), this, &ImportPage::chooseFolder);
    m_otherMenu->addAction(tr("Choose a file…"), this, &ImportPage::chooseFile);
    m_otherMenu->addAction(tr("Rescan"), m_session, &ImportSession::reinspect);
    refresh();
}

void ImportPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    if (m_lastSynced && m_workspace->document()->scenario().dataset.path == m_documentDatasetPath) {
        m_ownsScenario = true;
        applyExternalEdits();
        // Returning here after choosing another scenario reselects this data.
    } else if (!m_ownsScenario && !m_session->isEmpty()) {
        m_ownsScenario = true;
        m_lastSynced.reset();
        refresh();
    }
    updateStartBlocker();
}

void ImportPage::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    updateStartBlocker();
}

}  // namespace gossip::ui
