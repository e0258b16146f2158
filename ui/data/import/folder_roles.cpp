// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/folder_roles.h"

#include "engine/core/spec/import_spec.h"
#include "ui/common/forms/choice_box.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_session.h"

#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QStylePainter>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr std::size_t kShownFolderNames = 3;
constexpr Px kLevelBoxWidth(300);
constexpr Px kMinLevelBoxWidth(110);
constexpr Px kLevelRoleGap(12);

/// Returns the first few names of a level's folders, with an ellipsis if there are more.
QStringList firstFolderNames(const datasets::FolderLevel& folders)
{
    QStringList names;
    for (std::size_t i = 0; i < std::min(kShownFolderNames, folders.examples.size()); ++i) {
        names << QString::fromStdString(folders.examples[i]);
    }
    if (folders.distinct > std::size_t(names.size())) {
        names << QStringLiteral("…");
    }
    return names;
}

}  // namespace

/// A choice of roles that shows some names of the level's folders before the chosen role. It takes those names from its
/// accessible description.
class LevelBox : public ChoiceBox {
public:
    using ChoiceBox::ChoiceBox;

    [[nodiscard]] FolderRole role() const { return FolderRole(currentData().toInt()); }
    [[nodiscard]] QSize sizeHint() const override { return {kLevelBoxWidth.rounded(), ChoiceBox::sizeHint().height()}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {kMinLevelBoxWidth.rounded(), sizeHint().height()}; }

protected:
    void paintEvent(QPaintEvent*) override
    {
        QStylePainter painter(this);
        QStyleOptionComboBox option;
        initStyleOption(&option);
        painter.drawComplexControl(QStyle::CC_ComboBox, option);
        const QRect field = style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, this);
        painter.setPen(theme().ink);
        painter.setFont(uiFont(13, true));
        painter.drawText(field, Qt::AlignRight | Qt::AlignVCenter, currentText());
        const int room =
            field.width() - painter.fontMetrics().horizontalAdvance(currentText()) - kLevelRoleGap.rounded();
        painter.setFont(uiFont());
        painter.drawText(field, Qt::AlignLeft | Qt::AlignVCenter,
                         painter.fontMetrics().elidedText(accessibleDescription(), Qt::ElideRight, room));
    }
};

FolderRoles::FolderRoles(ImportSession& session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_title(new QLabel(tr("Folders"))),
      m_levelRow(new QHBoxLayout),
      m_patternTitle(new QLabel(tr("Class pattern in file names"))),
      m_pattern(new QLineEdit)
{
    setRole(m_title, "muted");
    setRole(m_patternTitle, "muted");
    m_pattern->setAccessibleName(m_patternTitle->text());
    m_pattern->setPlaceholderText(QStringLiteral("^([^_]+)_"));
    m_pattern->setToolTip(tr("A regular expression whose part in parentheses is the class. For example, ^([^_]+)_ "
                             "finds “scratch” in scratch_01.png."));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(8);
    row->addWidget(m_title);
    row->addLayout(m_levelRow);
    row->addWidget(m_patternTitle);
    row->addWidget(m_pattern);
    row->addStretch(1);
    connect(m_pattern, &QLineEdit::editingFinished, this, &FolderRoles::commitPattern);
    connect(&session, &ImportSession::inspected, this, &FolderRoles::refresh);
    refresh();
}

void FolderRoles::refresh()
{
    const datasets::Layout& source = m_session.layout();
    while (m_boxes.size() < source.levels.size()) {
        addLevel();
    }
    for (std::size_t level = 0; level < m_boxes.size(); ++level) {
        const bool exists = level < source.levels.size();
        m_boxes[level]->setVisible(exists);
        m_slashes[level]->setVisible(exists && level > 0);
        if (!exists) {
            continue;
        }
        const datasets::FolderLevel& folders = source.levels[level];
        m_boxes[level]->setAccessibleDescription(firstFolderNames(folders).join(tr(", ")));
        m_boxes[level]->setCurrentIndex(m_boxes[level]->findData(int(folders.role)));
        m_boxes[level]->update();
    }
    const bool needsPattern = std::ranges::count(source.levels, FolderRole::label, &datasets::FolderLevel::role) == 0;
    const std::string& entered = m_session.requested().dataset.import->classPattern;
    m_title->setVisible(!source.levels.empty());
    m_pattern->setText(QString::fromStdString(entered.empty() ? source.classPattern : entered));
    m_pattern->setVisible(needsPattern);
    m_patternTitle->setVisible(needsPattern);
}

void FolderRoles::addLevel()
{
    const std::size_t level = m_boxes.size();
    auto* slash = new QLabel(QStringLiteral("/"), this);
    setRole(slash, "muted");
    auto* box = new LevelBox(this);
    box->setAccessibleName(tr("Role of folder level %1").arg(level + 1));
    box->addItem(tr("sites"), int(FolderRole::site));
    box->addItem(tr("classes"), int(FolderRole::label));
    box->addItem(tr("kinds of defect"), int(FolderRole::kind));
    box->addItem(tr("training or test"), int(FolderRole::split));
    box->addItem(tr("parts or lots"), int(FolderRole::part));
    box->addItem(tr("no meaning"), int(FolderRole::ignore));
    connect(box, &QComboBox::activated, this, [this, level] { chooseRole(level); });
    if (m_boxes.empty()) {
        setTabOrder(m_pattern, box);
    } else {
        setTabOrder(m_boxes.back(), box);
    }
    m_levelRow->addWidget(slash);
    m_levelRow->addWidget(box);
    m_slashes.push_back(slash);
    m_boxes.push_back(box);
}

/// Only one level can give the sites, the classes or the split. If another level has the chosen one of these roles,
/// the two levels swap their roles.
void FolderRoles::chooseRole(std::size_t level)
{
    ImportSpec import = *m_session.requested().dataset.import;
    // The setting needs a role for every level. If it lacks them, the detected roles are the starting point.
    if (import.levels.size() != m_session.layout().levels.size()) {
        import.levels.clear();
        for (const datasets::FolderLevel& folders : m_session.layout().levels) {
            import.levels.push_back(folders.role);
        }
    }
    const FolderRole before = import.levels[level];
    const FolderRole chosen = m_boxes[level]->role();
    // Several levels can name the part or be ignored. Any other role is swapped with the level that has it.
    if (chosen != FolderRole::part && chosen != FolderRole::ignore) {
        std::ranges::replace(import.levels, chosen, before);
    }
    import.levels[level] = chosen;
    if (chosen == FolderRole::split) {
        import.splitColumn.clear();  // It may decline any given split.
    }
    const auto givesClasses = [](FolderRole role) { return role == FolderRole::label || role == FolderRole::kind; };
    const bool changesClasses = before != chosen && (givesClasses(before) || givesClasses(chosen));
    if (changesClasses) {
        import.classPattern.clear();
        import.classes.clear();
        import.goodClass.clear();
    }
    m_session.setImport(import);
}

void FolderRoles::commitPattern()
{
    if (!m_pattern->isModified()) {
        return;
    }
    m_pattern->setModified(false);
    ImportSpec import = *m_session.requested().dataset.import;
    import.classPattern = m_pattern->text().toStdString();
    import.classes.clear();
    import.goodClass.clear();
    m_session.setImport(import);
}

}  // namespace gossip::ui
