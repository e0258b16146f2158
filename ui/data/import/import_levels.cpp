// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_levels.h"

#include "ui/common/label_and_panel.h"
#include "ui/common/theme/button.h"

#include <QButtonGroup>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>

#include <algorithm>
#include <array>

namespace gossip::ui {

namespace {

using gossip::FolderRole;
using gossip::datasets::FolderRoles;
using gossip::datasets::levelOf;

constexpr std::array kFolderRoles{FolderRole::site, FolderRole::split, FolderRole::label, FolderRole::part,
                                  FolderRole::ignore};
constexpr int kMaxClassPatternLength = 200;
constexpr int kMaxAnswerExamplesLength = 40;

QString levelExamplesText(const gossip::datasets::FolderLevelReport& level)
{
    return QString::fromStdString(gossip::datasets::formatExamples(level));
}

/// Drops the settings that name classes, because those classes no longer exist.
void forgetClasses(gossip::ImportSpec& import)
{
    import.classes.clear();
    import.goodClass.clear();
}

}  // namespace

ImportLevels::ImportLevels(ImportSession* session, QWidget* parent)
    : QFrame(parent),
      m_session(session),
      m_title(makeRoleLabel(QStringLiteral("title"), this)),
      m_reset(namedButton("importLevelsReset", this)),
      m_grid(new QGridLayout),
      m_patternLabel(new QLabel(this)),
      m_pattern(new QLineEdit(this)),
      m_question(makeRoleLabel(QStringLiteral("alert"), this)),
      m_answerColumn(new QVBoxLayout)
{
    setProperty("role", QStringLiteral("panel"));
    m_reset->setProperty("role", QStringLiteral("link"));
    m_question->setObjectName(QStringLiteral("importLevelsQuestion"));
    m_pattern->setObjectName(QStringLiteral("importClassPattern"));
    m_pattern->setMaxLength(kMaxClassPatternLength);
    m_patternLabel->setBuddy(m_pattern);
    m_grid->setColumnStretch(0, 1);
    m_grid->setHorizontalSpacing(12);
    m_grid->setVerticalSpacing(2);
    m_answerColumn->setSpacing(2);
    auto* head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    head->addWidget(m_reset);
    auto* pattern = new QHBoxLayout;
    pattern->addWidget(m_patternLabel);
    pattern->addWidget(m_pattern, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 8, 8);
    column->setSpacing(4);
    column->addLayout(head);
    column->addLayout(m_grid);
    column->addLayout(pattern);
    column->addWidget(m_question);
    column->addLayout(m_answerColumn);
    connect(m_reset, &QPushButton::clicked, this, [this] {
        gossip::DatasetSpec dataset = m_session->requested().dataset;
        dataset.import.levels.clear();
        dataset.import.classPattern.clear();
        forgetClasses(dataset.import);
        m_session->setDatasetSpec(dataset, m_reset->text());
    });
    connect(m_pattern, &QLineEdit::editingFinished, this, &ImportLevels::commit);
    connect(m_session, &ImportSession::changed, this, &ImportLevels::refresh);
    refresh();
}

QString ImportLevels::roleText(FolderRole role)
{
    switch (role) {
    case FolderRole::site:
        return tr("Site");
    case FolderRole::split:
        return tr("Split");
    case FolderRole::label:
        return tr("Class");
    case FolderRole::part:
        return tr("Part");
    case FolderRole::ignore:
        break;
    }
    return tr("Ignore");
}

QString ImportLevels::roleHelp(FolderRole role)
{
    switch (role) {
    case FolderRole::site:
        return tr("Each of these folders is a site, such as a factory. Each site becomes one worker.");
    case FolderRole::split:
        return tr("These folders divide the images into training, validation and test data. Their names say which.");
    case FolderRole::label:
        return tr("Each of these folders is a class. The model learns to tell them apart.");
    case FolderRole::part:
        return tr("Each of these folders is one part, lot or day. Its images stay together in one split.");
    case FolderRole::ignore:
        break;
    }
    return tr("The names of these folders mean nothing. The images in them are still used.");
}

FolderRoles ImportLevels::shownRoles() const
{
    const std::vector<gossip::datasets::FolderLevelReport>& levels = m_session->folderLevels();
    FolderRoles roles = m_session->requested().dataset.import.levels;
    if (roles.empty()) {
        std::ranges::transform(levels, std::back_inserter(roles), &gossip::datasets::FolderLevelReport::role);
    }
    roles.resize(levels.size(), FolderRole::ignore);
    return roles;
}

/// Returns the readings between which the user has yet to choose.
std::vector<FolderRoles> ImportLevels::openReadings() const
{
    if (m_session->found() && m_session->requested().dataset.import.levels.empty()) {
        for (const gossip::datasets::DataWarning& warning : m_session->found()->report.warnings) {
            if (!warning.readings.empty()) {
                return warning.readings;
            }
        }
    }
    return {};
}

void ImportLevels::addRow()
{
    const std::size_t level = m_rows.size();
    const Row row{makeRoleLabel(QString(), this), new QButtonGroup(this)};
    row.examples->setTextFormat(Qt::PlainText);
    row.examples->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);  // Long names must not widen the page.
    row.examples->setWordWrap(false);
    m_grid->addWidget(row.examples, int(level), 0);
    QWidget* previous = level == 0 ? static_cast<QWidget*>(m_reset) : m_rows.back().roles->buttons().back();
    for (const FolderRole role : kFolderRoles) {
        auto* button = new QRadioButton(this);
        button->setObjectName(QStringLiteral("importLevel%1_%2")
                                  .arg(level + 1)
                                  .arg(QString::fromStdString(gossip::datasets::folderRoleName(role))));
        m_grid->addWidget(button, int(level), int(row.roles->buttons().size()) + 1);
        row.roles->addButton(button, int(role));
        setTabOrder(previous, button);
        previous = button;
    }
    connect(row.roles, &QButtonGroup::idClicked, this, [this, level](int id) { setRole(level, FolderRole(id)); });
    m_rows.push_back(row);
}

void ImportLevels::refreshRow(std::size_t level, const FolderRoles& roles)
{
    const Row& row = m_rows[level];
    const bool exists = level < roles.size();
    const QString examples = exists ? levelExamplesText(m_session->folderLevels()[level]) : QString();
    row.examples->setVisible(exists);
    row.examples->setText(tr("Level %1: %2").arg(level + 1).arg(examples));
    for (const FolderRole role : kFolderRoles) {
        QAbstractButton* button = row.roles->button(int(role));
        button->setVisible(exists);
        button->setText(roleText(role));
        button->setAccessibleDescription(row.examples->text());
        button->setToolTip(roleHelp(role));
        if (exists && roles[level] == role) {
            button->setChecked(true);
        }
    }
}

void ImportLevels::refreshQuestion()
{
    const std::vector<FolderRoles> readings = openReadings();
    m_question->setVisible(!readings.empty());
    m_question->setText(readings.size() == 1
                            ? tr("Are these folders really classes? They may be dates, lots, sites, cameras or parts "
                                 "of a dataset for object detection.")
                            : tr("These folders can be read in several ways. Which is right?"));
    while (m_answers.size() < readings.size()) {
        QPushButton* answer = namedButton("importLevelsAnswer", this);
        connect(answer, &QPushButton::clicked, this, [this, k = m_answers.size()] { setRoles(openReadings().at(k)); });
        setTabOrder(m_answers.empty() ? static_cast<QWidget*>(m_pattern) : m_answers.back(), answer);
        m_answerColumn->addWidget(answer, 0, Qt::AlignLeft);
        m_answers.push_back(answer);
    }
    for (std::size_t k = 0; k < m_answers.size(); ++k) {
        m_answers[k]->setVisible(k < readings.size());
        if (k >= readings.size()) {
            continue;
        }
        QStringList roles;
        std::ranges::transform(readings[k], std::back_inserter(roles), roleText);
        QString classes = levelExamplesText(m_session->folderLevels()[*levelOf(readings[k], FolderRole::label)]);
        if (classes.size() > kMaxAnswerExamplesLength) {
            classes = classes.left(kMaxAnswerExamplesLength) + u'…';
        }
        m_answers[k]->setText(tr("%1: the classes are %2")
                                  .arg(roles.join(QStringLiteral(" / ")), classes.replace(u'&', QStringLiteral("&&"))));
        m_answers[k]->setToolTip(tr("Gives the folder levels these roles. You can still change each of them."));
    }
}

void ImportLevels::refresh()
{
    const gossip::ImportSpec& import = m_session->requested().dataset.import;
    const QString proposedPattern =
        m_session->found() ? QString::fromStdString(m_session->found()->report.classPattern) : QString();
    const FolderRoles roles = shownRoles();
    setVisible(!roles.empty() || !proposedPattern.isEmpty() || !import.classPattern.empty());
    m_title->setText(tr("What the folders stand for"));
    m_reset->setText(tr("Use the suggested roles"));
    m_reset->setToolTip(tr("Discards your roles and pattern. The roles are detected again from the names."));
    m_reset->setVisible(!import.levels.empty() || !import.classPattern.empty());
    while (m_rows.size() < roles.size()) {
        addRow();
    }
    for (std::size_t level = 0; level < m_rows.size(); ++level) {
        refreshRow(level, roles);
    }
    const bool needsPattern = !levelOf(roles, FolderRole::label) || !import.classPattern.empty();
    m_patternLabel->setVisible(needsPattern);
    m_patternLabel->setText(tr("Class in the file name"));
    m_pattern->setVisible(needsPattern);
    m_pattern->setAccessibleName(m_patternLabel->text());
    m_pattern->setToolTip(tr("A regular expression whose one group is the class. For example, ^([^_]+)_ finds dent "
                             "in dent_0012.png."));
    m_pattern->setPlaceholderText(proposedPattern);
    if (!m_pattern->isModified()) {
        m_pattern->setText(QString::fromStdString(import.classPattern));
    }
    refreshQuestion();
}

void ImportLevels::setRole(std::size_t level, FolderRole role)
{
    FolderRoles roles = shownRoles();
    // Only one level can be the class or the split, so the level that had this role takes the one that becomes free.
    if (const auto other = levelOf(roles, role); other && (role == FolderRole::label || role == FolderRole::split)) {
        roles[*other] = roles[level];
    }
    roles[level] = role;
    setRoles(roles);
}

void ImportLevels::setRoles(const FolderRoles& roles)
{
    gossip::DatasetSpec dataset = m_session->requested().dataset;
    if (roles == dataset.import.levels) {
        return;
    }
    if (levelOf(roles, FolderRole::label) != levelOf(shownRoles(), FolderRole::label)) {
        forgetClasses(dataset.import);
    }
    if (levelOf(roles, FolderRole::label)) {
        dataset.import.classPattern.clear();
    }
    dataset.import.levels = roles;
    m_session->setDatasetSpec(dataset, tr("Folder roles"));
}

void ImportLevels::commit()
{
    gossip::DatasetSpec dataset = m_session->requested().dataset;
    const bool wasEdited = m_pattern->isModified();
    m_pattern->setModified(false);
    if (wasEdited && m_pattern->text().toStdString() != dataset.import.classPattern) {
        dataset.import.classPattern = m_pattern->text().toStdString();
        forgetClasses(dataset.import);
        m_session->setDatasetSpec(dataset, m_patternLabel->text());
    }
}

}  // namespace gossip::ui
