// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMenu>

#include <string>
#include <vector>

namespace gossip::ui {

/// A menu with a checkable entry for every protocol, and one for all of them. It stays open while they are ticked.
class ProtocolMenu : public QMenu {
    Q_OBJECT
public:
    explicit ProtocolMenu(QWidget* parent);

    [[nodiscard]] std::vector<std::string> checkedIds() const;
    void setCheckedIds(const std::vector<std::string>& ids);  ///< Unchecks all other protocols.
    void retranslate();

Q_SIGNALS:
    void selectionChanged();

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void onSelectionChanged();

    QAction* m_all;
    std::vector<QAction*> m_protocols;
};

}  // namespace gossip::ui
