// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <optional>
#include <utility>

class QLabel;
class QMenu;
class QPushButton;

namespace gossip::ui {

class WorkerMap;
class LabSession;
class Timeline;
enum class LabFault;

/// The map with its caption and timeline, and what a click on a replica does: it enlarges a card of the playground,
/// opens the replica's menu or, in a lesson, edits links.
class MapPanel : public QWidget {
    Q_OBJECT
public:
    explicit MapPanel(LabSession& lab, QWidget* parent = nullptr);

    /// \param momentS  The time of the selected run to show, or nullopt for the present.
    void refresh(std::optional<double> momentS);
    /// If true, clicking two workers between runs adds or removes their link in the settings.
    void setLinksEditable(bool isEditable);
    /// If \p isAllowed is false, the timeline is hidden from the next refresh() on, and the map gets its room.
    void allowTimeline(bool isAllowed) { m_allowsTimeline = isAllowed; }

Q_SIGNALS:
    void failed(const QString& message);
    void enlargedWorkerChanged();

private:
    [[nodiscard]] bool isEditingLinks() const;
    [[nodiscard]] QString caption(std::optional<double> momentS) const;
    [[nodiscard]] QString playgroundCaption() const;
    void activate(int replica);
    void showReplicaMenu(int replica);
    void addFaultAction(QMenu& menu, int replica, LabFault fault, const QString& injectText, const QString& endText);
    void pickLinkEnd(int worker);
    void toggleLink(std::pair<int, int> link);

    LabSession& m_lab;
    WorkerMap* m_map;
    QLabel* m_gap;
    QLabel* m_caption;
    QPushButton* m_allWorkers;
    Timeline* m_timeline;
    bool m_areLinksEditable = false;
    bool m_allowsTimeline = true;
    std::optional<int> m_firstLinkEnd;
};

}  // namespace gossip::ui
