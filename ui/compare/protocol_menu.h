// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMenu>

#include <string>
#include <vector>

namespace gossip::ui {

/// A menu with a checkable entry for every protocol.
class ProtocolMenu : public QMenu {
    Q_OBJECT
public:
    explicit ProtocolMenu(QWidget* parent);

    [[nodiscard]] std::vector<std::string> checkedIds() const;
    void setCheckedIds(const std::vector<std::string>& ids);  ///< Unchecks all other protocols.
    void retranslate();

Q_SIGNALS:
    void selectionChanged();
};

}  // namespace gossip::ui
