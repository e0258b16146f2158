// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/mistakes_panel.h"

#include "ui/bridge/messages.h"
#include "ui/bridge/run_session.h"
#include "ui/bridge/scenario_document.h"
#include "ui/look/theme.h"
#include "ui/models/same_data.h"
#include "ui/models/words.h"
#include "ui/panels/label_and_panel.h"
#include "ui/views/mistake_gallery.h"
#include "ui/views/table_row.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QListWidget>
#include <QLocale>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr int kPerPage = 24;
constexpr Px kPicture(64);
constexpr Px kMistakeWidth(94);  // of a picture and what stands below it
constexpr Px kMistakeHeight(122);

QIcon iconOf(const gossip::Dataset& data, std::size_t picture)
{
    const QImage image = pictureOf(data.test, data.shape, picture);
    const int side = kPicture.whole();
    const bool isEnlarged = std::max(image.width(), image.height()) < side;  // then its pixels are to be seen
    return QPixmap::fromImage(
        image.scaled(side, side, Qt::KeepAspectRatio, isEnlarged ? Qt::FastTransformation : Qt::SmoothTransformation));
}

/// Rows of a table are read, not seen.
bool isTable(const gossip::DatasetPtr& data)
{
    return data && !data->test.values.empty();
}

}  // namespace

MistakesPanel::MistakesPanel(RunSession* run, ScenarioDocument* document, QWidget* parent)
    : QWidget(parent),
      m_run(run),
      m_document(document),
      m_note(label(QStringLiteral("muted"), this)),
      m_pictures(new QListWidget(this)),
      m_before(new QPushButton(this)),
      m_place(label(QStringLiteral("muted"), this)),
      m_next(new QPushButton(this)),
      m_why(new QPushButton(this)),
      m_leaveOut(new QPushButton(this))
{
    m_pictures->setObjectName(QStringLiteral("sureMistakes"));
    m_before->setObjectName(QStringLiteral("surerMistakes"));
    m_next->setObjectName(QStringLiteral("furtherMistakes"));
    m_why->setObjectName(QStringLiteral("whyMistaken"));
    m_leaveOut->setObjectName(QStringLiteral("leaveOut"));
    m_pictures->setViewMode(QListView::IconMode);
    m_pictures->setMovement(QListView::Static);
    m_pictures->setResizeMode(QListView::Adjust);
    m_pictures->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_pictures->setTabKeyNavigation(false);
    m_pictures->setStyleSheet(QStringLiteral("QListWidget { padding: 6px; }"));
    m_place->setWordWrap(false);
    auto* row = new QHBoxLayout;
    for (QWidget* part : std::initializer_list<QWidget*>{m_before, m_place, m_next}) {
        row->addWidget(part);
    }
    row->addStretch();
    row->addWidget(m_why);
    row->addWidget(m_leaveOut);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 8, 0, 0);
    column->addWidget(m_note);
    column->addWidget(m_pictures, 1);
    column->addLayout(row);
    column->addStretch();
    connect(m_before, &QPushButton::clicked, this, [this] { showPage(m_page - 1); });
    connect(m_next, &QPushButton::clicked, this, [this] { showPage(m_page + 1); });
    connect(m_leaveOut, &QPushButton::clicked, this, &MistakesPanel::leaveOutOrTakeBack);
    connect(m_why, &QPushButton::clicked, this, &MistakesPanel::askWhy);
    connect(m_pictures, &QListWidget::itemActivated, this, &MistakesPanel::askWhy);
    connect(m_pictures, &QListWidget::itemSelectionChanged, this, &MistakesPanel::refresh);
    connect(m_document, &ScenarioDocument::changed, this, &MistakesPanel::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, [this] { showPage(m_page); });
    retranslate();
}

void MistakesPanel::setAnswers(const gossip::Evaluation& answers, const gossip::DatasetPtr& dataset)
{
    m_data = dataset;
    m_isAnswered = m_data && !answers.probabilities.empty();
    m_mistakes = m_isAnswered ? gossip::sureMistakes(answers, m_data->test) : std::vector<gossip::SureMistake>();
    showPage(0);
}

void MistakesPanel::showPage(int page)
{
    m_page = page;
    m_pictures->clear();
    m_pictures->setIconSize({kPicture.whole(), kPicture.whole()});
    m_pictures->setViewMode(isTable(m_data) ? QListView::ListMode : QListView::IconMode);
    m_pictures->setWordWrap(isTable(m_data));
    m_pictures->setGridSize(isTable(m_data) ? QSize() : QSize(kMistakeWidth.whole(), kMistakeHeight.whole()));
    m_pictures->setFont(uiFont(11));
    const std::size_t first = std::size_t(page) * kPerPage;
    for (std::size_t i = first; i < std::min(first + kPerPage, m_mistakes.size()); ++i) {
        const gossip::Mistake& mistake = m_mistakes[i].mistake;
        auto* item = new QListWidgetItem(textOf(m_mistakes[i]), m_pictures);
        if (!isTable(m_data)) {
            item->setIcon(iconOf(*m_data, mistake.picture));
            item->setTextAlignment(Qt::AlignHCenter | Qt::AlignTop);
        }
        if (!m_data->test.names.empty()) {
            const std::string& name = m_data->test.names[mistake.picture];
            item->setData(Qt::UserRole, QByteArray::fromStdString(name));
            item->setToolTip(QString::fromStdString(name));
        }
    }
    refresh();
}

QString MistakesPanel::textOf(const gossip::SureMistake& sure) const
{
    const auto className = [this](int number) { return engineText(m_data->classNames[std::size_t(number)]); };
    const auto& [picture, truth, taken] = sure.mistake;
    if (isTable(m_data)) {
        //: a row of a table, its label, what the model takes it for, how sure it is, and what stands in the row
        return tr("%1: %2 → %3, %4 sure\n%5")
            .arg(rowText(m_data->test, picture), className(truth), className(taken), percentText(sure.probability),
                 cellsText(*m_data, m_data->test, picture));
    }
    //: a picture's label, what the model takes it for, and how sure it is
    return tr("%1\n→ %2\n%3").arg(className(truth), className(taken), percentText(sure.probability));
}

std::vector<std::string> MistakesPanel::chosen() const
{
    std::vector<std::string> names;
    for (int i = 0; i < m_pictures->count(); ++i) {
        if (const QListWidgetItem* item = m_pictures->item(i); item->isSelected()) {
            names.push_back(item->data(Qt::UserRole).toByteArray().toStdString());
        }
    }
    return names;
}

bool MistakesPanel::areLeftOut(const std::vector<std::string>& names) const
{
    const std::vector<std::string>& out = m_document->scenario().dataset.import.exclude;
    return std::all_of(names.begin(), names.end(), [&out](const std::string& name) {
        return std::find(out.begin(), out.end(), name) != out.end();
    });
}

void MistakesPanel::leaveOutOrTakeBack()
{
    const std::vector<std::string> names = chosen();
    const bool takeBack = areLeftOut(names);
    gossip::Scenario scenario = m_document->scenario();
    std::vector<std::string>& out = scenario.dataset.import.exclude;
    for (const std::string& name : names) {
        std::erase(out, name);
        if (!takeBack) {
            out.push_back(name);
        }
    }
    m_document->edit(scenario, {takeBack ? tr("Take pictures back in") : tr("Leave pictures out"), {}});
}

void MistakesPanel::askWhy()
{
    if (const QList<QListWidgetItem*> chosen = m_pictures->selectedItems(); chosen.size() == 1) {
        const int place = m_page * kPerPage + m_pictures->row(chosen.front());
        Q_EMIT whyWanted(m_mistakes[std::size_t(place)].mistake.picture);
    }
}

QString MistakesPanel::note() const
{
    if (!m_mistakes.empty()) {
        return m_data->test.names.empty()
                   ? tr("What the model is surest of and still wrong about: the label, what it says instead, and how "
                        "sure it is.")
                   : tr("What the model is surest of and still wrong about. Look whether the label is right; what is "
                        "left out is missing from the next run on.");
    }
    if (m_isAnswered) {
        return tr("The model gets every test right.");
    }
    return m_run->hasRun() && m_run->live() == nullptr
               ? tr("An opened folder holds figures, not answers. Start the run again to see its mistakes.")
               : tr("Once the model has been evaluated, what it is surest of and still wrong about stands here.");
}

/// What the scenario says of the pictures, and what can be done now.
void MistakesPanel::refresh()
{
    const bool hasNames = m_data && !m_data->test.names.empty();
    const bool isEditable = hasNames && haveSameData(m_document->scenario(), m_run->scenario());
    for (int i = 0; i < m_pictures->count(); ++i) {
        QListWidgetItem* item = m_pictures->item(i);
        const bool isOut = isEditable && areLeftOut({item->data(Qt::UserRole).toByteArray().toStdString()});
        QFont font = uiFont(11);
        font.setStrikeOut(isOut);
        item->setFont(font);
        item->setForeground(isOut ? theme().muted : theme().ink);
    }
    const std::vector<std::string> names = chosen();
    m_why->setEnabled(names.size() == 1);
    m_leaveOut->setVisible(hasNames);
    m_leaveOut->setEnabled(isEditable && !names.empty());
    m_leaveOut->setText(!names.empty() && isEditable && areLeftOut(names) ? tr("Take back in")
                                                                          : tr("Wrongly labelled: leave out"));
    const int all = int(m_mistakes.size());
    const int first = m_page * kPerPage;
    m_before->setEnabled(m_page > 0);
    m_next->setEnabled(first + kPerPage < all);
    for (QWidget* part : std::initializer_list<QWidget*>{m_before, m_place, m_next, m_why, m_pictures}) {
        part->setVisible(all > 0);
    }
    m_place->setText(tr("%1 to %2 of %3")
                         .arg(QLocale().toString(first + 1), QLocale().toString(std::min(first + kPerPage, all)),
                              QLocale().toString(all)));
    m_note->setText(note());
}

void MistakesPanel::retranslate()
{
    m_before->setText(tr("Surer ones"));
    m_next->setText(tr("Further ones"));
    m_why->setText(tr("Show why"));
    m_pictures->setAccessibleName(tr("Pictures that the model is sure of and wrong about"));
    m_pictures->setWhatsThis(
        tr("Test pictures that the model gets wrong, the surest answers first: below each stand its label, the answer "
           "and how sure the model is. Ctrl+click chooses several."));
    m_before->setWhatsThis(tr("Shows the page before. There the model is surer of its wrong answers."));
    m_next->setWhatsThis(tr("Shows the next page. There the model is less sure of its wrong answers."));
    m_why->setWhatsThis(tr("Shows what in the chosen picture speaks for the model's answer, or for any other class. A "
                           "double click on the picture does the same."));
    m_leaveOut->setWhatsThis(
        tr("Leaves the chosen pictures out because their label is wrong. The files stay as they are; the scenario "
           "remembers the names, and Edit ▸ Undo takes it back."));
    showPage(m_page);
}

void MistakesPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
    }
    QWidget::changeEvent(event);
}

}  // namespace gossip::ui
