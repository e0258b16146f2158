// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/bridge/lab.h"
#include "ui/models/pc_table_model.h"

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTableView>

#include <functional>

namespace gossip::ui {

/// Run ▸ Several PCs: makes a cluster, invites, shows who is there, and hands a run on them to the window. Nothing is
/// sent or listened to before it is opened for the first time.
class ClusterDialog : public QDialog {
    Q_OBJECT
public:
    /// The one of \p window, in front.
    static ClusterDialog* showFor(Lab* lab, QWidget* window);

    // What the buttons do once a file is chosen.
    void found(const QString& folder);
    void join(const QString& memberFile);
    void invite(const QString& memberFile);  ///< the PC is called as its file

protected:
    void changeEvent(QEvent* event) override;

private:
    ClusterDialog(Lab* lab, QWidget* window);
    QPushButton* makeButton(const char* name, const std::function<void()>& act);
    void makeButtons();
    void layOut();
    void retranslate();
    void refresh();
    [[nodiscard]] QString nextStep(const gossip::ClusterStatus& status) const;
    /// Empty: this member is not the owner.
    [[nodiscard]] std::string ownerFolder() const;
    [[nodiscard]] const gossip::PcStatus* chosenPc() const;
    /// Says why not. \return whether it is done
    bool succeeded(const gossip::Result<void>& result);
    void revoke();
    void share(bool begins);

    Lab* m_lab;
    std::shared_ptr<gossip::Station> m_station;
    QString m_file;
    QString m_error;
    PcTableModel m_pcs;
    QLabel* m_title = new QLabel;
    QLabel* m_about = new QLabel;
    QLabel* m_addressLabel = new QLabel;
    QLineEdit* m_address = new QLineEdit;
    QTableView* m_table = new QTableView;
    QLabel* m_next = new QLabel;
    QLabel* m_problems = new QLabel;
    QPushButton *m_found{}, *m_join{}, *m_invite{}, *m_revoke{}, *m_start{}, *m_watch{}, *m_leave{}, *m_close{};
};

}  // namespace gossip::ui
