// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/review/review_screen.h"

#include "engine/core/platform/files.h"
#include "engine/study/study_page.h"
#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/model/prediction_panel.h"
#include "ui/common/save_dialog.h"
#include "ui/common/step_layout.h"
#include "ui/common/theme/theme.h"
#include "ui/data/data_session.h"
#include "ui/data/review/review_list.h"
#include "ui/data/review/sample_panel.h"

#include <QButtonGroup>
#include <QComboBox>
#include <QDropEvent>
#include <QFileDialog>
#include <QInputDialog>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>
#include <QTimer>

namespace gossip::ui {

namespace {

using ReviewListKind = ReviewFilter::List;

/// The samples of other PCs cannot be reviewed here, so their misses are left out.
std::vector<KindResult> missesOnThisPc(Study study)
{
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
    const std::vector<KindResult> kinds = missesOnThisPc(study);
    const auto worst = std::ranges::max_element(kinds, {}, &KindResult::missed);
    const auto isAsBad = [&worst](const KindResult& each) { return each.missed == worst->missed; };
    return kinds.empty() ? ReviewScreen::tr("Are there defects among the most unusual samples?")
           : kinds.size() == 1 || worst != kinds.begin() || std::ranges::count_if(kinds, isAsBad) > 1
               ? ReviewScreen::tr("Is the model wrong, or the label?")
               : ReviewScreen::tr("“%1” is missed most often.").arg(QString::fromStdString(worst->name));
}

QString trialHeadline(const RepeatComparison::Counts& trial, const StudyData& data)
{
    QStringList counts;
    if (trial.defects > 0) {
        counts << (data.goodClass ? ReviewScreen::tr("%L1 of %L2 defects missed")
                                  : ReviewScreen::tr("%L1 of %L2 wrong"))
                      .arg(trial.missed)
                      .arg(trial.defects);
    }
    if (trial.good > 0) {
        counts << ReviewScreen::tr("%L1 of %L2 good ones rejected").arg(trial.falseAlarms).arg(trial.good);
    }
    return counts.isEmpty() ? ReviewScreen::tr("Try the model on new samples.")
                            : ReviewScreen::tr("Labeled new images: %1").arg(counts.join(QStringLiteral(" · ")));
}

QString missesByKindHtml(const Study& study)
{
    constexpr std::size_t kMaxKinds = 6;
    std::vector<KindResult> kinds = missesOnThisPc(study);
    kinds.resize(std::min(kinds.size(), kMaxKinds));
    QString html = kinds.empty() ? QString() : QStringLiteral("<b>%1</b>").arg(ReviewScreen::tr("Missed, by kind"));
    for (const KindResult& kind : kinds) {
        const int percent = int(std::ceil(100.0 * kind.missed / kind.tested));
        const auto bar = [](int width, const QColor& color) {
            return width == 0
                       ? QString()
                       : QStringLiteral("<td width='%1%' bgcolor='%2'></td>").arg(QString::number(width), color.name());
        };
        html += QStringLiteral("<table width='100%' cellspacing='0' style='margin-top:6px'><tr><td>%1</td><td "
                               "align='right'>%2</td></tr></table>"
                               "<table width='100%' cellspacing='0' style='font-size:3px'><tr>%3</tr></table>")
                    .arg(QString::fromStdString(kind.name).toHtmlEscaped(),
                         ReviewScreen::tr("%L1 of %L2").arg(qulonglong(kind.missed)).arg(qulonglong(kind.tested)),
                         bar(percent, theme().failed) + bar(100 - percent, theme().grid));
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
                    [this] { judge({QFileDialog::getExistingDirectory(this, m_add->text())}); });
    menu->addAction(tr("Choose files…"), this, [this] { judge(QFileDialog::getOpenFileNames(this, m_add->text())); });
    m_add->setMenu(menu);
    m_add->setToolTip(tr("Lets the exported model judge them. You can also drop them on this page."));
    save->setToolTip(tr("Saves the list that is shown, with the model’s answers and your labels."));
    setRole(m_add, "menu");
    setRole(m_undo, "link");
    setRole(m_repeat, "primary");
    m_undo->setShortcut(QKeySequence::Undo);
    m_undo->setFocusPolicy(Qt::TabFocus);
    m_changes->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setTextVisible(false);
    for (QWidget* each :
         std::initializer_list<QWidget*>{m_add, save, m_progress, m_cancel, m_changes, m_undo, m_repeat}) {
        footer->addWidget(each, each == m_changes ? 1 : 0);
    }
    connect(save, &QPushButton::clicked, this, &ReviewScreen::saveCsv);
    connect(m_cancel, &QPushButton::clicked, &m_judging, &BackgroundJob::requestStop);
    connect(m_undo, &QPushButton::clicked, this, [this] { finishChange(m_review->undo()); });
    connect(m_repeat, &QPushButton::clicked, &m_session, &DataSession::repeatWithCorrections);
    connect(&m_judging, &BackgroundJob::busyChanged, this, &ReviewScreen::refresh);
}

const Study& ReviewScreen::study() const
{
    return *m_session.study().study();
}

ReviewFilter ReviewScreen::filter() const
{
    return {ReviewListKind(m_lists->checkedId()), m_kind->currentData().toString().toStdString(),
            m_site->currentData().toString().toStdString(), m_folder->currentData().toString().toStdString()};
}

std::optional<std::size_t> ReviewScreen::currentSample() const
{
    const int row = m_list->currentIndex().row();
    return row < 0 ? std::nullopt : std::optional(m_samples->samples()[std::size_t(row)]);
}

void ReviewScreen::onStudyChanged()
{
    if (m_review == m_session.study().review()) {
        return refresh();
    }
    m_judging.requestStop();
    m_review = m_session.study().review();
    m_samples->setReview({}, {});
    m_site->clear();
    m_kind->clear();
    m_folder->clear();
    if (m_review) {
        const bool hasMisses = m_review->count({ReviewListKind::missed}) > 0;
        using enum ReviewFilter::List;
        m_lists->button(int(!m_review->canRepeat() ? newSamples : hasMisses ? missed : all))->setChecked(true);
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
    m_images = study().data.isTable ? nullptr : std::make_shared<const ReviewImages>(*m_review);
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
        m_panel->setLabels(canLabel ? m_review->classes() : std::vector<std::string>(), m_review->labelOf(*sample));
    }
}

QString ReviewScreen::caption() const
{
    const ReviewListKind list = filter().list;
    const bool isEmpty = m_samples->rowCount() == 0;
    if (list == ReviewListKind::newSamples) {
        return isEmpty    ? tr("Drop new files here to let the exported model judge them.")
               : m_images ? tr("Only the images that you confirm join the next study.")
                          : tr("The exported model has judged these:");
    }
    return isEmpty                               ? tr("There are none.")
           : list == ReviewListKind::changed     ? tr("These corrections apply to the next study:")
           : list == ReviewListKind::found       ? tr("The model was least sure about these:")
           : study().data.scoredDefects() == 0.0 ? tr("The most unusual come first:")
                                                 : tr("The model was most wrong about these:");
}

void ReviewScreen::refresh()
{
    if (!m_review) {
        return;
    }
    const StudyData& studied = study().data;
    std::vector<std::string> sites;
    std::ranges::transform(studied.sites, std::back_inserter(sites), &SiteCounts::name);
    offerInFilter(m_site, tr("All sites"), studied.isOnSeveralPcs() ? std::vector<std::string>() : sites);
    offerInFilter(m_kind, tr("All kinds"), m_review->classes());
    offerInFilter(m_folder, tr("All folders"),
                  filter().list == ReviewListKind::newSamples ? m_review->newFolders() : std::vector<std::string>());
    for (ReviewFilter each = filter(); QAbstractButton * button : m_lists->buttons()) {
        each.list = ReviewListKind(m_lists->id(button));
        button->setText(reviewListTitle(each.list, studied));
        button->setVisible(!button->text().isEmpty() &&
                           (m_review->canRepeat() || each.list >= ReviewListKind::newSamples));
        button->findChild<QLabel*>()->setText(QLocale().toString(qulonglong(m_review->count(each))));
    }
    m_headline->setFont(uiFont(26, true));
    m_headline->setText(filter().list == ReviewListKind::newSamples ? trialHeadline(m_review->trial(), studied)
                                                                    : reviewHeadline(study()));
    m_problem->setVisible(!m_problem->text().isEmpty());
    m_missesByKind->setText(missesByKindHtml(study()));
    m_caption->setText(caption());
    m_panel->setVisible(m_samples->rowCount() > 0);
    m_confirm->setVisible(m_images && m_samples->rowCount() > 0 && filter().list == ReviewListKind::newSamples);
    m_add->setText(studied.isTable ? tr("Add new rows…") : tr("Add new images…"));
    m_add->setEnabled(!m_judging.isBusy());
    m_progress->setVisible(m_judging.isBusy());
    m_cancel->setVisible(m_judging.isBusy());
    const CorrectionCounts counts = m_review->correctionCounts();
    const bool isOnPcs = study().data.isOnSeveralPcs();
    m_changes->setText((counts == CorrectionCounts() ? QString() : engineText(correctionsText(counts)) + u' ') +
                       (isOnPcs ? tr("Your files are not touched. Corrections count in the next study with other PCs.")
                                : tr("Your files are not touched.")));
    m_undo->setVisible(m_review->canUndo());
    m_repeat->setVisible(m_review->canRepeat() && !isOnPcs);
    m_repeat->setEnabled(m_review->hasCorrections() && !m_judging.isBusy());
}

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
    event->setAccepted(!m_judging.isBusy() && !droppedLocalPaths(*event->mimeData()).isEmpty());
}

void ReviewScreen::dropEvent(QDropEvent* event)
{
    event->setDropAction(Qt::CopyAction);  // After a move, the file manager would delete the files.
    event->accept();
    // The file manager would wait for the answer to a question.
    QTimer::singleShot(0, this, [this, paths = droppedLocalPaths(*event->mimeData())] { judge(paths); });
}

void ReviewScreen::judge(const QStringList& paths)
{
    m_add->setAttribute(Qt::WA_UnderMouse, false);  // A dialog that its menu has opened takes the leave event.
    if (!m_review || paths.value(0).isEmpty()) {
        return;
    }
    const StudyModel exported = *m_session.modelChoice().model();
    std::map<std::string, StudyModel> models;
    std::vector<std::string> sites;
    QStringList names;
    for (const StudyModel& each : m_session.study().models()) {
        if (each.arm == exported.arm) {
            sites.push_back(study().data.sites[each.site].name);
            names << QString::fromStdString(sites.back());
            models[sites.back()] = {each.arm, each.site, exported.stop};
        }
    }
    std::vector<std::string> files;
    std::ranges::transform(paths, std::back_inserter(files), &QString::toStdString);
    const auto bySite = sortBySite(files, sites);
    if (bySite.contains("")) {
        bool isAccepted = true;
        const int filtered = std::max(0, int(names.indexOf(m_site->currentData().toString())));
        const QString site = names.size() == 1
                                 ? names.front()
                                 : QInputDialog::getItem(this, tr("Site"), tr("From which site are they?"), names,
                                                         filtered, false, &isAccepted);
        if (!isAccepted) {
            return;
        }
        models[""] = models[site.toStdString()];
    }
    std::vector<NewFiles> batches;
    for (const auto& [site, own] : bySite) {
        batches.push_back({models[site], own});
    }
    m_progress->setValue(0);
    m_problem->setText(
        m_judging.startCancelable([this, batches, studied = study(), review = m_review,
                                   folder = m_session.study().folder().toStdString()](const std::stop_token& stop) {
            const Result<JudgedFiles> judged = judgeFiles(studied, folder, batches, [this, &stop](double share) {
                m_judging.post([this, share] { m_progress->setValue(int(100.0 * share)); });
                return !stop.stop_requested();
            });
            return [this, judged, review] { review == m_review ? showJudged(judged) : void(); };
        }));
    refresh();
}

void ReviewScreen::showJudged(const Result<JudgedFiles>& files)
{
    constexpr qsizetype kMaxProblems = 3;
    const Result<std::size_t> known = files ? m_review->addNew(files->judged) : files.error();
    QStringList problems;
    if (!known || *known > 0) {
        problems << (known ? tr("Images that the study has already: %L1.").arg(*known) : engineText(known.error()));
    }
    for (const LocalizedText& problem : files ? files->problems : std::vector<LocalizedText>()) {
        problems << engineText(problem);
    }
    const QString rest =
        problems.size() > kMaxProblems ? tr(" (and %L1 more)").arg(problems.size() - kMaxProblems) : QString();
    m_problem->setText(problems.mid(0, kMaxProblems).join(u'\n') + rest);
    m_lists->button(int(ReviewListKind::newSamples))->setChecked(true);
    m_site->setCurrentIndex(0);
    m_kind->setCurrentIndex(0);
    m_folder->setCurrentIndex(0);
    rereadFiles();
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
    m_saving.start([this, path, text = m_review->csv(m_samples->samples()),
                    kept = std::array{study().scenario.dataset.path, folder.toStdString() + study::kCorrectionsFile}] {
        const std::string file = path.toStdString();
        Result<void> written = platform::checkKeepsInput(file, kept[0]);
        written = written ? platform::checkKeepsInput(file, kept[1]) : written;
        written = written ? platform::writeFileAtomically(file, text) : written;
        return [this, path, written] { written ? Q_EMIT exported(path) : Q_EMIT failed(engineText(written.error())); };
    });
}

}  // namespace gossip::ui
