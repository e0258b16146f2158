// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/node_agent.h"
#include "ui/common/background_job.h"
#include "ui/common/cluster/study_offer.h"
#include "ui/lab/cluster/node_table_model.h"

#include <QCheckBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTableView>

#include <functional>
#include <optional>

namespace gossip::ui {

class LabSession;

/// The dialog behind File ▸ Several PCs. Creates a cluster, invites nodes, shows their status, and starts or attaches
/// to a distributed run in the Lab. The program neither looks for other PCs nor listens on the network until this
/// dialog is first opened.
class ClusterDialog : public QDialog {
    Q_OBJECT
public:
    /// Shows and raises the dialog of \p window, creating it on first use. \p lab must outlive it.
    /// \param study  If set, the dialog is modal, and starts this study instead of the Lab's scenario.
    static ClusterDialog* showFor(LabSession& lab, QWidget* window, std::optional<StudyOffer> study = {});

    // The actions of the buttons, once a file has been chosen.
    void createCluster(const QString& folder);
    void join(const QString& memberFile);
    void invite(const QString& memberFile);  ///< The node is named after the file.
    /// Fetches the result of the last run into a new folder inside \p parentFolder.
    void saveResult(const QString& parentFolder);

private:
    ClusterDialog(LabSession& lab, QWidget* window);
    QPushButton* makeButton(const char* name, const std::function<void()>& act);
    void makeButtons();
    void layOut();
    void setTexts();
    void refresh();
    [[nodiscard]] QString nextStepText(const gossip::ClusterStatus& status) const;
    [[nodiscard]] QString refusal() const;
    [[nodiscard]] bool isOwner() const;
    [[nodiscard]] const gossip::PcStatus* selectedNode() const;
    /// Displays the error of \p result, if any, and returns true on success.
    bool checkResult(const gossip::Result<void>& result);
    void revoke();
    using MemberTask =
        std::function<gossip::Result<gossip::MemberChange>(gossip::NodeAgent&, const gossip::ContinuePredicate&)>;
    /// Runs \p task in the background, because it waits for the nodes, and displays its report.
    /// \param needsConfirmation  Whether it counts as an error if no node confirms the change.
    void changeMembers(const MemberTask& task, bool needsConfirmation);
    void promptSaveResult();
    /// Loads this PC's copy of a user dataset in the background, and goes on with confirmStart().
    void prepareStart();
    /// Asks about absent PCs and about the names in a table, and starts the run if the user agrees.
    void confirmStart(const gossip::DatasetPtr& localData);
    /// Lets the user list the classes and categories of a table in \p scenario. Returns false if the run is not to
    /// start.
    bool confirmListedValues(gossip::Scenario& scenario, const gossip::DatasetPtr& localData);
    void startStudy();
    /// Starts a new run if \p startOptions is set, and otherwise watches the existing one.
    void attachToRun(const gossip::Scenario& edited, const std::optional<gossip::StartOptions>& startOptions);

    LabSession& m_lab;
    std::shared_ptr<gossip::NodeAgent> m_agent;
    std::optional<StudyOffer> m_study;
    QString m_memberFile;
    QString m_error;
    /// The classes and categories that the user last listed, and the dataset for which. They are kept out of the Lab's
    /// settings, because only a run on several PCs needs them.
    gossip::DatasetSpec m_listed, m_listedFor;
    NodeTableModel m_nodes;
    QLabel* m_title = new QLabel;
    QLabel* m_about = new QLabel;
    QLabel* m_addressLabel = new QLabel;
    QLineEdit* m_address = new QLineEdit;
    QTableView* m_table = new QTableView;
    QCheckBox* m_grantsControl = new QCheckBox;
    QLabel* m_report = new QLabel;
    QLabel* m_next = new QLabel;
    QLabel* m_problems = new QLabel;
    QPushButton *m_create{}, *m_join{}, *m_invite{}, *m_revoke{}, *m_start{}, *m_watch{}, *m_leave{}, *m_close{};
    QPushButton* m_saveResult{};
    BackgroundJob m_loading;
    BackgroundJob m_memberJob;
};

}  // namespace gossip::ui
