// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/cluster/cluster_dialog.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/remote/session/run_start.h"
#include "engine/run/scenario/parser.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/save_dialog.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/role.h"
#include "ui/lab/cluster/fetch_result_dialog.h"
#include "ui/lab/cluster/listed_values_dialog.h"
#include "ui/lab/session/lab_session.h"

#include <QBoxLayout>
#include <QDateTime>
#include <QFileDialog>
#include <QHeaderView>
#include <QMessageBox>
#include <QRegularExpression>
#include <QSettings>
#include <QStyledItemDelegate>
#include <QTimer>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr auto kMemberKey = "cluster/member";
constexpr auto kPeersKey = "cluster/peers";
constexpr int kStatusPollMs = 300;

/// Adds padding to cells, so that texts do not touch in columns sized to their contents.
class PaddedCellDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        return QStyledItemDelegate::sizeHint(option, index) + QSize(option.fontMetrics.height() / 2, 0);
    }
};

}  // namespace

ClusterDialog* ClusterDialog::showFor(LabSession& lab, QWidget* window, std::optional<StudyOffer> study)
{
    auto* dialog = window->findChild<ClusterDialog*>();
    dialog = dialog ? dialog : new ClusterDialog(lab, window);
    if (study) {
        dialog->hide();  // The modality of a visible dialog cannot change.
    }
    dialog->setModal(study.has_value());  // The data and the settings of the study must stay as they were offered.
    dialog->m_study = std::move(study);
    dialog->setTexts();
    dialog->show();
    dialog->refresh();
    dialog->raise();
    dialog->activateWindow();
    return dialog;
}

ClusterDialog::ClusterDialog(LabSession& lab, QWidget* window) : QDialog(window), m_lab(lab)
{
    makeButtons();
    layOut();
    setTexts();
    resize(QSize(56, 30) * fontMetrics().height());
    const QSettings settings;
    m_address->setText(settings.value(QLatin1String(kPeersKey)).toString());
    join(settings.value(QLatin1String(kMemberKey)).toString());
    connect(m_address, &QLineEdit::editingFinished, this, [this] {
        if (m_address->isModified()) {
            join(m_memberFile);
        }
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ClusterDialog::refresh);
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, &ClusterDialog::refresh);
    timer->start(kStatusPollMs);
}

QPushButton* ClusterDialog::makeButton(const char* name, const std::function<void()>& act)
{
    auto* button = new QPushButton;
    button->setObjectName(QLatin1String(name));
    button->setAutoDefault(false);
    connect(button, &QPushButton::clicked, this, act);
    return button;
}

void ClusterDialog::makeButtons()
{
    const auto members = [] { return tr("Member files (*.member)"); };
    m_create = makeButton("foundCluster", [this] {
        createCluster(askWhereToSave(this, tr("Name the cluster"), QDir::home().filePath(QStringLiteral("sites.net")),
                                     tr("Clusters (*.net)")));
    });
    m_join = makeButton("joinCluster", [this, members] {
        join(QFileDialog::getOpenFileName(this, tr("Open a member file"), m_memberFile, members()));
    });
    m_invite = makeButton("invitePc", [this, members] {
        const QString proposal = QDir::cleanPath(
            QStringLiteral("%1/../../PC-%2.member").arg(m_memberFile, QString::number(m_nodes.rowCount() + 1)));
        invite(askWhereToSave(this, tr("Enter the PC's name as the file name"), proposal, members()));
    });
    m_revoke = makeButton("revokePc", [this] { revoke(); });
    m_start = makeButton("startOnPcs", [this] { m_study ? startStudy() : prepareStart(); });
    m_watch = makeButton("watchPcs", [this] { attachToRun(m_lab.settings(), {}); });
    m_leave = makeButton("leavePcs", [this] { m_lab.control().leave(); });
    m_saveResult = makeButton("saveClusterResult", [this] { promptSaveResult(); });
    m_close = makeButton("closeCluster", [this] { hide(); });
}

void ClusterDialog::layOut()
{
    setRole(m_title, "title");
    setRole(m_about, "muted");
    setRole(m_report, "muted");
    setRole(m_problems, "error");
    for (QLabel* label : {m_title, m_about, m_report, m_next, m_problems}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(label != m_title);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    m_report->setObjectName(QStringLiteral("memberReport"));
    m_next->setObjectName(QStringLiteral("nextStep"));
    m_problems->setObjectName(QStringLiteral("clusterProblems"));
    m_addressLabel->setBuddy(m_address);
    m_table->setModel(&m_nodes);
    m_table->setItemDelegate(new PaddedCellDelegate(m_table));
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setTabKeyNavigation(false);
    m_table->setShowGrid(false);
    m_table->setWordWrap(false);
    m_table->verticalHeader()->hide();
    for (int each = 0; each < NodeTableModel::kColumnCount; ++each) {
        m_table->horizontalHeader()->setSectionResizeMode(
            each, each < NodeTableModel::kWorkers ? QHeaderView::ResizeToContents : QHeaderView::Stretch);
    }
    auto* column = new QVBoxLayout(this);
    const auto addRow = [column](std::initializer_list<QWidget*> widgets) {
        auto* row = new QHBoxLayout;
        for (QWidget* widget : widgets) {
            widget ? row->addWidget(widget) : row->addStretch();
        }
        column->addLayout(row);
    };
    addRow({m_title, nullptr, m_create, m_join});
    column->addWidget(m_about);
    column->addWidget(m_table, 1);
    addRow({m_invite, m_revoke, m_addressLabel, m_address});
    column->addWidget(m_grantsControl);
    column->addWidget(m_report);
    column->addWidget(m_next);
    column->addWidget(m_problems);
    addRow({m_start, m_watch, m_leave, m_saveResult, nullptr, m_close});
}

void ClusterDialog::setTexts()
{
    const auto name = [](QPushButton* button, const QString& text, const QString& help) {
        button->setText(text);
        button->setToolTip(help);
    };
    setWindowTitle(tr("Several PCs"));
    m_about->setText(
        tr("Each PC trains on its own data. Only models and metrics are sent, encrypted, and only between invited PCs. "
           "Model parameters can reveal information about the data; there is no differential privacy."));
    name(m_create, tr("Create a cluster…"),
         tr("Creates a folder with the key of a new cluster. Anyone with that folder can invite PCs and revoke "
            "invitations."));
    name(m_join, tr("Open a member file…"),
         tr("Joins an existing cluster. This window monitors and controls runs; it does not train."));
    name(m_invite, tr("Invite a PC…"),
         tr("Saves a member file for one PC. Copy it to that PC yourself, and keep it as secret as a password."));
    m_grantsControl->setText(tr("Allow the next invited PC to start and watch runs"));
    m_grantsControl->setToolTip(
        tr("Without this, an invited PC only trains. With it, that PC can also fetch models, which can "
           "reveal the data of other sites."));
    name(m_revoke, tr("Revoke"),
         tr("Invalidates the member file of the selected PC. The other PCs disconnect from it immediately."));
    name(m_start, tr("Start on these PCs"),
         tr("Runs the current scenario on the PCs that are ready. Charts, faults and recording work as in any other "
            "run."));
    if (m_study) {
        name(m_start, tr("Run the study on these PCs"),
             tr("Each PC trains and tests on its own data, and sends only models and sums."));
    }
    name(m_watch, tr("Watch the run"),
         tr("Shows and records the current run from now on. If the run has ended, fetches its result."));
    name(m_leave, tr("Stop watching"), tr("Stops recording in this window. The run continues on the PCs."));
    name(
        m_saveResult, tr("Save the model…"),
        tr("Fetches the model of the last finished run and its results per site. It needs no data on this PC, and also "
           "works after the PCs were restarted."));
    name(m_close, tr("Close"), tr("Closes this list. The run and its recording continue."));
    m_addressLabel->setText(tr("Address of a PC"));
    m_addressLabel->setIndent(2 * fontMetrics().height());
    m_address->setPlaceholderText(tr("only if no PC is found, e.g. 192.168.1.20"));
    m_address->setAccessibleName(m_addressLabel->text());
    m_address->setToolTip(
        tr("PCs on the same LAN are found automatically. Otherwise, enter the address of one PC; the others "
           "are found through it."));
    m_table->setAccessibleName(windowTitle());
    m_table->setToolTip(tr("Compares each PC's measured traffic with the simulator's estimate for the same messages. "
                           "Monitoring traffic is counted separately."));
}

bool ClusterDialog::isOwner() const
{
    const std::string folder = QFileInfo(m_memberFile).absolutePath().toStdString();
    return m_agent && QFileInfo(QString::fromStdString(gossip::ownerMemberFile(folder))) == QFileInfo(m_memberFile);
}

const gossip::PcStatus* ClusterDialog::selectedNode() const
{
    const QModelIndexList rows = m_table->selectionModel()->selectedRows();
    return rows.isEmpty() ? nullptr : &m_nodes.at(rows.front().row());
}

/// Returns why the Lab's protocol, such as the user's rule, cannot run on other PCs, or an empty string.
QString ClusterDialog::refusal() const
{
    return m_study ? QString() : engineText(gossip::findProtocol(m_lab.settings().protocol.id)->singleNodeReason);
}

QString ClusterDialog::nextStepText(const gossip::ClusterStatus& status) const
{
    const auto absent =
        std::ranges::find(status.pcs, gossip::PcState::absent, [](const auto& pc) { return pc.metrics.state; });
    if (!refusal().isEmpty() && !status.isRunning) {
        return refusal();
    }
    if (!m_agent) {
        return tr("Create a cluster, or open the member file that you received.");
    }
    if (status.isRunning) {
        return tr("“%1” is running on these PCs.").arg(scenarioTitle(status.run->scenario));
    }
    if (absent != status.pcs.end()) {
        return tr("Copy each member file to its PC, and run this command there. Port %1 must be open. Built-in data "
                  "need no --data.\n%2")
            .arg(gossip::kClusterPort)
            .arg(QStringLiteral("gossiplab-cli cluster node --join NAME.member --data FOLDER"));
    }
    if (status.pcs.empty()) {
        return tr("Invite each PC that will train, including this one if it takes part.");
    }
    if (m_study && !status.connectedNodes().empty()) {
        return tr("Ready for the study.");
    }
    return status.connectedNodes().empty() ? tr("No PC is responding.")
                                           : tr("Ready to start “%1”.").arg(scenarioTitle(m_lab.settings()));
}

void ClusterDialog::refresh()
{
    if (!isVisible()) {
        return;
    }
    const gossip::ClusterStatus status = m_agent ? m_agent->status() : gossip::ClusterStatus();
    m_nodes.setNodes(status.pcs);
    m_title->setText(
        m_agent ? tr("Cluster %1, as %2").arg(QString::fromStdString(status.name), QString::fromStdString(status.self))
                : tr("No cluster yet"));
    QStringList hints{nextStepText(status)};
    if (!m_study && !status.isRunning && !status.connectedNodes().empty()) {
        for (const gossip::LocalizedText& note : gossip::startNotes(m_lab.settings(), status)) {
            hints << engineText(note);
        }
    }
    m_next->setText(hints.join(QLatin1Char('\n')));
    QStringList problems{m_error};
    for (const gossip::LocalizedText& problem : status.problems) {
        problems << engineText(problem);
    }
    for (const gossip::PcStatus& pc : status.pcs) {
        problems << engineText(pc.metrics.problem);
    }
    problems.removeAll(QString());
    m_problems->setText(problems.join(QLatin1Char('\n')));
    m_problems->setVisible(!problems.isEmpty());

    const RunSession& run = m_lab.control();
    const bool mayObserve = status.roles.observer && !status.connectedNodes().empty();
    const bool isFree = m_study ? !run.isDistributed() : !run.isActive() && !status.isRunning;
    for (QWidget* widget : std::initializer_list<QWidget*>{m_create, m_join, m_address}) {
        widget->setEnabled(!run.isDistributed());
    }
    m_invite->setEnabled(isOwner() && !m_memberJob.isBusy());
    m_grantsControl->setVisible(isOwner());
    m_report->setVisible(!m_report->text().isEmpty());
    m_revoke->setEnabled(m_invite->isEnabled() && selectedNode());  // A revocation is repeated to get it confirmed.
    m_start->setEnabled(mayObserve && status.roles.controller && isFree && !m_loading.isBusy() && refusal().isEmpty());
    m_watch->setEnabled(mayObserve && !run.isActive() && status.run);
    m_saveResult->setEnabled(mayObserve);
    m_leave->setEnabled(run.isDistributed());
    const QPushButton* next = !m_agent             ? m_create
                              : status.pcs.empty() ? m_invite
                              : status.isRunning   ? m_watch
                                                   : m_start;
    for (QPushButton* button : {m_create, m_invite, m_watch, m_start}) {
        setRole(button, button == next && button->isEnabled() ? "primary" : "");
    }
}

bool ClusterDialog::checkResult(const gossip::Result<void>& result)
{
    m_error = result ? QString() : engineText(result.error());
    refresh();
    return bool(result);
}

void ClusterDialog::createCluster(const QString& folder)
{
    if (!folder.isEmpty() && checkResult(gossip::createCluster(folder.toStdString()))) {
        join(QString::fromStdString(gossip::ownerMemberFile(folder.toStdString())));
    }
}

void ClusterDialog::join(const QString& memberFile)
{
    if (memberFile.isEmpty()) {
        return;
    }
    gossip::NodeAgentOptions options{memberFile.toStdString()};
    // Also accept full-width characters.
    const QString addresses = m_address->text().normalized(QString::NormalizationForm_KC);
    for (const QString& address : addresses.split(QRegularExpression(QStringLiteral("[, ]")), Qt::SkipEmptyParts)) {
        options.peers.push_back(address.toStdString());
    }
    m_address->setModified(false);
    auto opened = gossip::NodeAgent::open(options);
    if (opened) {
        m_agent = std::move(*opened);
        m_memberFile = memberFile;
        m_report->clear();
        QSettings().setValue(QLatin1String(kMemberKey), m_memberFile);
        QSettings().setValue(QLatin1String(kPeersKey), addresses);
    }
    checkResult(opened ? gossip::Result<void>() : opened.error());
}

void ClusterDialog::changeMembers(const MemberTask& task, bool needsConfirmation)
{
    const auto showOutcome = [this, needsConfirmation](const gossip::Result<gossip::MemberChange>& change) {
        QStringList lines;
        for (const gossip::LocalizedText& line : change ? change->report : std::vector{change.error().message}) {
            lines << engineText(line);
        }
        const bool hasFailed = !change || (needsConfirmation && !change->isConfirmed);
        m_error = hasFailed ? lines.join(u'\n') : QString();
        // It is usual that no node is running yet when a PC is invited.
        m_report->setText(change && change->isConfirmed ? lines.join(u'\n') : QString());
        refresh();
    };
    m_report->setText(tr("Contacting the PCs…"));
    m_error = m_memberJob.startCancelable([agent = m_agent, task, showOutcome](const std::stop_token& stop) {
        const auto change = task(*agent, [&stop] { return !stop.stop_requested(); });
        return [showOutcome, change] { showOutcome(change); };
    });
    refresh();
}

void ClusterDialog::invite(const QString& memberFile)
{
    if (memberFile.isEmpty()) {
        return;
    }
    const bool controls = m_grantsControl->isChecked();
    m_grantsControl->setChecked(false);  // Each further member gets these roles only on request.
    const gossip::Invitation invitation{QFileInfo(memberFile).completeBaseName().toStdString(),
                                        {.observer = controls, .controller = controls}};
    changeMembers(
        [invitation, file = memberFile.toStdString()](gossip::NodeAgent& agent, const auto& shouldContinue) {
            return agent.invite(invitation, file, shouldContinue);
        },
        false);
}

void ClusterDialog::revoke()
{
    const std::string name = selectedNode()->name;
    const QString question =
        tr("Revoke the invitation of %1? It will need a new invitation to rejoin.").arg(QString::fromStdString(name));
    if (QMessageBox::question(this, windowTitle(), question, QMessageBox::Yes | QMessageBox::No, QMessageBox::No) ==
        QMessageBox::Yes) {
        changeMembers(
            [name](gossip::NodeAgent& agent, const auto& shouldContinue) { return agent.revoke(name, shouldContinue); },
            true);
    }
}

void ClusterDialog::promptSaveResult()
{
    saveResult(QFileDialog::getExistingDirectory(this, tr("Choose where to save the model"), QDir::homePath()));
}

void ClusterDialog::saveResult(const QString& parentFolder)
{
    if (!parentFolder.isEmpty()) {
        const QString name = QStringLiteral("model-") + QDateTime::currentDateTime().toString(u"yyyyMMdd-HHmmss");
        (new FetchResultDialog(m_agent, QDir(parentFolder).filePath(name), this))->open();
    }
}

void ClusterDialog::prepareStart()
{
    const gossip::Scenario scenario = m_lab.settings();
    if (scenario.workload != gossip::Workload::training || scenario.dataset.path.empty()) {
        return confirmStart(nullptr);
    }
    const auto load = [this, spec = scenario.dataset](const std::stop_token& stop) mutable {
        const auto isWanted = [&stop](double) { return !stop.stop_requested(); };
        DatasetLoader& loader = m_lab.datasetLoader();
        gossip::Result<gossip::DatasetPtr> loaded = loader.load(spec, isWanted);
        if (!loaded) {  // The lists may be incomplete, and then the user is to see what they lack.
            spec.classes.clear();
            spec.import.categories.clear();
            loaded = loader.load(spec, isWanted);
        }
        return [this, loaded] {
            if (checkResult(loaded ? gossip::Result<void>() : loaded.error()) && isVisible()) {
                confirmStart(*loaded);
            }
        };
    };
    m_error = m_loading.startCancelable(load);
    refresh();
}

void ClusterDialog::confirmStart(const gossip::DatasetPtr& localData)
{
    gossip::Scenario scenario = m_lab.settings();
    QStringList absent;
    for (const std::string& name : gossip::absentPcs(scenario, m_agent->status())) {
        absent << QString::fromStdString(name);
    }
    const QString question =
        tr("Invited, but not connected: %1. The model would not learn from their data and would not "
           "be tested on them. Start without them?")
            .arg(absent.join(QStringLiteral(", ")));
    if (!absent.isEmpty() && QMessageBox::question(this, windowTitle(), question, QMessageBox::Yes | QMessageBox::No,
                                                   QMessageBox::No) != QMessageBox::Yes) {
        return;
    }
    if (confirmListedValues(scenario, localData)) {
        attachToRun(scenario, gossip::StartOptions{!absent.isEmpty(), localData});
    }
}

void ClusterDialog::startStudy()
{
    StudyOffer offer = *m_study;
    if (confirmListedValues(offer.scenario, offer.localData)) {
        hide();  // The main window shows the study, or why it cannot start.
        offer.start(m_agent, offer.scenario);
    }
}

bool ClusterDialog::confirmListedValues(gossip::Scenario& scenario, const gossip::DatasetPtr& localData)
{
    if (localData && !localData->labelColumn.empty()) {
        if (loadsSameData(std::exchange(m_listedFor, scenario.dataset), scenario.dataset)) {
            scenario.dataset.classes = m_listed.classes;
            scenario.dataset.import.categories = m_listed.import.categories;
        }
        m_listed = gossip::withValuesOf(scenario.dataset, *localData);
        ListedValuesDialog lists(m_listed, this);
        if (lists.exec() != QDialog::Accepted) {
            return false;
        }
        scenario.dataset = m_listed = lists.spec();
        if (const auto checked = gossip::checkScenario(scenario); !checked) {
            return checkResult(checked.error());
        }
    }
    return true;
}

void ClusterDialog::attachToRun(const gossip::Scenario& edited, const std::optional<gossip::StartOptions>& startOptions)
{
    const std::optional<gossip::SharedRun> existingRun = startOptions ? std::nullopt : m_agent->status().run;
    if (existingRun && existingRun->usesUserDataset && edited.dataset.path.empty()) {
        if (!m_agent->status().isRunning) {
            return promptSaveResult();
        }
        m_error = tr("In this run, each PC uses its own data. First drop the images for testing the model on this "
                     "window, and click “Open in the Lab”.");
        return refresh();
    }
    m_error.clear();
    hide();  // The main window shows the run, or why it cannot start.
    if (!m_lab.control().isActive()) {
        gossip::Scenario scenario = existingRun ? existingRun->scenario : edited;
        if (existingRun && existingRun->usesUserDataset) {
            scenario.dataset.path = edited.dataset.path;
        }
        m_lab.control().attachDistributed(m_agent, scenario, startOptions);
    }
}

}  // namespace gossip::ui
