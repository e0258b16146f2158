// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <optional>

class QLabel;

namespace gossip::ui {

class ClusterMap;
class LabSession;

/// The map with its caption, and what a click on a node does: it opens the node's menu or, in a lesson, edits links.
class MapPanel : public QWidget {
    Q_OBJECT
public:
    explicit MapPanel(LabSession& lab, QWidget* parent = nullptr);

    void refresh(std::optional<double> momentS);
    /// If true, clicking two workers between runs adds or removes their link in the settings.
    void setLinksEditable(bool isEditable);

Q_SIGNALS:
    void failed(const QString& message);

private:
    [[nodiscard]] bool isEditingLinks() const;
    [[nodiscard]] QString caption(std::optional<double> momentS) const;
    void showNodeMenu(int node);
    void pickLinkEnd(int worker);

    LabSession& m_lab;
    ClusterMap* m_map;
    QLabel* m_gap;
    QLabel* m_caption;
    bool m_areLinksEditable = false;
    std::optional<int> m_firstLinkEnd;
};

}  // namespace gossip::ui
