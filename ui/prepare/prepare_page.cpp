// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/prepare/prepare_page.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/recent_files.h"
#include "ui/common/theme/theme.h"
#include "ui/prepare/preview_panel.h"
#include "ui/prepare/scenario_list.h"
#include "ui/session/run_duration_estimator.h"
#include "ui/session/workspace.h"

#include <QCheckBox>
#include <QEvent>
#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kScenarioListWidth(232);  // At the minimum window size; extra width is shared with the form.
constexpr Px kPreviewWidth(264);       // px
constexpr Px kPreparePageBaseWidth(1200);
constexpr Px kMaxExtraColumnWidth(220);  // px
constexpr int kPreviewDelayMs = 120;

}  // namespace

PreparePage::PreparePage(Workspace* workspace, QWidget* parent) : QWidget(parent), m_workspace(workspace)
{
    setObjectName(QStringLiteral("page"));
    auto* columns = new QHBoxLayout(this);
    columns->setContentsMargins(8, 8, 8, 8);
    columns->setSpacing(8);
    columns->addWidget(makeLeft());
    columns->addWidget(makeMiddle(), 1);
    columns->addWidget(makeRight());
    fillSections();
    connectWorkspace();
    onLanguageChange(this, [this] {
        retranslate();
        syncWithDocument();
    });
    retranslate();
    setAdvanced(false);
}

void PreparePage::setAdvanced(bool advanced)
{
    commitEntries();  // The rows are about to be replaced.
    m_isAdvanced = advanced;
    m_advanced->setChecked(advanced);
    m_find->clear();
    for (QWidget* part : std::initializer_list<QWidget*>{m_find, m_navigation, m_right, m_sections.front().title}) {
        part->setVisible(advanced);
    }
    syncWithDocument();
    m_pinnedSection.reset();  // The field that had the focus is now somewhere else.
    highlightCurrentSection();
}

void PreparePage::connectWorkspace()
{
    m_previewTimer.setSingleShot(true);
    m_previewTimer.setInterval(kPreviewDelayMs);
    connect(&m_previewTimer, &QTimer::timeout, this, [this] {
        const gossip::Scenario& scenario = m_workspace->document()->scenario();
        m_preview->setScenario(scenario, m_workspace->datasetLoader().cached(scenario.dataset));
    });
    m_revealTimer.setSingleShot(true);
    connect(&m_revealTimer, &QTimer::timeout, this, [this] {
        if (m_revealed != nullptr) {
            m_scroll->ensureWidgetVisible(m_revealed);
            pinSection(std::size_t(m_revealed->field().section));
        }
    });
    connect(m_workspace->document(), &ScenarioDocument::changed, this, [this] {
        if (m_workspace->document()->lastChange() == ScenarioChange::replaced) {
            clearErrors();
        }
        syncWithDocument();
    });
    connect(m_workspace->document(), &ScenarioDocument::saved, this, &PreparePage::syncWithDocument);
    connect(m_workspace->document()->history(), &QUndoStack::indexChanged, this, [this](int index) {
        // At or below that index the edits are already restored, or lost.
        m_restoreEditsButton->setVisible(!m_restoreEditsButton->isHidden() && index > m_undoIndexBeforeSwitch);
    });
    connect(m_workspace, &Workspace::commitRequested, this, &PreparePage::commitEntries);
    connect(m_workspace->run(), &RunSession::phaseChanged, this, &PreparePage::showNotes);
    connect(m_workspace->run(), &RunSession::started, &m_previewTimer, qOverload<>(&QTimer::start));
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &PreparePage::retranslate);
}

QWidget* PreparePage::makeLeft()
{
    auto* left = new QWidget(this);
    left->setObjectName(QStringLiteral("otherScenarios"));
    m_left = left;
    m_data = new QPushButton(left);
    m_data->setObjectName(QStringLiteral("ownData"));
    connect(m_data, &QPushButton::clicked, this, &PreparePage::dataRequested);
    m_listTitle = makeRoleLabel(QStringLiteral("title"), left);
    m_find = new QLineEdit(left);
    m_find->setObjectName(QStringLiteral("findScenario"));
    m_list = new ScenarioList(left);
    m_restoreEditsButton = new QPushButton(left);
    m_restoreEditsButton->setObjectName(QStringLiteral("bringBack"));
    m_restoreEditsButton->hide();
    m_loadError = makeRoleLabel(QStringLiteral("error"), left);
    m_loadError->hide();
    auto* column = new QVBoxLayout(left);
    column->setContentsMargins(0, 4, 0, 0);
    column->addWidget(m_data);
    column->addSpacing(4);
    column->addWidget(m_listTitle);
    column->addWidget(m_find);
    column->addWidget(m_list, 1);
    column->addWidget(m_loadError);
    column->addWidget(m_restoreEditsButton);
    connect(m_list, &ScenarioList::chosen, this, &PreparePage::loadScenario);
    connect(m_find, &QLineEdit::textChanged, m_list, &ScenarioList::setFilter);
    connect(m_restoreEditsButton, &QPushButton::clicked, this, &PreparePage::restoreEdits);
    return left;
}

QWidget* PreparePage::makeNavigation()
{
    auto* bar = new QWidget(this);
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(2);
    for (std::size_t section = 0; section < m_sections.size(); ++section) {
        auto* jump = new QPushButton(bar);
        jump->setObjectName(QStringLiteral("jump"));
        jump->setProperty("role", QStringLiteral("section"));
        jump->setCheckable(true);
        connect(jump, &QPushButton::clicked, this, [this, section] { jumpTo(section); });
        row->addWidget(jump);
        m_sections[section].jump = jump;
    }
    row->addStretch();
    return bar;
}

QWidget* PreparePage::makeMiddle()
{
    auto* middle = new QWidget(this);
    m_title = makeRoleLabel(QStringLiteral("title"), middle);
    m_description = makeRoleLabel(QStringLiteral("muted"), middle);
    m_runNote = makeRoleLabel(QStringLiteral("warning"), middle);
    m_save = new QPushButton(middle);
    m_save->setObjectName(QStringLiteral("saveFromPrepare"));
    connect(m_save, &QPushButton::clicked, this, &PreparePage::saveRequested);

    m_advanced = new QCheckBox(middle);
    m_advanced->setObjectName(QStringLiteral("advancedMode"));
    connect(m_advanced, &QCheckBox::clicked, this, &PreparePage::advancedToggled);
    m_navigation = makeNavigation();

    auto* titleColumn = new QVBoxLayout;
    titleColumn->setSpacing(1);
    titleColumn->addWidget(m_title);
    titleColumn->addWidget(m_description);
    auto* head = new QHBoxLayout;
    head->addLayout(titleColumn, 1);
    head->addWidget(m_advanced);
    head->addSpacing(8);
    head->addWidget(m_save);

    m_scroll = new QScrollArea(middle);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    const QScrollBar* bar = m_scroll->verticalScrollBar();
    // Emitted for user scrolling only, before the bar moves.
    connect(bar, &QScrollBar::actionTriggered, this, [this] { m_pinnedSection.reset(); });
    connect(bar, &QScrollBar::valueChanged, this, &PreparePage::highlightCurrentSection);
    connect(bar, &QScrollBar::rangeChanged, this, &PreparePage::highlightCurrentSection);
    auto* column = new QVBoxLayout(middle);
    column->setContentsMargins(0, 4, 0, 0);
    column->setSpacing(6);
    column->addLayout(head);
    column->addWidget(m_runNote);
    column->addWidget(m_navigation);
    column->addWidget(m_scroll, 1);
    makeForm();
    return middle;
}

void PreparePage::makeForm()
{
    auto* form = new QWidget(m_scroll);
    form->setObjectName(QStringLiteral("page"));
    auto* column = new QVBoxLayout(form);
    column->setContentsMargins(0, 0, 6, 0);
    column->setSpacing(8);
    for (Section& section : m_sections) {
        section.frame = makePanel(form);
        section.title = makeRoleLabel(QStringLiteral("title"), section.frame);
        auto* lines = new QVBoxLayout(section.frame);
        lines->setContentsMargins(14, 10, 8, 10);
        lines->setSpacing(2);
        lines->addWidget(section.title);
        column->addWidget(section.frame);
    }
    column->addStretch();
    m_scroll->setWidget(form);
}

QWidget* PreparePage::makeRight()
{
    auto* frame = makePanel(this);
    m_right = frame;
    auto* scroll = new QScrollArea(frame);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_preview = new PreviewPanel(scroll);
    connect(m_preview, &PreviewPanel::edited, this,
            [this](const gossip::Scenario& scenario, const QString& what, const std::string& field) {
                const QScopedValueRollback<bool> applying(m_isApplying, true);
                m_workspace->document()->edit(scenario, {what, field});
            });
    scroll->setWidget(m_preview);
    scroll->viewport()->setAutoFillBackground(false);
    m_preview->setAutoFillBackground(false);
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(1, 1, 1, 1);
    column->addWidget(scroll);
    return frame;
}

/// Identifies the set of rows. Each protocol has its own parameters, and Simple mode picks its rows by the scenario.
std::string PreparePage::rowsKey() const
{
    const gossip::Scenario& scenario = m_workspace->document()->scenario();
    return scenario.protocol.id +
           (m_isAdvanced ? std::string() : durationPath(scenario) + (scenario.dataset.path.empty() ? "" : " path"));
}

/// Rebuilds the form's rows. Simple mode puts all of them into the first section.
void PreparePage::fillSections()
{
    m_shownRows = rowsKey();  // Set first, because hiding a focused editor commits its text.
    const auto defaults = gossip::checkScenario(gossip::Scenario{});
    gossip::Scenario defaultScenario = defaults ? *defaults : gossip::Scenario{};
    defaultScenario.protocol = {m_workspace->document()->scenario().protocol.id, defaultScenario.protocol.timeoutS, {}};
    if (const auto resolved = gossip::checkScenario(defaultScenario)) {
        defaultScenario = *resolved;
    }
    for (Section& section : m_sections) {
        for (FieldEditor* old : std::exchange(section.editors, {})) {
            old->hide();
            old->deleteLater();  // Deferred, because this editor may be the one emitting the edit.
        }
    }
    QWidget* before = m_sections.back().jump;
    const gossip::Scenario& scenario = m_workspace->document()->scenario();
    for (const FormField& field : m_isAdvanced ? formFields(scenario) : simpleFormFields(scenario)) {
        Section& section = m_sections[m_isAdvanced ? std::size_t(field.section) : 0];
        auto* made = new FieldEditor(field, formValue(defaultScenario, field.info.path), section.frame,
                                     m_isAdvanced ? FieldLayout::wide : FieldLayout::simple);
        connect(made, &FieldEditor::edited, this, &PreparePage::apply);
        section.frame->layout()->addWidget(made);
        made->editor()->installEventFilter(this);
        setTabOrder(before, made->editor());
        before = made->editor();
        section.editors.push_back(made);
    }
}

FieldEditor* PreparePage::editor(const std::string& path) const
{
    for (const Section& section : m_sections) {
        for (FieldEditor* editor : section.editors) {
            if (editor->field().info.path == path && !editor->isHidden()) {
                return editor;
            }
        }
    }
    return nullptr;
}

FieldEditor* PreparePage::firstInvalidEditor() const
{
    for (const Section& section : m_sections) {
        for (FieldEditor* editor : section.editors) {
            if (!editor->isHidden() && !editor->errorText().isEmpty()) {
                return editor;
            }
        }
    }
    return nullptr;
}

QString PreparePage::firstError() const
{
    const FieldEditor* refused = firstInvalidEditor();
    return refused == nullptr ? QString() : refused->errorText();
}

void PreparePage::revealFirstError()
{
    m_revealed = firstInvalidEditor();
    if (m_revealed != nullptr) {
        m_revealed->editor()->setFocus(Qt::TabFocusReason);  // Tab focus selects the text, so typing replaces it.
        m_revealTimer.start();
    }
}

/// Commits all editors, because a keyboard shortcut can start a run while the user is still typing.
void PreparePage::commitEntries()
{
    for (const Section& section : m_sections) {
        for (FieldEditor* editor : std::vector(section.editors)) {  // A commit may replace the rows.
            editor->commit();
        }
    }
    updateInvalidEntryBlocker();
}

void PreparePage::updateInvalidEntryBlocker()
{
    m_workspace->setBlocker(Workspace::Blocker::invalidEntry, firstInvalidEditor() != nullptr);
}

/// Submits rejected input again, because another edit may have made it valid. Input that is still invalid stays in its
/// field.
/// \param refused  Maps each field's key to its scenario value and the rejected text.
void PreparePage::revalidate(const std::map<std::string, std::pair<std::string, QString>>& refused)
{
    for (const auto& [path, entry] : refused) {
        FieldEditor* field = editor(path);
        if (field != nullptr && field->value() == entry.first) {
            field->enterText(entry.second);
        }
    }
}

/// Shows every applicable row with its current value.
/// \return The first editor whose value changed, or null.
FieldEditor* PreparePage::updateEditors()
{
    const gossip::Scenario& scenario = m_workspace->document()->scenario();
    FieldEditor* changed = nullptr;
    for (Section& section : m_sections) {
        bool any = false;
        for (FieldEditor* editor : section.editors) {
            const std::string path = editor->field().info.path;
            const bool applies = fieldApplies(scenario, path);
            editor->setVisible(applies);
            if (const auto info = gossip::effectiveFieldInfo(scenario, path)) {
                editor->setRange(info->minimum, info->maximum);
            }
            const std::string value = formValue(scenario, path);
            if (changed == nullptr && applies && !editor->value().empty() && editor->value() != value) {
                changed = editor;
            }
            editor->setValue(value);
            any = any || applies;
        }
        section.frame->setVisible(any);
        section.jump->setVisible(any);
    }
    return changed;
}

/// Discards rejected input. Called when another scenario replaces the current one.
void PreparePage::clearErrors()
{
    for (const Section& section : m_sections) {
        for (FieldEditor* editor : section.editors) {
            if (!editor->errorText().isEmpty()) {
                editor->setValue(editor->value());
            }
        }
    }
    updateInvalidEntryBlocker();
}

void PreparePage::syncWithDocument()
{
    const gossip::Scenario& scenario = m_workspace->document()->scenario();
    std::map<std::string, std::pair<std::string, QString>> refused;
    for (const Section& section : m_sections) {
        for (const FieldEditor* field : section.editors) {
            if (!field->errorText().isEmpty()) {
                refused[field->field().info.path] = {field->value(), field->enteredText()};
            }
        }
    }
    if (rowsKey() != m_shownRows) {
        fillSections();
    }
    FieldEditor* const changed = updateEditors();
    m_title->setText(m_workspace->document()->isModified() ? tr("%1 (modified)").arg(scenarioTitle(scenario))
                                                           : scenarioTitle(scenario));
    m_description->setText(scenarioDescription(scenario));
    m_list->setCurrentScenario(scenario.name);
    // For a listed scenario, its card already shows the description.
    m_description->setVisible(m_list->currentRow() < 0 && !m_description->text().isEmpty());
    m_data->setText(scenario.dataset.path.empty() ? tr("Try your data…") : tr("Back to your data"));
    revalidate(refused);
    updateInvalidEntryBlocker();
    if (std::exchange(m_shownName, scenario.name) == scenario.name && changed != nullptr && !m_isApplying) {
        m_revealed = changed;  // Scroll to the field that an undo or redo changed.
        m_revealTimer.start();
    }
    showNotes();
    highlightCurrentSection();
    m_previewTimer.start();
}

void PreparePage::showNotes()
{
    m_runNote->setVisible(m_workspace->run()->isActive());
}

void PreparePage::apply(const std::string& path, const std::string& json)
{
    auto changed = (m_isAdvanced ? withField : withSimpleField)(m_workspace->document()->scenario(), path, json);
    FieldEditor* origin = editor(path);
    if (!changed) {
        if (origin != nullptr) {
            origin->showError(engineText(changed.error()));
            m_revealed = origin;
            m_revealTimer.start();
        }
        return;
    }
    if (origin != nullptr) {
        origin->setValue(formValue(*changed, path));
    }
    const QScopedValueRollback<bool> applying(m_isApplying, true);
    m_workspace->document()->edit(*changed,
                                  {origin != nullptr ? engineText(origin->field().info.label) : QString(), path});
    updateInvalidEntryBlocker();
}

void PreparePage::loadScenario(const QString& path)
{
    const bool hadEdits = m_workspace->document()->isModified();
    const int before = m_workspace->document()->history()->index();
    QString error;
    const bool opened = m_workspace->document()->replaceWith(path, &error);
    m_loadError->setText(error);
    m_loadError->setVisible(!opened);
    if (opened) {
        setLastWork(RecentKind::scenarios, path);
        clearErrors();  // Needed even if the same scenario was chosen again.
    }
    if (opened && hadEdits) {
        m_undoIndexBeforeSwitch = before;
        m_restoreEditsButton->show();
    }
}

void PreparePage::restoreEdits()
{
    m_workspace->document()->history()->setIndex(m_undoIndexBeforeSwitch);
}

void PreparePage::jumpTo(std::size_t section)
{
    for (FieldEditor* editor : m_sections[section].editors) {
        if (editor->isVisible()) {
            editor->editor()->setFocus(Qt::TabFocusReason);  // Tab focus selects the text, so typing replaces it.
            break;
        }
    }
    // Setting the focus may have scrolled only to the row, but the section title should be visible too.
    m_scroll->verticalScrollBar()->setValue(m_sections[section].frame->y());
    pinSection(section);
}

/// Pins the section of an editor that receives keyboard focus.
bool PreparePage::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::FocusIn) {
        return QWidget::eventFilter(watched, event);
    }
    for (const Section& section : m_sections) {
        for (const FieldEditor* editor : section.editors) {
            if (editor->editor() == watched) {
                pinSection(std::size_t(editor->field().section));
            }
        }
    }
    return QWidget::eventFilter(watched, event);
}

void PreparePage::pinSection(std::size_t section)
{
    m_pinnedSection = section;
    highlightCurrentSection();
}

/// Highlights the pinned section until the user scrolls. Otherwise highlights the section at a reading position that
/// moves down the viewport in proportion to the scroll position, so that every section can become current.
void PreparePage::highlightCurrentSection()
{
    const QScrollBar* bar = m_scroll->verticalScrollBar();
    const double share = bar->maximum() > 0 ? double(bar->value()) / bar->maximum() : 0.0;
    const double readAt = bar->value() + share * m_scroll->viewport()->height();
    std::size_t marked = 0;
    for (std::size_t i = 0; i < m_sections.size(); ++i) {
        if (!m_sections[i].frame->isHidden() && m_sections[i].frame->y() <= readAt) {
            marked = i;
        }
    }
    if (m_pinnedSection && !m_sections[*m_pinnedSection].frame->isHidden()) {
        marked = *m_pinnedSection;
    }
    for (std::size_t i = 0; i < m_sections.size(); ++i) {
        m_sections[i].jump->setChecked(i == marked);
    }
}

void PreparePage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    updateColumnWidths();
}

void PreparePage::updateColumnWidths()
{
    const double wider = std::clamp<double>((width() - kPreparePageBaseWidth) / 4.0, 0.0, kMaxExtraColumnWidth);
    m_left->setFixedWidth(int(kScenarioListWidth + wider));
    m_right->setFixedWidth(int(kPreviewWidth + wider));
}

void PreparePage::retranslate()
{
    updateColumnWidths();
    if (isVisible()) {
        m_previewTimer.start();
    }
    const QString titles[] = {tr("Data"),    tr("Model and training"), tr("Workers"),    tr("Protocol"),
                              tr("Network"), tr("Stopping"),           tr("Evaluation"), tr("Scenario")};
    for (std::size_t section = 0; section < m_sections.size(); ++section) {
        m_sections[section].title->setText(titles[section]);
        m_sections[section].title->setFont(uiFont(15, true));
        m_sections[section].jump->setText(titles[section]);
        m_sections[section].jump->setAccessibleName(tr("Go to: %1").arg(titles[section]));
    }
    m_listTitle->setText(tr("Scenarios"));
    m_find->setPlaceholderText(tr("Search"));
    m_find->setAccessibleName(tr("Search scenarios"));
    m_title->setFont(uiFont(16, true));
    m_restoreEditsButton->setText(tr("Restore my changes"));
    m_runNote->setText(tr("A run is in progress. Changes apply to the next run."));
    m_advanced->setText(tr("Advanced mode"));
    m_save->setText(tr("Save scenario…"));
}

void PreparePage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    m_previewTimer.start();
}

}  // namespace gossip::ui
