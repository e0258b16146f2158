// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/scenario_document.h"

#include "ui/common/bundled_files.h"
#include "ui/session/scenario_io.h"

#include <gossip/scenario/parser.h>

#include <QFileInfo>
#include <QUndoCommand>

#include <utility>

namespace gossip::ui {

/// An undoable edit or replacement of the scenario. QUndoStack applies it when it is pushed.
class ScenarioDocument::EditCommand : public QUndoCommand {
public:
    EditCommand(ScenarioDocument* document, Content after, ScenarioEdit edit)
        : QUndoCommand(edit.description),
          m_document(document),
          m_before(document->m_content),
          m_after(std::move(after)),
          m_edit(std::move(edit))
    {}
    void undo() override { applyTransition(m_after, m_before); }
    void redo() override { applyTransition(m_before, m_after); }
    [[nodiscard]] int id() const override { return m_edit.field.empty() ? -1 : 0; }
    bool mergeWith(const QUndoCommand* newer) override
    {
        const auto* next = static_cast<const EditCommand*>(newer);
        if (next->m_edit.field != m_edit.field) {
            return false;
        }
        m_after = next->m_after;
        setText(next->text());
        setObsolete(gossip::toJson(m_after.scenario) == gossip::toJson(m_before.scenario));
        return true;
    }

private:
    /// Switches to \p to. The path and saved state change only if the whole scenario is replaced, because an edit may
    /// be undone after the file was saved.
    void applyTransition(const Content& from, const Content& to)
    {
        Content next = to;
        if (from.path == to.path && from.savedJson == to.savedJson) {
            next.path = m_document->m_content.path;
            next.savedJson = m_document->m_content.savedJson;
        }
        m_document->setContent(std::move(next), m_edit.kind);
    }
    ScenarioDocument* m_document;
    Content m_before;
    Content m_after;
    ScenarioEdit m_edit;
};

void ScenarioDocument::setContent(Content content, ScenarioChange change)
{
    m_change = change;
    m_content = std::move(content);
    Q_EMIT changed();
}

void ScenarioDocument::edit(const gossip::Scenario& scenario, const ScenarioEdit& edit)
{
    if (gossip::toJson(scenario) != gossip::toJson(m_content.scenario)) {
        m_history.push(new EditCommand(this, {scenario, m_content.savedJson, m_content.path}, edit));
    }
}

void ScenarioDocument::setScenario(const gossip::Scenario& scenario)
{
    m_history.clear();
    setContent({scenario, m_content.savedJson, m_content.path});
}

std::optional<ScenarioDocument::Content> ScenarioDocument::read(const QString& path, QString* error)
{
    const std::optional<gossip::Scenario> found = readScenario(path, error);
    if (!found) {
        return std::nullopt;
    }
    const QFileInfo info(path);
    const bool ownFile = !info.isDir() && !isBundled(path);
    return Content{*found, gossip::toJson(*found), ownFile ? info.absoluteFilePath() : QString()};
}

bool ScenarioDocument::open(const QString& path, QString* error)
{
    std::optional<Content> content = read(path, error);
    if (content) {
        m_history.clear();
        setContent(std::move(*content));
    }
    return content.has_value();
}

bool ScenarioDocument::replaceWith(const QString& path, QString* error)
{
    std::optional<Content> content = read(path, error);
    const bool unchanged =
        content && !isModified() && content->savedJson == m_content.savedJson && content->path == m_content.path;
    if (content && !unchanged) {
        m_history.push(
            new EditCommand(this, std::move(*content), {tr("Change scenario"), {}, ScenarioChange::replaced}));
    }
    return content.has_value();
}

void ScenarioDocument::replaceWith(const gossip::Scenario& scenario, const QString& description)
{
    m_history.push(
        new EditCommand(this, {scenario, gossip::toJson(scenario), {}}, {description, {}, ScenarioChange::replaced}));
}

void ScenarioDocument::makeNew()
{
    const gossip::Scenario unnamed;
    gossip::Scenario made = m_content.scenario;
    made.name = unnamed.name;
    made.title = unnamed.title;
    made.description = unnamed.description;
    m_history.clear();
    setContent({made, gossip::toJson(made), {}});
}

bool ScenarioDocument::save(const QString& path, QString* error)
{
    if (!writeScenario(m_content.scenario, path, error)) {
        return false;
    }
    m_content.path = QFileInfo(path).absoluteFilePath();
    m_content.savedJson = gossip::toJson(m_content.scenario);
    Q_EMIT saved();
    return true;
}

}  // namespace gossip::ui
