// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <QListWidget>

#include <string>
#include <vector>

namespace gossip::ui {

/// Lists the bundled scenarios, grouped by purpose, and the user's recent ones. The selected entry expands to show its
/// description. Selecting an entry emits chosen().
class ScenarioList : public QListWidget {
    Q_OBJECT
public:
    explicit ScenarioList(QWidget* parent = nullptr);

    /// Selects the scenario with this name, or clears the selection if it is not in the list.
    void setCurrentScenario(const std::string& name);
    /// Shows only the scenarios whose title or description contains all of \p words.
    void setFilter(const QString& words);
    [[nodiscard]] QSize minimumSizeHint() const override { return {160, 120}; }

Q_SIGNALS:
    void chosen(const QString& path);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    enum Group { firstSteps, oneFault, comparisons, userFiles, kGroups };
    struct Entry {
        QString path;
        gossip::Scenario scenario;
        Group group;
    };

    void add(const QString& path, Group group);
    void loadUserFiles();
    void fill();
    void choose(const QListWidgetItem* item);
    [[nodiscard]] static QString titleOf(Group group);

    std::vector<Entry> m_entries;
    QStringList m_userFiles;
    std::string m_currentName;
    QString m_filter;
};

}  // namespace gossip::ui
