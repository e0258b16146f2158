// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;

namespace gossip::ui {

class ImportFindings;
class ImportFooter;
class ImportSession;

/// The step "Check the data". Before there are data, it shows which layouts are expected.
class ImportPage : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the page.
    explicit ImportPage(ImportSession& session, QWidget* parent = nullptr);

    /// These ask the user for data and open them.
    void chooseFolder();
    void chooseFile();
    [[nodiscard]] ImportFooter& footer() { return *m_footer; }

Q_SIGNALS:
    void failed(const QString& message);
    /// Asks to open \p folder as if it had been dropped, because it may hold results instead of data.
    void folderChosen(const QString& folder);

private:
    QWidget* makeInvitation();
    void refresh();
    [[nodiscard]] QString headlineText() const;

    ImportSession& m_session;
    QLabel* m_headline;
    QLabel* m_failure;
    QWidget* m_folderRoles;
    QWidget* m_preview;
    ImportFindings* m_findings;
    QWidget* m_classes;
    QWidget* m_invitation;
    ImportFooter* m_footer;
};

}  // namespace gossip::ui
