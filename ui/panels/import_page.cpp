// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/import_page.h"

#include "ui/bridge/dataset_loader.h"
#include "ui/bridge/messages.h"
#include "ui/look/button.h"
#include "ui/look/role.h"
#include "ui/look/theme.h"
#include "ui/models/words.h"
#include "ui/panels/import_classes.h"
#include "ui/panels/import_columns.h"
#include "ui/panels/import_concerns.h"
#include "ui/panels/import_notice.h"
#include "ui/panels/import_pictures.h"
#include "ui/panels/import_places.h"
#include "ui/panels/import_proposal.h"
#include "ui/panels/import_split.h"
#include "ui/panels/label_and_panel.h"

#include <QDir>
#include <QEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QMenu>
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

using gossip::datasets::Concern;
using gossip::datasets::Part;
using gossip::datasets::SourceKind;

constexpr Px kSmallProgress(120);
constexpr int kProgressSteps = 1000;
constexpr int kSizesNamed = 2;

QProgressBar* progressBar(QWidget* parent)
{
    auto* made = new QProgressBar(parent);
    made->setTextVisible(false);
    made->setRange(0, kProgressSteps);
    return made;
}

}  // namespace

ImportPage::ImportPage(Lab* lab, ImportSession* session, QWidget* parent)
    : QWidget(parent),
      m_lab(lab),
      m_session(session)
{
    setObjectName(QStringLiteral("page"));
    m_stack = new QStackedWidget(this);
    m_stack->addWidget(makeNotice());
    m_stack->addWidget(makeContent());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 8, 8, 8);
    column->addWidget(m_stack);
    connectParts();
    retranslate();
}

QPushButton* ImportPage::makeBack(QWidget* parent)
{
    QPushButton* back = namedButton("importToForm", parent);
    back->setProperty("role", QStringLiteral("quiet"));
    connect(back, &QPushButton::clicked, this, [this] {
        m_leads = m_leads && m_session->found() != nullptr;  // who does not wait for them wants something else
        Q_EMIT formWanted();
    });
    m_backs.push_back(back);
    return back;
}

QWidget* ImportPage::makeNotice()
{
    auto* page = new QWidget(this);
    auto* notice = new ImportNotice(m_session, page);
    connect(notice, &ImportNotice::folderWanted, this, &ImportPage::chooseFolder);
    connect(notice, &ImportNotice::fileWanted, this, &ImportPage::chooseFile);
    connect(notice, &ImportNotice::findWanted, this, &ImportPage::findAgain);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(makeBack(page), 0, Qt::AlignLeft);
    column->addWidget(notice, 1);
    return page;
}

QWidget* ImportPage::makeHead()
{
    auto* head = new QWidget(this);
    m_title = label(QStringLiteral("title"), head);
    m_place = label(QStringLiteral("muted"), head);
    for (QLabel* text : {m_title, m_place}) {
        text->setTextFormat(Qt::PlainText);
    }
    m_other = namedButton("importOther", head);
    m_other->setProperty("role", QStringLiteral("menu"));
    m_otherMenu = new QMenu(m_other);
    m_other->setMenu(m_otherMenu);
    m_where = namedButton("importWhere", head);
    m_again = new QWidget(head);
    m_againText = label(QStringLiteral("muted"), m_again);
    m_againProgress = progressBar(m_again);
    m_againCancel = namedButton("importCancel", m_again);
    auto* again = new QHBoxLayout(m_again);
    again->setContentsMargins(0, 0, 0, 0);
    again->addWidget(m_againText, 1);
    again->addWidget(m_againProgress);
    again->addWidget(m_againCancel);

    auto* words = new QVBoxLayout;
    words->setSpacing(1);
    words->addWidget(m_title);
    words->addWidget(m_place);
    auto* row = new QHBoxLayout;
    row->addWidget(makeBack(head), 0, Qt::AlignTop);
    row->addLayout(words, 1);
    row->addWidget(m_where, 0, Qt::AlignTop);
    row->addWidget(m_other, 0, Qt::AlignTop);
    auto* column = new QVBoxLayout(head);
    column->setContentsMargins(4, 2, 0, 0);
    column->addLayout(row);
    column->addWidget(m_again);
    return head;
}

QWidget* ImportPage::makeOverview()
{
    auto* overview = new QWidget(this);
    m_concerns = new ImportConcerns(overview);
    m_columns = new ImportColumns(m_session, overview);
    m_classes = new ImportClasses(overview);
    m_split = new ImportSplit(m_session, overview);
    auto* column = new QVBoxLayout(overview);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addWidget(m_concerns);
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
    m_pictures = new ImportPictures(m_views);
    m_views->addWidget(m_pictures);
    m_places = new ImportPlaces(m_views);
    m_views->addWidget(m_places);
    m_proposal = new ImportProposal(m_session, page);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_views, 1);
    row->addWidget(m_proposal);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addWidget(makeHead());
    column->addLayout(row, 1);
    return page;
}

void ImportPage::connectParts()
{
    connect(m_session, &ImportSession::changed, this, &ImportPage::refresh);
    connect(m_session, &ImportSession::progressed, this, &ImportPage::showProgress);
    connect(m_lab, &Lab::entriesWanted, this, &ImportPage::take);
    connect(m_lab->document(), &ScenarioDocument::changed, this, [this] {
        if (m_lab->document()->change() == ScenarioChange::replaced && !m_isHandingOver) {
            leave();
        }
    });
    connect(m_proposal, &ImportProposal::learnWanted, this, &ImportPage::learnWanted);
    connect(m_proposal, &ImportProposal::settingsWanted, this, [this] {
        take();
        Q_EMIT formWanted();
    });
    connect(m_classes, &ImportClasses::importWanted, this,
            [this](const gossip::ImportSpec& import, const QString& what) {
                gossip::DatasetSpec dataset = m_session->asked().dataset;
                dataset.import = import;
                m_session->read(dataset, what);
            });
    connect(m_classes, &ImportClasses::picturesWanted, this, [this](const QString& title, const auto& classes) {
        m_pictures->showClasses(m_session->found(), title, classes);
        m_views->setCurrentWidget(m_pictures);
        m_pictures->gallery().setFocus();
    });
    connect(m_split, &ImportSplit::opened, m_classes, &QWidget::setHidden);
    connect(m_concerns, &ImportConcerns::showWanted, this, &ImportPage::showConcern);
    connect(m_concerns, &ImportConcerns::nearCopiesWanted, this, [this] {
        m_pictures->showNearCopies(m_session->found());
        m_views->setCurrentWidget(m_pictures);
        m_pictures->gallery().setFocus();
    });
    connect(m_concerns, &ImportConcerns::leaveOutWanted, this,
            [this](const auto& samples) { leaveOut(samples, true); });
    connect(m_pictures, &ImportPictures::leaveOutWanted, this,
            [this](const auto& samples) { leaveOut(samples, true); });
    connect(m_pictures, &ImportPictures::closeWanted, this, &ImportPage::showOverview);
    connect(m_places, &ImportPlaces::leaveOutWanted, this, [this](const auto& samples) { leaveOut(samples, true); });
    connect(m_places, &ImportPlaces::takeBackWanted, this, [this](const auto& samples) { leaveOut(samples, false); });
    connect(m_places, &ImportPlaces::closeWanted, this, &ImportPage::showOverview);
    connect(m_where, &QPushButton::clicked, this, [this] {
        m_places->present(m_session->found());
        m_views->setCurrentWidget(m_places);
        m_places->setFocus();
    });
    connect(m_againCancel, &QPushButton::clicked, m_session, &ImportSession::cancel);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportPage::retranslate);
}

void ImportPage::open(const QString& path, const QStringList& folders)
{
    gossip::Scenario asked;
    for (const QString& folder : folders) {
        asked.dataset.import.classes.push_back({folder.toStdString(), {folder.toStdString()}});
    }
    asked.dataset.path = m_documentsPath = QFileInfo(path).absoluteFilePath().toStdString();
    const auto checked = gossip::checkScenario(asked);
    m_taken.reset();
    m_isDocuments = false;
    m_leads = true;
    m_session->open(checked ? *checked : asked, gossip::datasets::Holding::proposed);
    showOverview();
}

void ImportPage::open(const gossip::Scenario& scenario)
{
    m_leads = true;
    m_documentsPath = scenario.dataset.path;
    if (m_session->isEmpty() || m_session->asked().dataset.path != scenario.dataset.path) {
        m_isDocuments = true;
        m_session->open(scenario);
        showOverview();
    } else {
        followElsewhere();
    }
}

QString ImportPage::hindrance() const
{
    const bool holdsData = m_session->found() != nullptr || m_session->isLooking();
    if (m_session->isEmpty() || !(isVisible() || (m_leads && holdsData))) {
        return {};
    }
    for (const QString& refusal : {m_proposal->refusal(), m_split->refusal(), m_columns->refusal()}) {
        if (!refusal.isEmpty()) {
            return refusal;
        }
    }
    return m_session->isReady()     ? QString()
           : m_session->isLooking() ? tr("These data are still being looked through. Learning can begin after that.")
                                    : m_session->failure();
}

void ImportPage::judge()
{
    m_lab->setObstacle(Lab::Obstacle::data, !hindrance().isEmpty());
}

void ImportPage::take()
{
    if (isVisible() && !m_session->isEmpty()) {
        m_proposal->commit();
        m_split->commit();
        m_columns->commit();
    }
    judge();
}

void ImportPage::handOver()
{
    const gossip::Scenario shown = m_proposal->scenario();
    if (m_taken && gossip::toJson(*m_taken) == gossip::toJson(shown)) {
        return;
    }
    const QScopedValueRollback<bool> handingOver(m_isHandingOver, true);
    ScenarioDocument* document = m_lab->document();
    if (document->scenario().dataset.path != m_documentsPath) {
        document->replaceBy(shown, tr("Own data"));
    } else {
        document->edit(m_proposal->within(document->scenario()), {tr("Own data"), {}, ScenarioChange::edited});
    }
    m_taken = shown;
    m_documentsPath = shown.dataset.path;
}

void ImportPage::leave()
{
    m_leads = false;
    judge();
    Q_EMIT formWanted();
}

void ImportPage::leaveOut(const std::vector<std::size_t>& samples, bool out)
{
    gossip::DatasetSpec dataset = m_session->asked().dataset;
    std::vector<std::string>& exclude = dataset.import.exclude;
    for (const std::size_t sample : samples) {
        const std::string& name = m_session->found()->report.samples[sample].name;
        if (!out) {
            std::erase(exclude, name);
        } else if (std::find(exclude.begin(), exclude.end(), name) == exclude.end()) {
            exclude.push_back(name);
        }
    }
    m_session->read(dataset, out ? tr("Leave out") : tr("Take back"));
}

/// What has no pictures to show stands in the table, with its reason.
void ImportPage::showConcern(std::size_t concern)
{
    const gossip::datasets::ImportReport& report = m_session->found()->report;
    const Concern& about = report.concerns[concern];
    const bool hasPictures = m_classes->model().hasPictures() &&
                             std::any_of(about.samples.begin(), about.samples.end(), [&report](std::size_t sample) {
                                 return report.samples[sample].part != Part::leftOut;
                             });
    if (hasPictures) {
        m_pictures->showConcern(m_session->found(), concern);
        m_views->setCurrentWidget(m_pictures);
        m_pictures->gallery().setFocus();
    } else {
        m_places->present(m_session->found(), engineText(about.text), about.samples);
        m_views->setCurrentWidget(m_places);
        m_places->setFocus();
    }
}

void ImportPage::showOverview()
{
    m_views->setCurrentIndex(0);
    m_pictures->clear();
    m_places->clear();
}

void ImportPage::chooseFolder()
{
    const QString path = QFileDialog::getExistingDirectory(this, tr("Choose a folder with pictures"));
    if (!path.isEmpty()) {
        open(path);
    }
}

void ImportPage::chooseFile()
{
    const QString path = QFileDialog::getOpenFileName(
        this, tr("Choose an archive, list or table"), QString(),
        tr("Archives, lists and tables (*.zip *.tar *.tar.gz *.tgz *.csv *.tsv);;All files (*)"));
    if (!path.isEmpty()) {
        open(path);
    }
}

/// How the data are read stays; only where they are is another place.
void ImportPage::findAgain()
{
    gossip::Scenario asked = m_session->asked();
    const bool wasFile = QFileInfo(QString::fromStdString(asked.dataset.path)).completeSuffix().size() > 0;
    const QString path = wasFile ? QFileDialog::getOpenFileName(this, tr("Where are these data now?"))
                                 : QFileDialog::getExistingDirectory(this, tr("Where are these data now?"));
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
        m_concerns->present(m_session->found());
        m_columns->setVisible(!report.columns.empty());
        m_classes->present(m_session->found(), m_session->asked().dataset.import);
        m_split->setVisible(report.kind != SourceKind::known);
        m_pictures->follow(m_session->found());
        m_places->follow(m_session->found());
        refreshHead();
    }
    judge();
    if (!m_leads || !m_session->isReady() || m_isFollowing) {
        return;
    }
    m_lab->data().keep(m_session->found()->report.proposal.dataset, m_session->found()->data);
    if (std::exchange(m_isDocuments, false)) {
        const bool isNew = m_session->history()->count() == 0;
        followDocument();
        if (isNew) {
            m_session->history()->clear();  // there was nothing before that
        }
        if (!readsSame(m_session->asked().dataset, m_lab->document()->scenario().dataset)) {
            m_taken.reset();  // somebody has changed it here meanwhile
        }
    }
    handOver();
}

/// What changes the data (a picture left out on Results) is looked at again, and can be undone here, too.
void ImportPage::followElsewhere()
{
    const gossip::DatasetSpec& wanted = m_lab->document()->scenario().dataset;
    if (!m_session->isAbout(wanted)) {
        m_isDocuments = true;
        m_session->read(wanted, m_lab->document()->history()->undoText(), documentsStep());
    } else if (m_session->isReady()) {
        followDocument();
    }
}

void ImportPage::followDocument()
{
    const QScopedValueRollback<bool> following(m_isFollowing, true);
    m_proposal->follow(m_lab->document()->scenario(), m_lab->document()->history()->undoText(), documentsStep());
    m_taken = m_proposal->scenario();
}

/// All that is taken from one state of the document is one step.
std::string ImportPage::documentsStep() const
{
    return "document " + std::to_string(m_lab->document()->history()->index());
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
    parts << (report.kind == SourceKind::table ? tr("%1 rows") : tr("%1 pictures"))
                 .arg(locale.toString(qulonglong(used)));
    parts << tr("%n class(es)", nullptr, int(report.classNames.size()));
    if (!report.groupNames.empty()) {
        parts << tr("%n plant(s)", nullptr, int(report.groupNames.size()));
    }
    QStringList sizes;
    for (const gossip::datasets::SizeReport& size : report.sizes) {
        if (sizes.size() < kSizesNamed) {
            sizes << tr("%1 × %2 pixels").arg(size.width).arg(size.height);
        }
    }
    if (int(report.sizes.size()) > kSizesNamed) {
        sizes << tr("%n other size(s)", nullptr, int(report.sizes.size()) - kSizesNamed);
    }
    parts << sizes;
    return parts.join(tr(" · "));
}

void ImportPage::refreshHead()
{
    const QString place = QString::fromStdString(m_session->asked().dataset.path);
    m_title->setText(tr("%1: %2").arg(QFileInfo(place).fileName(), countsText()));
    const std::size_t passedOver = m_session->found()->report.passedOver;
    QStringList about = {QDir::toNativeSeparators(place), tr("Everything is only read, and stays on this PC.")};
    if (passedOver > 0) {
        about << tr("%n other file(s) passed over", nullptr, int(passedOver));
    }
    m_place->setText(about.join(tr(" · ")));
    m_again->setVisible(!m_session->isReady());
    m_againProgress->setVisible(m_session->isLooking());
    m_againProgress->setValue(0);
    setRole(m_againText, m_session->isLooking() ? "muted" : "error");
    m_againText->setText(m_session->isLooking() ? tr("Looking at them in the new way") : m_session->failure());
    m_againCancel->setText(m_session->isLooking() ? tr("Cancel") : tr("Undo"));
}

void ImportPage::showProgress(double share)
{
    m_againProgress->setValue(int(share * kProgressSteps));
    if (const QString left = ImportNotice::leftText(*m_session, share); !left.isEmpty()) {
        m_againText->setText(left);
    }
}

void ImportPage::retranslate()
{
    m_againProgress->setFixedWidth(kSmallProgress.whole());
    m_title->setFont(uiFont(15, true));
    for (QPushButton* back : m_backs) {
        back->setText(tr("Back"));
        back->setToolTip(tr("To the form of the scenario, which stays as it was"));
    }
    m_againProgress->setAccessibleName(tr("Progress of looking"));
    m_againCancel->setText(tr("Cancel"));
    m_where->setText(tr("Where did each one go?"));
    m_other->setText(tr("Other data"));
    m_otherMenu->clear();
    m_otherMenu->addAction(tr("Choose a folder…"), this, &ImportPage::chooseFolder);
    m_otherMenu->addAction(tr("Choose a file…"), this, &ImportPage::chooseFile);
    m_otherMenu->addAction(tr("Look again"), m_session, &ImportSession::lookAgain);
    refresh();
}

void ImportPage::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
    }
}

void ImportPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    if (m_taken && m_lab->document()->scenario().dataset.path == m_documentsPath) {
        m_leads = true;
        followElsewhere();
    } else if (!m_leads && !m_session->isEmpty()) {  // another scenario was chosen; who comes back means these data
        m_leads = true;
        m_taken.reset();
        refresh();
    }
    judge();
}

void ImportPage::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    judge();
}

}  // namespace gossip::ui
