// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/prepare_page.h"

#include "ui/bridge/lab.h"
#include "ui/bridge/messages.h"
#include "ui/look/theme.h"
#include "ui/models/words.h"
#include "ui/panels/label_and_panel.h"
#include "ui/panels/preview_panel.h"
#include "ui/panels/scenario_list.h"

#include <gossip/findings.h>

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

constexpr Px kListWidth(232);     // px, of the least window; what is more is shared with the form
constexpr Px kPreviewWidth(264);  // px
constexpr Px kUsualWidth(1200);   // px of this page
constexpr Px kMostWider(220);     // px
constexpr int kPreviewDelayMs = 120;

}  // namespace

PreparePage::PreparePage(Lab* lab, QWidget* parent) : QWidget(parent), m_lab(lab)
{
    setObjectName(QStringLiteral("page"));
    auto* columns = new QHBoxLayout(this);
    columns->setContentsMargins(8, 8, 8, 8);
    columns->setSpacing(8);
    columns->addWidget(makeLeft());
    columns->addWidget(makeMiddle(), 1);
    columns->addWidget(makeRight());
    fillSections();
    connectLab();
    retranslate();
    follow();
}

void PreparePage::connectLab()
{
    m_previewSoon.setSingleShot(true);
    m_previewSoon.setInterval(kPreviewDelayMs);
    connect(&m_previewSoon, &QTimer::timeout, this, [this] {
        const gossip::Scenario& scenario = m_lab->document()->scenario();
        m_preview->present(scenario, m_lab->data().held(scenario.dataset));
    });
    m_revealSoon.setSingleShot(true);
    connect(&m_revealSoon, &QTimer::timeout, this, [this] {
        if (m_revealed != nullptr) {
            m_scroll->ensureWidgetVisible(m_revealed);
            aimAt(std::size_t(m_revealed->field().section));
        }
    });
    connect(m_lab->document(), &ScenarioDocument::changed, this, [this] {
        if (m_lab->document()->change() == ScenarioChange::replaced) {
            forgetRefusals();
        }
        follow();
    });
    connect(m_lab->document(), &ScenarioDocument::saved, this, &PreparePage::follow);
    connect(m_lab->document()->history(), &QUndoStack::indexChanged, this, [this](int index) {
        m_bringBack->setVisible(!m_bringBack->isHidden() && index > m_putAway);  // else they are back, or gone
    });
    connect(m_lab, &Lab::entriesWanted, this, &PreparePage::takeEntries);
    connect(m_lab->run(), &RunSession::phaseChanged, this, &PreparePage::showNotes);
    connect(m_lab->run(), &RunSession::started, &m_previewSoon, qOverload<>(&QTimer::start));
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
    m_listTitle = label(QStringLiteral("title"), left);
    m_find = new QLineEdit(left);
    m_find->setObjectName(QStringLiteral("findScenario"));
    m_list = new ScenarioList(left);
    m_bringBack = new QPushButton(left);
    m_bringBack->setObjectName(QStringLiteral("bringBack"));
    m_bringBack->hide();
    m_why = label(QStringLiteral("error"), left);
    m_why->hide();
    auto* column = new QVBoxLayout(left);
    column->setContentsMargins(0, 4, 0, 0);
    column->addWidget(m_data);
    column->addSpacing(4);
    column->addWidget(m_listTitle);
    column->addWidget(m_find);
    column->addWidget(m_list, 1);
    column->addWidget(m_why);
    column->addWidget(m_bringBack);
    connect(m_list, &ScenarioList::chosen, this, &PreparePage::choose);
    connect(m_find, &QLineEdit::textChanged, m_list, &ScenarioList::find);
    connect(m_bringBack, &QPushButton::clicked, this, &PreparePage::bringBack);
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
    m_title = label(QStringLiteral("title"), middle);
    m_description = label(QStringLiteral("muted"), middle);
    m_runNote = label(QStringLiteral("warning"), middle);
    m_save = new QPushButton(middle);
    m_save->setObjectName(QStringLiteral("saveFromPrepare"));
    connect(m_save, &QPushButton::clicked, this, &PreparePage::saveRequested);

    auto* words = new QVBoxLayout;
    words->setSpacing(1);
    words->addWidget(m_title);
    words->addWidget(m_description);
    auto* head = new QHBoxLayout;
    head->addLayout(words, 1);
    head->addWidget(m_save, 0, Qt::AlignTop);

    m_scroll = new QScrollArea(middle);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    const QScrollBar* bar = m_scroll->verticalScrollBar();
    connect(bar, &QScrollBar::actionTriggered, this, [this] { m_aimed.reset(); });  // by hand, and before it moves
    connect(bar, &QScrollBar::valueChanged, this, &PreparePage::markSection);
    connect(bar, &QScrollBar::rangeChanged, this, &PreparePage::markSection);
    auto* column = new QVBoxLayout(middle);
    column->setContentsMargins(0, 4, 0, 0);
    column->setSpacing(6);
    column->addLayout(head);
    column->addWidget(m_runNote);
    column->addWidget(makeNavigation());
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
        section.frame = panel(form);
        section.title = label(QStringLiteral("title"), section.frame);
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
    auto* frame = panel(this);
    m_right = frame;
    auto* scroll = new QScrollArea(frame);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_preview = new PreviewPanel(scroll);
    connect(m_preview, &PreviewPanel::edited, this,
            [this](const gossip::Scenario& scenario, const QString& what, const std::string& field) {
                const QScopedValueRollback<bool> applying(m_isApplying, true);
                m_lab->document()->edit(scenario, {what, field});
            });
    scroll->setWidget(m_preview);
    scroll->viewport()->setAutoFillBackground(false);
    m_preview->setAutoFillBackground(false);
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(1, 1, 1, 1);
    column->addWidget(scroll);
    return frame;
}

/// Lines for the protocol in force; another protocol brings other parameters, so the lines are made anew.
void PreparePage::fillSections()
{
    const auto defaults = gossip::checkScenario(gossip::Scenario{});
    gossip::Scenario usual = defaults ? *defaults : gossip::Scenario{};
    usual.protocol = {m_lab->document()->scenario().protocol.id, usual.protocol.timeoutS, {}};
    if (const auto resolved = gossip::checkScenario(usual)) {
        usual = *resolved;
    }
    for (Section& section : m_sections) {
        for (FieldEditor* old : section.editors) {
            old->hide();
            old->deleteLater();  // it may be the one that is telling of the edit
        }
        section.editors.clear();
    }
    QWidget* before = m_sections.back().jump;
    for (const FormField& field : formFields(m_lab->document()->scenario())) {
        Section& section = m_sections[std::size_t(field.section)];
        auto* made = new FieldEditor(field, formValue(usual, field.info.path), section.frame);
        connect(made, &FieldEditor::edited, this, &PreparePage::apply);
        section.frame->layout()->addWidget(made);
        made->editor()->installEventFilter(this);
        setTabOrder(before, made->editor());
        before = made->editor();
        section.editors.push_back(made);
    }
    m_shownProtocol = m_lab->document()->scenario().protocol.id;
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

FieldEditor* PreparePage::refusedEditor() const
{
    for (const Section& section : m_sections) {
        for (FieldEditor* editor : section.editors) {
            if (!editor->isHidden() && !editor->refusal().isEmpty()) {
                return editor;
            }
        }
    }
    return nullptr;
}

QString PreparePage::refusal() const
{
    const FieldEditor* refused = refusedEditor();
    return refused == nullptr ? QString() : refused->refusal();
}

void PreparePage::revealRefusal()
{
    m_revealed = refusedEditor();
    if (m_revealed != nullptr) {
        m_revealed->editor()->setFocus(Qt::TabFocusReason);  // and what is typed replaces it
        m_revealSoon.start();
    }
}

/// A key can ask for a start in the middle of an entry.
void PreparePage::takeEntries()
{
    for (const Section& section : m_sections) {
        for (FieldEditor* editor : section.editors) {
            editor->commit();
        }
    }
    tellOfRefusals();
}

void PreparePage::tellOfRefusals()
{
    m_lab->setObstacle(Lab::Obstacle::invalidEntry, refusedEditor() != nullptr);
}

/// What was refused stays, beside the value that is in force, until it is mended; another edit may have made it right.
/// \param refused  by field: value and entry
void PreparePage::judgeAgain(const std::map<std::string, std::pair<std::string, QString>>& refused)
{
    for (const auto& [path, entry] : refused) {
        FieldEditor* field = editor(path);
        if (field != nullptr && field->value() == entry.first) {
            field->enter(entry.second);
        }
    }
}

/// Shows every line that counts, with its value. \return the first one that had another
FieldEditor* PreparePage::fillIn()
{
    const gossip::Scenario& scenario = m_lab->document()->scenario();
    FieldEditor* changed = nullptr;
    for (Section& section : m_sections) {
        bool any = false;
        for (FieldEditor* editor : section.editors) {
            const std::string path = editor->field().info.path;
            const bool counts = fieldCounts(scenario, path);
            editor->setVisible(counts);
            if (const auto info = gossip::fieldOf(scenario, path)) {
                editor->setRange(info->minimum, info->maximum);
            }
            const std::string value = formValue(scenario, path);
            if (changed == nullptr && counts && !editor->value().empty() && editor->value() != value) {
                changed = editor;
            }
            editor->setValue(value);
            any = any || counts;
        }
        section.frame->setVisible(any);
        section.jump->setVisible(any);
    }
    return changed;
}

/// Another scenario takes the place of this one, with what was typed into it.
void PreparePage::forgetRefusals()
{
    for (const Section& section : m_sections) {
        for (FieldEditor* editor : section.editors) {
            if (!editor->refusal().isEmpty()) {
                editor->setValue(editor->value());
            }
        }
    }
    tellOfRefusals();
}

void PreparePage::follow()
{
    const gossip::Scenario& scenario = m_lab->document()->scenario();
    std::map<std::string, std::pair<std::string, QString>> refused;
    for (const Section& section : m_sections) {
        for (const FieldEditor* field : section.editors) {
            if (!field->refusal().isEmpty()) {
                refused[field->field().info.path] = {field->value(), field->entered()};
            }
        }
    }
    if (scenario.protocol.id != m_shownProtocol) {
        fillSections();
    }
    FieldEditor* const changed = fillIn();
    m_title->setText(m_lab->document()->isModified() ? tr("%1 (changed)").arg(scenarioTitle(scenario))
                                                     : scenarioTitle(scenario));
    m_description->setText(scenarioDescription(scenario));
    m_list->mark(scenario.name);
    // A shipped scenario's card says it already.
    m_description->setVisible(m_list->currentRow() < 0 && !m_description->text().isEmpty());
    m_data->setText(scenario.dataset.path.empty() ? tr("Learn from your own data…") : tr("Back to your own data"));
    judgeAgain(refused);
    tellOfRefusals();
    if (std::exchange(m_shownName, scenario.name) == scenario.name && changed != nullptr && !m_isApplying) {
        m_revealed = changed;  // undone or redone: it is to be seen
        m_revealSoon.start();
    }
    showNotes();
    markSection();
    m_previewSoon.start();
}

void PreparePage::showNotes()
{
    m_runNote->setVisible(m_lab->run()->isActive());
}

void PreparePage::apply(const std::string& path, const std::string& json)
{
    const auto changed = withField(m_lab->document()->scenario(), path, json);
    FieldEditor* origin = editor(path);
    if (!changed) {
        if (origin != nullptr) {
            origin->refuse(engineText(changed.error()));
            m_revealed = origin;
            m_revealSoon.start();
        }
        return;
    }
    if (origin != nullptr) {
        origin->setValue(formValue(*changed, path));
    }
    const QScopedValueRollback<bool> applying(m_isApplying, true);
    m_lab->document()->edit(*changed, {origin != nullptr ? engineText(origin->field().info.label) : QString(), path});
    tellOfRefusals();
}

void PreparePage::choose(const QString& path)
{
    const bool hadEdits = m_lab->document()->isModified();
    const int before = m_lab->document()->history()->index();
    QString why;
    const bool opened = m_lab->document()->replaceBy(path, &why);
    m_why->setText(why);
    m_why->setVisible(!opened);
    if (opened) {
        forgetRefusals();  // also of the one that was chosen before
    }
    if (opened && hadEdits) {
        m_putAway = before;
        m_bringBack->show();
    }
}

void PreparePage::bringBack()
{
    m_lab->document()->history()->setIndex(m_putAway);
}

void PreparePage::jumpTo(std::size_t section)
{
    for (FieldEditor* editor : m_sections[section].editors) {
        if (editor->isVisible()) {
            editor->editor()->setFocus(Qt::TabFocusReason);  // and what is typed replaces it
            break;
        }
    }
    // Focus may have scrolled to the line only; the section's title belongs on the screen too.
    m_scroll->verticalScrollBar()->setValue(m_sections[section].frame->y());
    aimAt(section);
}

/// The keyboard has come to a line.
bool PreparePage::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::FocusIn) {
        return QWidget::eventFilter(watched, event);
    }
    for (const Section& section : m_sections) {
        for (const FieldEditor* editor : section.editors) {
            if (editor->editor() == watched) {
                aimAt(std::size_t(editor->field().section));
            }
        }
    }
    return QWidget::eventFilter(watched, event);
}

void PreparePage::aimAt(std::size_t section)
{
    m_aimed = section;
    markSection();
}

/// Where the keyboard is or somebody went to, until they scroll on; then what is being read: as far down the view as
/// the view is down the form, so that every section has its turn.
void PreparePage::markSection()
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
    if (m_aimed && !m_sections[*m_aimed].frame->isHidden()) {
        marked = *m_aimed;
    }
    for (std::size_t i = 0; i < m_sections.size(); ++i) {
        m_sections[i].jump->setChecked(i == marked);
    }
}

void PreparePage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    shareWidth();
}

void PreparePage::shareWidth()
{
    const double wider = std::clamp<double>((width() - kUsualWidth) / 4.0, 0.0, kMostWider);
    m_left->setFixedWidth(int(kListWidth + wider));
    m_right->setFixedWidth(int(kPreviewWidth + wider));
}

void PreparePage::retranslate()
{
    shareWidth();
    if (isVisible()) {
        m_previewSoon.start();
    }
    const QString titles[] = {tr("Data"), tr("Model and training"), tr("Workers"), tr("Protocol"), tr("Network"),
                              tr("End"),  tr("Evaluation"),         tr("Scenario")};
    for (std::size_t section = 0; section < m_sections.size(); ++section) {
        m_sections[section].title->setText(titles[section]);
        m_sections[section].title->setFont(uiFont(15, true));
        m_sections[section].jump->setText(titles[section]);
        m_sections[section].jump->setAccessibleName(tr("Go to: %1").arg(titles[section]));
    }
    m_listTitle->setText(tr("Ready scenarios"));
    m_find->setPlaceholderText(tr("Find"));
    m_find->setAccessibleName(tr("Find a scenario"));
    m_title->setFont(uiFont(16, true));
    m_bringBack->setText(tr("Bring back my changes"));
    m_runNote->setText(tr("A run is going on. What you change here counts for the next run."));
    m_save->setText(tr("Save scenario…"));
}

void PreparePage::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() != QEvent::LanguageChange) {
        return;
    }
    retranslate();
    follow();
}

void PreparePage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    m_previewSoon.start();
}

}  // namespace gossip::ui
