// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/prepare/scenario_list.h"

#include "ui/common/bundled_files.h"
#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/recent_files.h"
#include "ui/common/theme/theme.h"

#include <gossip/scenario/parser.h>

#include <QApplication>
#include <QFile>
#include <QPainter>
#include <QRegularExpression>
#include <QSignalBlocker>
#include <QStyledItemDelegate>
#include <QTimer>

#include <algorithm>
#include <array>

namespace gossip::ui {

namespace {

constexpr int kDescriptionRole = Qt::UserRole;
constexpr int kEntryRole = Qt::UserRole + 1;  // The index into m_entries, or -1 for a group heading.
constexpr int kListMargin = 10;               // px
constexpr Px kHeadingHeight(28);

/// The bundled scenarios, in the order in which a new user should try them.
constexpr std::array kIntroScenarios = {"three-plants", "two-plants", "iid-reference", "averaging", "random-walk"};
constexpr std::array kFaultScenarios = {"slow-network", "straggler",  "lossy-network",
                                        "server-crash", "cut-in-two", "one-rotten-machine"};
constexpr std::array kComparisonScenarios = {"healthy-cluster", "uneven-data", "many-workers", "paper-setting"};

/// Paints a group heading or a scenario card. The selected card has a bold title and shows the description below it.
class ScenarioCardDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        painter->save();
        const QString title = index.data(Qt::DisplayRole).toString();
        if (index.data(kEntryRole).toInt() < 0) {
            painter->setPen(theme().muted);
            painter->setFont(uiFont(12, true));
            painter->drawText(option.rect.adjusted(2, 0, 0, -4), Qt::AlignLeft | Qt::AlignBottom, title);
            return painter->restore();
        }
        const bool isChosen = option.state.testFlag(QStyle::State_Selected);
        const QRectF card = QRectF(option.rect).adjusted(1.5, 1.5, -1.5, -2.5);
        const bool focused = option.state.testFlag(QStyle::State_HasFocus);
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(QPen(isChosen || focused ? theme().primary : theme().grid, isChosen ? 2.0 : 1.0));
        painter->setBrush(theme().panel);
        painter->drawRoundedRect(card, 6, 6);
        const QRect inner = card.toRect().adjusted(kListMargin, kPadding, -kListMargin, -kPadding);
        painter->setPen(theme().ink);
        painter->setFont(uiFont(13, isChosen));
        painter->drawText(inner, Qt::TextWordWrap, title);
        const int below = textHeight(title, painter->font(), inner.width()) + kGap;
        if (below < inner.height()) {  // The card is expanded, or has not collapsed yet.
            painter->setPen(theme().muted);
            painter->setFont(uiFont(12));
            painter->drawText(inner.adjusted(0, below, 0, 0), Qt::TextWordWrap,
                              index.data(kDescriptionRole).toString());
        }
        painter->restore();
    }

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        if (index.data(kEntryRole).toInt() < 0) {
            return {0, kHeadingHeight.rounded()};
        }
        const auto* list = qobject_cast<const QListWidget*>(option.widget);
        const int width = (list != nullptr ? list->viewport()->width() : 220) - 2 * kListMargin - 3;
        const bool isChosen = list != nullptr && list->selectionModel()->isSelected(index);
        const QString description = isChosen ? index.data(kDescriptionRole).toString() : QString();
        const int below = description.isEmpty() ? 0 : textHeight(description, uiFont(12), width) + kGap;
        return {width, textHeight(index.data(Qt::DisplayRole).toString(), uiFont(13, isChosen), width) + below +
                           2 * kPadding + 4};
    }

private:
    static constexpr int kPadding = 6;  // px
    static constexpr int kGap = 3;      // px between title and description

    static int textHeight(const QString& text, const QFont& font, int width)
    {
        return QFontMetrics(font).boundingRect(QRect(0, 0, width, 10000), Qt::TextWordWrap, text).height();
    }
};

}  // namespace

ScenarioList::ScenarioList(QWidget* parent) : QListWidget(parent)
{
    setItemDelegate(new ScenarioCardDelegate(this));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setFrameShape(QFrame::NoFrame);
    viewport()->setAutoFillBackground(false);
    setObjectName(QStringLiteral("exampleList"));
    setStyleSheet(QStringLiteral("QListView { background: transparent; }"));
    const auto addAll = [this](const auto& names, Group group) {
        for (const char* name : names) {
            add(bundledPath(QStringLiteral("scenarios/%1.json").arg(QLatin1String(name))), group);
        }
    };
    addAll(kIntroScenarios, firstSteps);
    addAll(kFaultScenarios, oneFault);
    addAll(kComparisonScenarios, comparisons);
    fill();
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, [this] { scheduleDelayedItemsLayout(); });
    for (const auto chooses : {&QListWidget::itemPressed, &QListWidget::itemClicked, &QListWidget::itemActivated}) {
        connect(this, chooses, this, &ScenarioList::choose);
    }
    // Expanding the selected card moves the others. Delay it, so that they do not move during a long press or double
    // click.
    auto* unfold = new QTimer(this);
    unfold->setSingleShot(true);
    unfold->setInterval(QApplication::doubleClickInterval());
    connect(this, &QListWidget::currentRowChanged, unfold, qOverload<>(&QTimer::start));
    connect(unfold, &QTimer::timeout, this, [this] { scheduleDelayedItemsLayout(); });
    onLanguageChange(this, [this] { fill(); });
}

void ScenarioList::add(const QString& path, Group group)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return;
    }
    const QByteArray json = file.readAll();
    if (const auto parsed = gossip::parseScenario({json.constData(), std::size_t(json.size())})) {
        m_entries.push_back({path, *parsed, group});
    }
}

void ScenarioList::loadUserFiles()
{
    const QStringList files = recentFiles(RecentKind::scenarios);
    if (files == m_userFiles) {
        return;
    }
    m_userFiles = files;
    std::erase_if(m_entries, [](const Entry& entry) { return entry.group == userFiles; });
    for (const QString& file : files) {
        add(file, userFiles);
    }
    fill();
}

void ScenarioList::choose(const QListWidgetItem* item)
{
    if (const int entry = item->data(kEntryRole).toInt(); entry >= 0) {
        Q_EMIT chosen(m_entries[std::size_t(entry)].path);
    }
}

QString ScenarioList::titleOf(Group group)
{
    switch (group) {
    case firstSteps:
        return tr("Getting started");
    case oneFault:
        return tr("Faults");
    case comparisons:
        return tr("Protocol comparisons");
    default:
        return tr("Your scenarios");
    }
}

void ScenarioList::fill()
{
    const QSignalBlocker blocker(this);
    setAccessibleName(tr("Scenarios"));
    clear();
    for (int group = 0; group < kGroups; ++group) {
        auto* heading = new QListWidgetItem(titleOf(Group(group)), this);
        heading->setData(kEntryRole, -1);
        heading->setFlags(Qt::NoItemFlags);
        for (std::size_t i = 0; i < m_entries.size(); ++i) {
            if (m_entries[i].group != group) {
                continue;
            }
            const QString description = scenarioDescription(m_entries[i].scenario);
            auto* item = new QListWidgetItem(scenarioTitle(m_entries[i].scenario), this);
            item->setData(kEntryRole, int(i));
            item->setData(kDescriptionRole, description);
            item->setData(Qt::AccessibleDescriptionRole, description);
            item->setToolTip(description);
        }
    }
    setFilter(m_filter);
    setCurrentScenario(m_currentName);
}

void ScenarioList::setFilter(const QString& words)
{
    m_filter = words;
    const QStringList wanted = words.split(QRegularExpression(QStringLiteral("\\s+")), Qt::SkipEmptyParts);
    bool any = false;
    // Backward, so that a heading can be hidden if none of its scenarios match.
    for (int row = count() - 1; row >= 0; --row) {
        QListWidgetItem* const one = item(row);
        if (one->data(kEntryRole).toInt() < 0) {
            one->setHidden(!any);
            any = false;
            continue;
        }
        const QString text = one->text() + u'\n' + one->data(kDescriptionRole).toString();
        const bool found = std::all_of(wanted.begin(), wanted.end(), [&text](const QString& word) {
            return text.contains(word, Qt::CaseInsensitive);
        });
        one->setHidden(!found);
        any = any || found;
    }
}

void ScenarioList::setCurrentScenario(const std::string& name)
{
    m_currentName = name;
    for (int row = 0; row < count(); ++row) {
        const int entry = item(row)->data(kEntryRole).toInt();
        if (entry >= 0 && m_entries[std::size_t(entry)].scenario.name == name) {
            setCurrentRow(row);
            return;
        }
    }
    setCurrentRow(-1);
}

void ScenarioList::resizeEvent(QResizeEvent* event)
{
    QListWidget::resizeEvent(event);
    scheduleDelayedItemsLayout();  // The cards' heights depend on their width.
}

void ScenarioList::showEvent(QShowEvent* event)
{
    QListWidget::showEvent(event);
    loadUserFiles();
}

}  // namespace gossip::ui
