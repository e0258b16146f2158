// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/settings/settings_sheet.h"

#include "engine/core/spec/worker_sites.h"
#include "ui/common/forms/field_editor.h"
#include "ui/common/forms/scenario_form.h"
#include "ui/common/forms/value_text.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/settings/fault_table.h"

#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kSettingsSheetWidth(760);
constexpr Px kSettingsSheetHeight(640);
constexpr auto kScheduledFaultsPath = "faults";

/// Returns true if every word of \p query occurs in one of \p texts.
bool matchesSettingsQuery(const QString& query, const QStringList& texts)
{
    // NFKC makes the full-width and half-width forms of a character match, which both occur in Japanese input.
    const QString all = texts.join(u' ').normalized(QString::NormalizationForm_KC);
    const QStringList words = splitEntries(query.normalized(QString::NormalizationForm_KC), u" ");
    return std::ranges::all_of(words, [&all](const QString& word) { return all.contains(word, Qt::CaseInsensitive); });
}

bool takesTabFocusIn(const QWidget& widget, const QWidget* window)
{
    const bool acceptsTab = (widget.focusPolicy() & Qt::TabFocus) != 0;
    return widget.window() == window && acceptsTab && widget.focusProxy() == nullptr;
}

}  // namespace

SettingsSheet::SettingsSheet(LabSession& lab, QWidget* parent)
    : QDialog(parent),
      m_lab(lab),
      m_search(new QLineEdit(this)),
      m_scroll(new QScrollArea(this)),
      m_faults(new FaultTable(this)),
      m_noMatch(new QLabel(tr("No setting of this experiment matches the search."), this))
{
    setWindowTitle(tr("All settings"));
    m_search->setPlaceholderText(tr("Search settings"));
    m_search->setAccessibleName(tr("Search settings"));
    m_search->setClearButtonEnabled(true);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setWidget(makeSections());
    m_scroll->widget()->setAutoFillBackground(false);

    auto* note = new QLabel(tr("Changes apply to the next run. Those that have a slider also act on this one."), this);
    setRole(note, "muted");
    auto* resetButton = new QPushButton(tr("Reset"), this);
    resetButton->setToolTip(tr("Restores the settings with which the experiment was opened."));
    auto* closeButton = new QPushButton(tr("Close"), this);
    setRole(closeButton, "primary");
    // Enter confirms a field, and must not also press a button.
    resetButton->setAutoDefault(false);
    closeButton->setAutoDefault(false);
    auto* bottom = new QHBoxLayout;
    bottom->addWidget(resetButton);
    bottom->addWidget(note);
    bottom->addStretch();
    bottom->addWidget(closeButton);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(20, 16, 20, 16);
    column->setSpacing(10);
    column->addWidget(m_search);
    column->addWidget(m_scroll, 1);
    column->addLayout(bottom);

    const auto showNote = [this, note] { note->setVisible(m_lab.control().isActive()); };
    connect(&m_lab.control(), &RunSession::phaseChanged, this, showNote);
    connect(&m_lab, &LabSession::settingsChanged, this, &SettingsSheet::showSettings);
    connect(m_search, &QLineEdit::textChanged, this, &SettingsSheet::filter);
    connect(resetButton, &QPushButton::clicked, this, &SettingsSheet::reset);
    connect(closeButton, &QPushButton::clicked, this, &QDialog::accept);
    connect(m_faults, &FaultTable::edited, this, [this](const std::string& json) {
        m_faults->showError(m_lab.settings().setField(kScheduledFaultsPath, json));
    });
    showNote();
    showSettings();
    resize(kSettingsSheetWidth.rounded(), kSettingsSheetHeight.rounded());
    m_search->setFocus();
}

/// A field submits its text when it loses the focus, which can happen while the base class is destroyed.
SettingsSheet::~SettingsSheet()
{
    for (QWidget* child : findChildren<QWidget*>()) {
        child->disconnect(this);
    }
}

void SettingsSheet::done(int result)
{
    const QWidget* const alreadyShown = firstRejectedRow();
    for (FieldEditor* editor : findChildren<FieldEditor*>()) {
        editor->commit();
    }
    QWidget* const rejected = firstRejectedRow();
    const bool discardsSeenError = result == Rejected && rejected == alreadyShown;
    if (rejected == nullptr || discardsSeenError) {
        QDialog::done(result);
        return;
    }
    if (rejected->isHidden()) {
        m_search->clear();
    }
    m_scroll->ensureWidgetVisible(rejected);
    if (const auto* editor = qobject_cast<FieldEditor*>(rejected)) {
        editor->editor()->setFocus();
    }
}

QWidget* SettingsSheet::firstRejectedRow() const
{
    for (const Section& section : m_sections) {
        const auto editor = std::ranges::find_if(section.editors, &FieldEditor::hasRejectedText);
        if (editor != section.editors.end()) {
            return *editor;
        }
    }
    return m_faults->hasError() ? m_faults : nullptr;
}

QWidget* SettingsSheet::makeSections()
{
    auto* content = new QWidget(this);
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 12, 0);
    column->setSpacing(0);
    const auto add = [&](const QString& title, std::vector<std::string> prefixes) {
        auto* heading = new QLabel(title, content);
        heading->setFont(uiFont(15, true));
        heading->setContentsMargins(0, 16, 0, 4);
        auto* rows = new QVBoxLayout;
        column->addLayout(rows);
        rows->addWidget(heading);
        m_sections.push_back({.heading = heading, .rows = rows, .prefixes = std::move(prefixes), .editors = {}});
    };
    add(tr("General"), {});
    add(tr("Workers"), {"workers."});
    add(tr("Protocol"), {"protocol."});
    add(tr("Topology"), {"topology."});
    add(tr("Network"), {"network."});
    add(tr("PCs"), {"pc."});
    add(tr("Scheduled faults"), {kScheduledFaultsPath});
    m_sections.back().rows->addWidget(m_faults);
    add(tr("Data distribution"), {"dataset.partition.", "workers.groups"});
    add(tr("Data"), {"dataset."});
    add(tr("Model"), {"model."});
    add(tr("Training"), {"training."});
    add(tr("Stop conditions"), {"stop."});
    add(tr("Evaluation and recording"), {"evaluation.", "recording.", "checkpoint."});
    setRole(m_noMatch, "muted");
    column->addWidget(m_noMatch);
    column->addStretch();
    return content;
}

const SettingsSheet::Section& SettingsSheet::sectionOf(const std::string& path) const
{
    const Section* best = &m_sections.front();
    std::size_t longest = 0;
    for (const Section& section : m_sections) {
        for (const std::string& prefix : section.prefixes) {
            if (path.starts_with(prefix) && prefix.size() > longest) {
                best = &section;
                longest = prefix.size();
            }
        }
    }
    return *best;
}

/// Returns those of \p all that belong to \p section and affect the next run or its rival.
std::vector<FieldInfo> SettingsSheet::fieldsOf(const Section& section, const std::vector<FieldInfo>& all) const
{
    std::vector<FieldInfo> fields;
    for (const FieldInfo& field : all) {
        if (&sectionOf(field.path) == &section && m_lab.settings().whyNoEffect(field.path).isEmpty()) {
            fields.push_back(field);
        }
    }
    return fields;
}

/// A field whose value has not changed is left alone, so that rejected text stays until the user corrects it.
void SettingsSheet::showSettings()
{
    const Scenario& scenario = m_lab.settings().scenario();
    const std::vector<FieldInfo> all = formFields(scenario);
    for (Section& section : m_sections) {
        updateEditors(section, fieldsOf(section, all));
        for (FieldEditor* editor : section.editors) {
            const std::string json = fieldValue(scenario, editor->field().path);
            if (json != editor->value()) {
                editor->setValue(json);
            }
        }
    }
    m_faults->setFirstSite(QString::fromStdString(allSites(scenario.workers).front().first));
    const std::string faultsJson = fieldValue(scenario, kScheduledFaultsPath);
    if (faultsJson != m_faults->value()) {
        m_faults->setValue(faultsJson);
    }
    updateTabOrder();
    filter();
}

/// Gives \p section one editor for each of \p fields. Editors that are still needed stay, and keep the focus.
void SettingsSheet::updateEditors(Section& section, const std::vector<FieldInfo>& fields)
{
    std::erase_if(section.editors, [&](FieldEditor* editor) {
        const bool isObsolete = std::ranges::count(fields, editor->field()) == 0;
        if (isObsolete) {
            editor->disconnect(this);
            section.rows->removeWidget(editor);
            editor->hide();
            editor->deleteLater();
        }
        return isObsolete;
    });
    // The remaining editors are in the order of the fields, so a mismatch means that an editor is missing there.
    for (std::size_t i = 0; i < fields.size(); ++i) {
        if (i == section.editors.size() || section.editors[i]->field() != fields[i]) {
            FieldEditor* editor = makeEditor(fields[i]);
            section.editors.insert(section.editors.begin() + std::ptrdiff_t(i), editor);
            section.rows->insertWidget(int(i) + 1, editor);
        }
    }
}

FieldEditor* SettingsSheet::makeEditor(const FieldInfo& field)
{
    auto* editor = new FieldEditor(field, FieldLayout::wide, m_faults->parentWidget());
    connect(editor, &FieldEditor::edited, this, [this, editor](const std::string& path, const std::string& json) {
        const QString message = m_lab.settings().setField(path, json);
        if (message.isEmpty()) {
            editor->setValue(fieldValue(m_lab.settings().scenario(), path));
        } else {
            editor->showError(message);
        }
    });
    return editor;
}

/// New widgets would otherwise come after the buttons at the bottom.
void SettingsSheet::updateTabOrder()
{
    QWidget* previous = m_search;
    for (const Section& section : m_sections) {
        for (int row = 0; row < section.rows->count(); ++row) {
            for (QWidget* child : section.rows->itemAt(row)->widget()->findChildren<QWidget*>()) {
                if (takesTabFocusIn(*child, this)) {
                    setTabOrder(previous, child);
                    previous = child;
                }
            }
        }
    }
}

void SettingsSheet::filter()
{
    bool hasAnyMatch = false;
    for (const Section& section : m_sections) {
        bool hasMatch = false;
        const auto showIfMatching = [&](QWidget* row, const QStringList& texts) {
            const bool isMatch = matchesSettingsQuery(m_search->text(), texts + QStringList(section.heading->text()));
            row->setVisible(isMatch);
            hasMatch = hasMatch || isMatch;
        };
        for (FieldEditor* editor : section.editors) {
            showIfMatching(editor, editor->searchTexts());
        }
        if (&section == &sectionOf(kScheduledFaultsPath)) {
            showIfMatching(m_faults, {QString::fromLatin1(kScheduledFaultsPath), FaultTable::helpText()});
        }
        section.heading->setVisible(hasMatch);
        hasAnyMatch = hasAnyMatch || hasMatch;
    }
    m_noMatch->setVisible(!hasAnyMatch);
}

void SettingsSheet::reset()
{
    m_lab.settings().reset();
    // Setting each value again discards any text that was rejected.
    for (const Section& section : m_sections) {
        for (FieldEditor* editor : section.editors) {
            editor->setValue(editor->value());
        }
    }
    m_faults->setValue(m_faults->value());
}

}  // namespace gossip::ui
