// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/review/review_screen.h"

#include "engine/core/platform/files.h"
#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/model/prediction_panel.h"
#include "ui/common/model/site_question.h"
#include "ui/common/save_dialog.h"
#include "ui/common/step_layout.h"
#include "ui/common/stored_settings.h"
#include "ui/common/theme/theme.h"
#include "ui/data/data_session.h"
#include "ui/data/review/review_list.h"
#include "ui/data/review/sample_panel.h"

#include <QButtonGroup>
#include <QComboBox>
#include <QDropEvent>
#include <QFileDialog>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>
#include <QSettings>
#include <QTimer>

namespace gossip::ui {

namespace {

using ReviewListKind = ReviewFilter::List;

constexpr QLatin1String kWatchedFolderKey("watch/folder");
constexpr QLatin1String kWatchLogKey("watch/log");

/// The samples of other PCs cannot be reviewed here, so their misses are left out.
std::vector<KindResult> missesOnThisNode(Study study)
{
    // This copy of the study is cut down to the own site, in the two lists that missesByKind() goes through.
    const StudyArm arm = study.mainArm();
    if (const std::optional<int> own = study.data.ownSite) {
        std::vector<SiteCurve>& curves = study.arms[std::size_t(arm)]->bySite;
        curves = {curves[*own]};
        study.data.sites = {study.data.sites[*own]};
    }
    return study.missesByKind(arm);
}

QString reviewHeadline(const Study& study)
{
    const std::vector<KindResult> kinds = missesOnThisNode(study);
    if (kinds.empty()) {
        return ReviewScreen::tr("Are there defects among the most unusual samples?");
    }
    // The first kind has the largest share of misses. It stands out if it also has more misses than any other.
    const KindResult& first = kinds.front();
    const auto hasFewerMisses = [&first](const KindResult& other) { return other.missed < first.missed; };
    const bool standsOut = kinds.size() > 1 && std::all_of(kinds.begin() + 1, kinds.end(), hasFewerMisses);
    if (standsOut) {
        return ReviewScreen::tr("“%1” is missed most often.").arg(QString::fromStdString(first.name));
    }
    return ReviewScreen::tr("Is the model wrong, or the label?");
}

QString trialHeadline(const Review& review, const StudyData& data)
{
    const RepeatComparison::Counts trial = review.trial();
    QStringList counts;
    const Review::Verdicts verdicts = data.goodClass ? review.newVerdicts() : Review::Verdicts();
    if (verdicts.judged > 0) {
        counts << ReviewScreen::tr("The model rejects %L1 of %L2").arg(verdicts.rejected).arg(verdicts.judged);
    }
    if (trial.defects > 0) {
        const QString mistakes =
            data.goodClass ? ReviewScreen::tr("%L1 of %L2 defects missed") : ReviewScreen::tr("%L1 of %L2 wrong");
        counts << mistakes.arg(trial.missed).arg(trial.defects);
    }
    if (trial.good > 0) {
        counts << ReviewScreen::tr("%L1 of %L2 good ones rejected").arg(trial.falseAlarms).arg(trial.good);
    }
    if (counts.isEmpty()) {
        return ReviewScreen::tr("Try the model on new samples.");
    }
    return counts.join(QStringLiteral(" · "));
}

/// Returns a table cell that draws one piece of a horizontal bar.
QString barSegmentHtml(int widthPercent, const QColor& color)
{
    if (widthPercent == 0) {
        return {};
    }
    return QStringLiteral("<td width='%1%' bgcolor='%2'></td>").arg(QString::number(widthPercent), color.name());
}

QString missesByKindHtml(const Study& study, const Review& review)
{
    constexpr std::size_t kMaxKinds = 6;
    std::vector<KindResult> kinds = missesOnThisNode(study);
    kinds.resize(std::min(kinds.size(), kMaxKinds));
    if (kinds.empty()) {
        return {};
    }
    QString html = QStringLiteral("<b>%1</b>").arg(ReviewScreen::tr("Missed, by kind"));
    for (const KindResult& kind : kinds) {
        const int percent = int(std::ceil(100.0 * kind.missed / kind.tested));
        html += QStringLiteral("<table width='100%' cellspacing='0' style='margin-top:6px'><tr><td>%1</td><td "
                               "align='right'>%2</td></tr></table>"
                               "<table width='100%' cellspacing='0' style='font-size:3px'><tr>%3</tr></table>")
                    .arg(QString::fromStdString(review.titleOf(kind.name)).toHtmlEscaped(),
                         ReviewScreen::tr("%L1 of %L2").arg(qulonglong(kind.missed)).arg(qulonglong(kind.tested)),
                         barSegmentHtml(percent, theme().failed) + barSegmentHtml(100 - percent, theme().grid));
    }
    return html;
}

/// Fills a filter, whose first entry stands for all, and keeps its choice.
void offerInFilter(QComboBox* box, const QString& all, const std::vector<std::string>& names)
{
    const QVariant chosen = box->currentData();
    box->clear();
    box->addItem(all);
    for (const std::string& name : names) {
        box->addItem(QString::fromStdString(name), QString::fromStdString(name));
    }
    box->setCurrentIndex(std::max(0, box->findData(chosen)));
    box->setVisible(names.size() > 1);
}

/// Returns an empty text if a study of these data has no such list.
QString reviewListTitle(ReviewListKind list, const StudyData& studied)
{
    const bool hasDefects = studied.scoredDefects() > 0.0;
    switch (list) {
    case ReviewListKind::missed:
        if (!hasDefects) {
            return {};
        }
        return studied.goodClass ? ReviewScreen::tr("Missed") : ReviewScreen::tr("Wrong");
    case ReviewListKind::falseAlarms:
        if (!studied.goodClass) {
            return {};
        }
        return hasDefects ? ReviewScreen::tr("False alarms") : ReviewScreen::tr("Rejected");
    case ReviewListKind::found:
        if (!hasDefects) {
            return {};
        }
        return studied.goodClass ? ReviewScreen::tr("Found") : ReviewScreen::tr("Right");
    case ReviewListKind::all:
        return studied.isTable ? ReviewScreen::tr("All rows") : ReviewScreen::tr("All images");
    case ReviewListKind::newSamples:
        return studied.isTable ? ReviewScreen::tr("New rows") : ReviewScreen::tr("New images");
    case ReviewListKind::changed:
        return ReviewScreen::tr("Changed by you");
    }
    return {};
}

ReviewListKind initialListOf(const Review& review)
{
    // The study of a built-in dataset keeps no samples, so there are only new ones to review.
    if (!review.canRepeat()) {
        return ReviewListKind::newSamples;
    }
    const bool hasMisses = review.count({ReviewListKind::missed}) > 0;
    return hasMisses ? ReviewListKind::missed : ReviewListKind::all;
}

/// Asks for the log of a watched folder. It proposes the last one if the folder is the same, so that a restart goes on
/// where the watch ended. Returns an empty string if the user cancels.
QString askForWatchLog(QWidget* parent, const QString& folder)
{
    StoredSettings settings;
    QString proposal = QDir::home().filePath(QDir(folder).dirName() + QLatin1String("-log.csv"));
    if (settings.value(kWatchedFolderKey).toString() == folder) {
        proposal = settings.value(kWatchLogKey).toString();
    }
    QFileDialog dialog(parent, ReviewScreen::tr("Start a log, or choose one to continue"), proposal,
                       ReviewScreen::tr("CSV (*.csv)"));
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    dialog.setOption(QFileDialog::DontConfirmOverwrite);  // Unlike with askWhereToSave(), no file is replaced.
    dialog.setDefaultSuffix(QStringLiteral("csv"));
    if (dialog.exec() != QDialog::Accepted) {
        return {};
    }
    const QString log = dialog.selectedFiles().value(0);
    settings.setValue(kWatchedFolderKey, folder);
    settings.setValue(kWatchLogKey, log);
    return log;
}

/// Writes a file, but refuses to replace one of the study's \p inputs.
Result<void> writeUnlessInput(const std::string& path, const std::string& text, const std::vector<std::string>& inputs)
{
    for (const std::string& input : inputs) {
        GOSSIP_TRY(platform::checkKeepsInput(path, input));
    }
    return platform::writeFileAtomically(path, text);
}

}  // namespace

ReviewScreen::ReviewScreen(DataSession& session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_headline(makePlainLabel({})),
      m_problem(makePlainLabel({}, "warning")),
      m_site(new QComboBox),
      m_kind(new QComboBox),
      m_folder(new QComboBox),
      m_lists(new QButtonGroup(this)),
      m_missesByKind(new QLabel),
      m_caption(makePlainLabel({}, "muted")),
      m_confirm(new QPushButton(tr("Confirm (C)"))),
      m_samples(new ReviewListModel(this)),
      m_list(new ReviewList(m_samples)),
      m_panel(new SamplePanel),
      m_add(new QPushButton),
      m_watch(new QPushButton(tr("Watch a folder…"))),
      m_progress(new QProgressBar),
      m_cancel(new QPushButton(tr("Cancel"))),
      m_changes(makePlainLabel({}, "muted")),
      m_undo(new QPushButton(tr("Undo"))),
      m_repeat(new QPushButton(tr("Repeat the study")))
{
    setAcceptDrops(true);
    m_confirm->setFocusPolicy(Qt::TabFocus);
    m_confirm->setToolTip(tr("Adds the selected images to the next study, with the label of their folder or else the "
                             "model’s answer. Ctrl+A selects all."));
    connect(m_confirm->addAction({}, Qt::Key_C), &QAction::triggered, m_confirm, &QPushButton::click);
    QSizePolicy keepsItsPlace = m_panel->sizePolicy();
    keepsItsPlace.setRetainSizeWhenHidden(true);
    m_panel->setSizePolicy(keepsItsPlace);
    auto* columns = new QGridLayout;
    columns->setHorizontalSpacing(20);
    columns->addWidget(makeFilters(), 0, 0, 2, 1);
    auto* above = new QHBoxLayout;
    above->addWidget(m_caption, 1);
    above->addWidget(m_folder);
    above->addWidget(m_confirm);
    m_folder->setAccessibleName(tr("Folder"));
    m_folder->setToolTip(tr("To label a whole folder, choose it, press Ctrl+A, and then the key of its kind."));
    connect(m_folder, &QComboBox::activated, this, &ReviewScreen::showList);
    columns->addLayout(above, 0, 1);
    columns->addWidget(m_list, 1, 1);
    columns->addWidget(m_panel, 0, 2, 2, 1);
    columns->setRowStretch(1, 1);
    columns->setColumnStretch(1, 1);
    columns->setColumnStretch(2, 1);
    const StepLayout parts = layOutStep(this);
    parts.body->addWidget(m_headline);
    parts.body->addWidget(m_problem);
    parts.body->addLayout(columns, 1);
    makeFooter(parts.footer);

    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, &ReviewScreen::showCurrent);
    connect(m_panel, &SamplePanel::labelChosen, this, &ReviewScreen::correct);
    connect(m_confirm, &QPushButton::clicked, this, [this] { correct({}); });
    connect(&session.study(), &StudySession::changed, this, &ReviewScreen::onStudyChanged);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ReviewScreen::rereadFiles);
    onStudyChanged();
}

QWidget* ReviewScreen::makeFilters()
{
    auto* filters = new QWidget;
    filters->setFixedWidth(Px(200).rounded());
    auto* column = new QVBoxLayout(filters);
    column->setContentsMargins({});
    column->setSpacing(2);
    m_site->setAccessibleName(tr("Site"));
    m_kind->setAccessibleName(tr("Kind"));
    for (QComboBox* box : {m_site, m_kind}) {
        column->addWidget(box);
        column->addSpacing(4);
        connect(box, &QComboBox::activated, this, &ReviewScreen::showList);
    }
    for (int list = 0; list <= int(ReviewListKind::changed); ++list) {
        auto* button = new QPushButton;
        setRole(button, "filter");
        button->setCheckable(true);
        auto* row = new QHBoxLayout(button);
        row->setContentsMargins(0, 0, 8, 0);
        row->addWidget(new QLabel, 0, Qt::AlignRight);
        m_lists->addButton(button, list);
        column->addWidget(button);
    }
    m_missesByKind->setTextFormat(Qt::RichText);
    m_missesByKind->setWordWrap(true);
    column->addSpacing(14);
    column->addWidget(m_missesByKind);
    column->addStretch();
    connect(m_lists, &QButtonGroup::idClicked, this, &ReviewScreen::showList);
    return filters;
}

void ReviewScreen::makeFooter(QBoxLayout* footer)
{
    auto* save = new QPushButton(tr("Save as CSV"));
    auto* menu = new QMenu(m_add);
    menu->addAction(tr("Choose a folder…"), this,
                    [this] { predict({QFileDialog::getExistingDirectory(this, m_add->text())}); });
    menu->addAction(tr("Choose files…"), this, [this] { predict(QFileDialog::getOpenFileNames(this, m_add->text())); });
    m_add->setMenu(menu);
    m_add->setToolTip(tr("Lets the exported model judge them. You can also drop them on this page."));
    m_watch->setToolTip(tr("Judges each image as a camera’s software saves it, and adds a row to a CSV file."));
    save->setToolTip(tr("Saves the list that is shown, with the model’s answers and your labels."));
    setRole(m_add, "menu");
    setRole(m_undo, "link");
    setRole(m_repeat, "primary");
    m_undo->setShortcut(QKeySequence::Undo);
    m_undo->setFocusPolicy(Qt::TabFocus);
    m_changes->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setTextVisible(false);
    footer->addWidget(m_add);
    footer->addWidget(m_watch);
    footer->addWidget(save);
    footer->addWidget(m_progress);
    footer->addWidget(m_cancel);
    footer->addWidget(m_changes, 1);
    footer->addWidget(m_undo);
    footer->addWidget(m_repeat);
    connect(m_watch, &QPushButton::clicked, this, &ReviewScreen::watchFolder);
    connect(save, &QPushButton::clicked, this, &ReviewScreen::saveCsv);
    connect(m_cancel, &QPushButton::clicked, &m_predicting, &BackgroundJob::requestStop);
    connect(m_undo, &QPushButton::clicked, this, [this] { finishChange(m_review->undo()); });
    connect(m_repeat, &QPushButton::clicked, &m_session, &DataSession::repeatWithCorrections);
    connect(&m_predicting, &BackgroundJob::busyChanged, this, &ReviewScreen::refresh);
}

const Study& ReviewScreen::study() const
{
    return *m_session.study().study();
}

ReviewFilter ReviewScreen::filter() const
{
    const auto choiceOf = [](const QComboBox* box) { return box->currentData().toString().toStdString(); };
    return {.list = ReviewListKind(m_lists->checkedId()),
            .kind = choiceOf(m_kind),
            .site = choiceOf(m_site),
            .folder = choiceOf(m_folder)};
}

std::optional<std::size_t> ReviewScreen::currentSample() const
{
    const int row = m_list->currentIndex().row();
    if (row < 0) {
        return std::nullopt;
    }
    return m_samples->samples()[std::size_t(row)];
}

void ReviewScreen::onStudyChanged()
{
    if (m_review == m_session.study().review()) {
        refresh();
        return;
    }
    m_predicting.requestStop();
    m_review = m_session.study().review();
    m_samples->setReview({}, {});
    m_site->clear();
    m_kind->clear();
    m_folder->clear();
    if (m_review) {
        m_lists->button(int(initialListOf(*m_review)))->setChecked(true);
        m_problem->setText(m_review->problem() ? engineText(*m_review->problem()) : QString());
        rereadFiles();
    }
}

void ReviewScreen::showEvent(QShowEvent*)
{
    rereadFiles();
}

/// The files may have changed while another step was shown.
void ReviewScreen::rereadFiles()
{
    if (!m_review || !isVisible()) {
        return;
    }
    m_images.reset();
    if (!study().data.isTable) {
        m_images = std::make_shared<const ReviewImages>(*m_review);
    }
    m_samples->setReview(m_review, m_images);
    m_list->setShowsImages(m_images != nullptr);
    showList();
}

void ReviewScreen::showList()
{
    m_samples->setSamples(m_review->list(filter()));
    m_list->setCurrentIndex(m_samples->index(0));
    m_list->setFocus();
    refresh();
}

void ReviewScreen::showCurrent()
{
    if (const std::optional<std::size_t> sample = currentSample()) {
        m_panel->showSample(study(), *m_review, m_images, *sample, m_samples->nameOf(*sample));
        showLabels();
    }
}

void ReviewScreen::showLabels()
{
    if (const std::optional<std::size_t> sample = currentSample()) {
        // A new row cannot join a study, because the import reads its tables as a whole.
        const bool canLabel = m_images || m_review->sample(*sample).source.empty();
        std::vector<std::string> classes;
        if (canLabel) {
            classes = m_review->classes();
        }
        m_panel->setLabels(*m_review, classes, m_review->labelOf(*sample));
    }
}

QString ReviewScreen::caption() const
{
    const ReviewListKind list = filter().list;
    const bool isEmpty = m_samples->rowCount() == 0;
    if (list == ReviewListKind::newSamples) {
        if (isEmpty) {
            return tr("Drop new files here to let the exported model judge them.");
        }
        if (m_images) {
            return tr("Only the images that you confirm join the next study.");
        }
        return tr("The exported model has judged these:");
    }
    if (isEmpty) {
        return tr("There are none.");
    }
    if (list == ReviewListKind::changed) {
        return tr("These corrections apply to the next study:");
    }
    if (list == ReviewListKind::found) {
        return tr("The model was least sure about these:");
    }
    if (study().data.scoredDefects() == 0.0) {
        return tr("The most unusual come first:");
    }
    return tr("The model was most wrong about these:");
}

void ReviewScreen::refresh()
{
    if (!m_review) {
        return;
    }
    refreshFilters();
    refreshListButtons();
    const bool showsNewSamples = filter().list == ReviewListKind::newSamples;
    const bool hasSamples = m_samples->rowCount() > 0;
    m_headline->setFont(uiFont(26, true));
    if (showsNewSamples) {
        m_headline->setText(trialHeadline(*m_review, study().data));
    } else {
        m_headline->setText(reviewHeadline(study()));
    }
    m_problem->setVisible(!m_problem->text().isEmpty());
    m_missesByKind->setText(missesByKindHtml(study(), *m_review));
    m_caption->setText(caption());
    m_panel->setVisible(hasSamples);
    m_confirm->setVisible(m_images && hasSamples && showsNewSamples);
    refreshFooter();
}

void ReviewScreen::refreshFilters()
{
    std::vector<std::string> sites;
    if (!study().data.isOnSeveralNodes()) {
        std::ranges::transform(study().data.sites, std::back_inserter(sites), &SiteCounts::name);
    }
    offerInFilter(m_site, tr("All sites"), sites);
    offerInFilter(m_kind, tr("All kinds"), m_review->classes());
    std::vector<std::string> folders;
    if (filter().list == ReviewListKind::newSamples) {
        folders = m_review->newFolders();
    }
    offerInFilter(m_folder, tr("All folders"), folders);
}

/// Each button shows how long its list is under the other filters.
void ReviewScreen::refreshListButtons()
{
    ReviewFilter ofButton = filter();
    for (QAbstractButton* button : m_lists->buttons()) {
        ofButton.list = ReviewListKind(m_lists->id(button));
        const QString title = reviewListTitle(ofButton.list, study().data);
        const bool needsStudiedSamples =
            ofButton.list != ReviewListKind::newSamples && ofButton.list != ReviewListKind::changed;
        const bool isAvailable = !needsStudiedSamples || m_review->canRepeat();
        button->setText(title);
        button->setVisible(!title.isEmpty() && isAvailable);
        button->findChild<QLabel*>()->setText(QLocale().toString(qulonglong(m_review->count(ofButton))));
    }
}

void ReviewScreen::refreshFooter()
{
    const StudyData& studied = study().data;
    m_add->setText(studied.isTable ? tr("Add new rows…") : tr("Add new images…"));
    m_add->setEnabled(!m_predicting.isBusy());
    m_watch->setVisible(!studied.isTable);
    m_progress->setVisible(m_predicting.isBusy());
    m_cancel->setVisible(m_predicting.isBusy());

    const CorrectionCounts counts = m_review->correctionCounts();
    QStringList changes;
    if (counts != CorrectionCounts()) {
        changes << engineText(correctionsText(counts));
    }
    if (studied.isOnSeveralNodes()) {
        changes << tr("Your files are not touched. Corrections count in the next study with other PCs.");
    } else {
        changes << tr("Your files are not touched.");
    }
    m_changes->setText(changes.join(u' '));
    m_undo->setVisible(m_review->canUndo());
    m_repeat->setVisible(m_review->canRepeat() && !studied.isOnSeveralNodes());
    m_repeat->setEnabled(m_review->hasCorrections() && !m_predicting.isBusy());
}

/// Labels the selected samples. An empty \p label confirms new images as they are; see Review::correct().
void ReviewScreen::correct(const std::string& label)
{
    std::vector<std::size_t> selected;
    for (const QModelIndex& index : m_list->selectionModel()->selectedIndexes()) {
        selected.push_back(m_samples->samples()[std::size_t(index.row())]);
    }
    if (selected.empty() && currentSample()) {
        selected.push_back(*currentSample());
    }
    finishChange(m_review->correct(selected, label));
}

void ReviewScreen::finishChange(const Result<void>& stored)
{
    m_problem->setText(stored ? QString() : tr("Nothing was changed. %1").arg(engineText(stored.error())));
    m_list->viewport()->update();
    showLabels();
    refresh();
}

void ReviewScreen::dragEnterEvent(QDragEnterEvent* event)
{
    event->setAccepted(!m_predicting.isBusy() && !droppedLocalPaths(*event->mimeData()).isEmpty());
}

void ReviewScreen::dropEvent(QDropEvent* event)
{
    event->setDropAction(Qt::CopyAction);  // After a move, the file manager would delete the files.
    event->accept();
    // The drop must end first, because the file manager would hang while the user is asked for the site.
    QTimer::singleShot(0, this, [this, paths = droppedLocalPaths(*event->mimeData())] { predict(paths); });
}

/// Gives each of \p paths the model of its site, as it would be exported. Returns nullopt if the user cancels.
std::optional<std::vector<NewFiles>> ReviewScreen::assignModels(const QStringList& paths, UnnamedSite unnamed)
{
    const StudyModel chosen = *m_session.modelChoice().model();
    std::map<std::string, StudyModel> modelsBySite;
    std::vector<std::string> sites;
    for (const StudyModel& each : m_session.study().models()) {
        if (each.arm == chosen.arm) {
            sites.push_back(study().data.sites[each.site].name);
            modelsBySite[sites.back()] = {.arm = each.arm, .site = each.site, .point = chosen.point};
        }
    }
    std::vector<std::string> files;
    std::ranges::transform(paths, std::back_inserter(files), &QString::toStdString);
    std::vector<NewFiles> batches;
    for (const auto& [namedSite, pathsOfSite] : sortBySite(files, sites)) {
        std::optional<std::string> site = namedSite;
        if (namedSite.empty() && unnamed == UnnamedSite::assume) {
            site = sites.front();
        } else if (namedSite.empty()) {
            const QString question = study().data.isTable ? tr("From which site are the rows that name none?")
                                                          : tr("From which site are they?");
            site = askForSite(this, question, sites, m_site->currentData().toString());
        }
        if (!site) {
            return std::nullopt;
        }
        batches.push_back({modelsBySite[*site], pathsOfSite});
    }
    return batches;
}

void ReviewScreen::predict(const QStringList& paths)
{
    m_add->setAttribute(Qt::WA_UnderMouse, false);  // A dialog that its menu has opened takes the leave event.
    if (!m_review || paths.value(0).isEmpty()) {
        return;
    }
    // The rows of a table usually name their sites, which is known only once they have been read.
    startPredicting(paths, study().data.isTable && study().hasSites() ? UnnamedSite::assume : UnnamedSite::ask);
}

void ReviewScreen::startPredicting(const QStringList& paths, UnnamedSite unnamed)
{
    const std::optional<std::vector<NewFiles>> batches = assignModels(paths, unnamed);
    if (!batches) {
        return;
    }
    const std::string folder = m_session.study().folder().toStdString();
    const auto task = [this, paths, unnamed, batches, folder, studied = study(),
                       review = m_review](const std::stop_token& stop) {
        const auto reportProgress = [this, &stop](double share) {
            m_predicting.post([this, share] { m_progress->setValue(int(100.0 * share)); });
            return !stop.stop_requested();
        };
        const Result<PredictedFiles> predicted = predictFiles(studied, folder, *batches, reportProgress);
        return [this, paths, unnamed, predicted, review] {
            if (review != m_review) {  // Another study may have been opened meanwhile.
                return;
            }
            if (unnamed == UnnamedSite::assume && predicted && predicted->usesSiteOfBatch) {
                startPredicting(paths, UnnamedSite::ask);
            } else {
                showPredictions(predicted);
            }
        };
    };
    m_progress->setValue(0);
    const QString failure = m_predicting.startCancelable(task);
    m_problem->setText(failure);
    refresh();
}

/// Adds the files to the review, and returns what the user should be told about them.
QStringList ReviewScreen::addToReview(const PredictedFiles& files)
{
    QStringList problems;
    const Result<std::size_t> known = m_review->addNew(files.predictions);
    if (!known) {
        problems << engineText(known.error());
    } else if (*known > 0) {
        problems << tr("Images that the study has already: %L1.").arg(*known);
    }
    for (const LocalizedText& problem : files.problems) {
        problems << engineText(problem);
    }
    return problems;
}

void ReviewScreen::showPredictions(const Result<PredictedFiles>& files)
{
    constexpr qsizetype kMaxProblems = 3;
    QStringList problems;
    if (files) {
        problems = addToReview(*files);
    } else {
        problems << engineText(files.error());
    }
    QString text = problems.mid(0, kMaxProblems).join(u'\n');
    if (problems.size() > kMaxProblems) {
        text += tr(" (and %L1 more)").arg(problems.size() - kMaxProblems);
    }
    m_problem->setText(text);
    m_lists->button(int(ReviewListKind::newSamples))->setChecked(true);
    m_site->setCurrentIndex(0);
    m_kind->setCurrentIndex(0);
    m_folder->setCurrentIndex(0);
    rereadFiles();
}

void ReviewScreen::watchFolder()
{
    const QString folder =
        QFileDialog::getExistingDirectory(this, tr("Watch a folder"), QSettings().value(kWatchedFolderKey).toString());
    if (folder.isEmpty() || !m_review) {
        return;
    }
    const std::shared_ptr<Review> review = m_review;
    const std::optional<std::vector<NewFiles>> batches = assignModels({folder}, UnnamedSite::ask);
    if (!batches) {
        return;
    }
    if (batches->size() > 1) {
        Q_EMIT failed(tr("This folder holds several sites, and each has its own threshold. Choose the folder of one."));
        return;
    }
    const QString log = askForWatchLog(this, folder);
    if (!log.isEmpty() && review == m_review) {  // Another PC may have begun a study while the dialogs were open.
        m_session.watch().start(batches->front().model, folder, log);
    }
}

void ReviewScreen::saveCsv()
{
    const QString folder = m_session.study().folder();
    const QString path = askWhereToSave(
        this, tr("Save as CSV"), QDir::home().filePath(QFileInfo(folder).fileName() + QLatin1String("-review.csv")),
        tr("CSV (*.csv)"));
    if (path.isEmpty()) {
        return;
    }
    const std::vector<std::string> inputs{study().scenario.dataset.path,
                                          folder.toStdString() + study::kCorrectionsFile};
    m_saving.start([this, path, inputs, text = m_review->csv(m_samples->samples())] {
        const Result<void> written = writeUnlessInput(path.toStdString(), text, inputs);
        return [this, path, written] {
            if (written) {
                Q_EMIT exported(path);
            } else {
                Q_EMIT failed(engineText(written.error()));
            }
        };
    });
}

}  // namespace gossip::ui
