// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/help/manual_window.h"

#include "ui/common/language.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/help/whats_this.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalBlocker>
#include <QTextBrowser>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr QSize kInitialManualSize(1000, 720);
constexpr Px kContentsWidth(270);
constexpr int kTextSize = 15;              // Pixels.
constexpr int kMaxSearchHighlights = 300;  // Per chapter.
constexpr int kLinkRole = Qt::UserRole;
constexpr int kSearchTextRole = Qt::UserRole + 1;

/// A text browser that loads chapters from a Manual instead of from files.
class ManualBrowser : public QTextBrowser {
public:
    ManualBrowser(const Manual& manual, QWidget* parent) : QTextBrowser(parent), m_manual(manual) {}

protected:
    QVariant loadResource(int, const QUrl& name) override { return m_manual.html(name.fileName()); }

private:
    const Manual& m_manual;
};

bool containsAllTerms(const QString& text, const QStringList& words)
{
    return std::all_of(words.begin(), words.end(), [&text](const QString& word) { return text.contains(word); });
}

/// Returns the manual's style sheet. Font sizes are relative, so that they follow the zoom.
QString manualStyleSheet(const Theme& theme)
{
    return QStringLiteral("h1 { font-size: x-large; margin-bottom: 10px; }"
                          "h2 { font-size: large; margin-top: 26px; margin-bottom: 6px; color: %1; }"
                          "h3 { font-size: medium; margin-top: 16px; margin-bottom: 2px; }"
                          "h4 { font-size: medium; margin-top: 12px; margin-bottom: 2px; color: %2; }"
                          "p { margin-top: 2px; margin-bottom: 8px; line-height: 108%; }"
                          "li { margin-bottom: 4px; }"
                          "pre { white-space: pre-wrap; }"
                          "table { margin-top: 4px; margin-bottom: 12px; }"
                          "a { color: %1; text-decoration: none; }"
                          "th { text-align: left; color: %2; padding: 3px 18px 3px 0; }"
                          "td { padding: 3px 18px 3px 0; }"
                          ".details { color: %2; }"
                          ".rule { margin-left: 24px; }")
        .arg(theme.primary.name(), theme.muted.name());
}

}  // namespace

void ManualWindow::open(QWidget* window, const QWidget* control, ControlsReference controls)
{
    auto* manual = window->findChild<ManualWindow*>(QString(), Qt::FindDirectChildrenOnly);
    if (manual == nullptr) {
        manual = new ManualWindow(window, controls);
    } else {
        manual->reloadManual();  // The window may have gained controls since.
    }
    const QString place = manual->m_manual.linkFor(control);
    manual->m_page->setSource(QUrl(place.isEmpty() ? Manual::files().front() : place));
    manual->QWidget::show();
    manual->raise();
    manual->activateWindow();
}

ManualWindow::ManualWindow(QWidget* window, ControlsReference controls)
    : QWidget(window, Qt::Window),
      m_controls(controls),
      m_find(new QLineEdit(this)),
      m_noHits(new QLabel(this)),
      m_contents(new QTreeWidget(this)),
      m_page(new ManualBrowser(m_manual, this))
{
    setObjectName(QStringLiteral("page"));  // The style sheet paints a background for widgets with this name.
    setAttribute(Qt::WA_StyledBackground);
    layOut();
    applyTheme();
    retranslate();
    reloadManual();
    connect(m_find, &QLineEdit::textChanged, this, &ManualWindow::filterContents);
    connect(m_find, &QLineEdit::returnPressed, this, [this] { m_contents->setCurrentItem(bestHit()); });
    connect(m_contents, &QTreeWidget::currentItemChanged, this, &ManualWindow::showSection);
    // source() is up to date only once this signal is emitted.
    connect(m_page, &QTextBrowser::historyChanged, this, &ManualWindow::syncContentsSelection);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, [this] {
        applyTheme();
        m_page->reload();
        highlightSearchTerms();
    });
    onLanguageChange(this, [this] {
        retranslate();
        // Queued, so that the main window is retranslated first.
        QMetaObject::invokeMethod(this, &ManualWindow::reloadManual, Qt::QueuedConnection);
    });
}

void ManualWindow::layOut()
{
    resize(kInitialManualSize);
    m_find->setObjectName(QStringLiteral("manualFind"));
    m_find->setClearButtonEnabled(true);
    m_noHits->setObjectName(QStringLiteral("manualNoHits"));
    m_noHits->setWordWrap(true);
    setRole(m_noHits, "muted");
    m_contents->setObjectName(QStringLiteral("manualContents"));
    m_contents->header()->hide();
    m_page->setObjectName(QStringLiteral("manualPage"));
    m_page->setOpenExternalLinks(true);
    auto* left = new QVBoxLayout;
    left->addWidget(m_find);
    left->addWidget(m_noHits);
    left->addWidget(m_contents, 1);
    auto* bar = new QHBoxLayout;
    for (int i = 0; i < kButtons; ++i) {
        QPushButton* button = m_buttons[std::size_t(i)] = new QPushButton(this);
        button->setObjectName(i < smaller ? QStringLiteral("manualStep") : QStringLiteral("manualZoom"));
        setRole(button, "quiet");
        if (i == smaller) {
            bar->addStretch();
        }
        bar->addWidget(button);
    }
    m_buttons[smaller]->setShortcut(QKeySequence::ZoomOut);
    m_buttons[larger]->setShortcut(QKeySequence::ZoomIn);
    connect(m_buttons[back], &QPushButton::clicked, m_page, &QTextBrowser::backward);
    connect(m_buttons[forward], &QPushButton::clicked, m_page, &QTextBrowser::forward);
    connect(m_buttons[smaller], &QPushButton::clicked, m_page, [this] { m_page->zoomOut(); });
    connect(m_buttons[larger], &QPushButton::clicked, m_page, [this] { m_page->zoomIn(); });
    connect(m_page, &QTextBrowser::backwardAvailable, m_buttons[back], &QWidget::setEnabled);
    connect(m_page, &QTextBrowser::forwardAvailable, m_buttons[forward], &QWidget::setEnabled);
    auto* right = new QVBoxLayout;
    right->addLayout(bar);
    right->addWidget(m_page, 1);
    auto* columns = new QHBoxLayout(this);
    columns->addLayout(left);
    columns->addLayout(right, 1);
}

void ManualWindow::applyTheme()
{
    m_contents->setFixedWidth(kContentsWidth.rounded());
    m_find->setFixedWidth(kContentsWidth.rounded());
    m_noHits->setFixedWidth(kContentsWidth.rounded());
    QFont font = uiFont(kTextSize);
    font.setPointSizeF(font.pixelSize() * 72.0 / logicalDpiY());  // Zooming requires a point size.
    m_page->setFont(font);
    m_page->document()->setDocumentMargin(16.0);
    m_page->document()->setDefaultStyleSheet(manualStyleSheet(theme()));
}

void ManualWindow::reloadManual()
{
    m_manual = Manual(m_controls(parentWidget()));
    m_page->reload();
    fillContents();
}

void ManualWindow::fillContents()
{
    const QSignalBlocker blocker(m_contents);
    m_contents->clear();
    std::array<QTreeWidgetItem*, 5> above{};  // The most recent item of each level.
    for (const Manual::Section& section : m_manual.sections()) {
        const auto level = std::size_t(section.level);
        const auto from = std::find_if(above.rend() - std::ptrdiff_t(level), above.rend(),
                                       [](const QTreeWidgetItem* item) { return item != nullptr; });
        auto* item = new QTreeWidgetItem({section.title});
        item->setData(0, kLinkRole, section.link);
        item->setData(0, kSearchTextRole, section.searchText);
        item->setToolTip(0, section.title);
        if (from == above.rend()) {
            m_contents->addTopLevelItem(item);
        } else {
            (*from)->addChild(item);
        }
        above[level] = item;
        std::fill(above.begin() + std::ptrdiff_t(level) + 1, above.end(), nullptr);
    }
    filterContents();
}

QStringList ManualWindow::searchTerms() const
{
    return Manual::normalizeForSearch(m_find->text()).split(QLatin1Char(' '), Qt::SkipEmptyParts);
}

void ManualWindow::filterContents()
{
    const QStringList wanted = searchTerms();
    for (QTreeWidgetItemIterator item(m_contents); *item != nullptr; ++item) {
        const bool has = containsAllTerms((*item)->data(0, kSearchTextRole).toString(), wanted);
        QFont font = m_contents->font();
        font.setBold(has && !wanted.isEmpty());
        (*item)->setFont(0, font);
        (*item)->setHidden(!has);
        (*item)->setExpanded(false);
        for (QTreeWidgetItem* above = (*item)->parent(); has && above != nullptr; above = above->parent()) {
            above->setHidden(false);
            above->setExpanded(!wanted.isEmpty());
        }
    }
    m_noHits->setVisible(bestHit() == nullptr);
    syncContentsSelection();
}

/// Returns the shortest heading whose title or link (which may hold a scenario key) contains all search terms, or else
/// the first section whose text does. Returns nullptr if there is none.
QTreeWidgetItem* ManualWindow::bestHit() const
{
    QTreeWidgetItem* best = nullptr;
    bool isTitle = false;
    for (QTreeWidgetItemIterator item(m_contents, QTreeWidgetItemIterator::NotHidden); *item != nullptr; ++item) {
        const QString title = (*item)->text(0);
        const QString link = (*item)->data(0, kLinkRole).toString();
        if (containsAllTerms(Manual::normalizeForSearch(title + QLatin1Char(' ') + link), searchTerms()) &&
            (!isTitle || title.size() < best->text(0).size())) {
            best = *item;
            isTitle = true;
        } else if (best == nullptr && containsAllTerms((*item)->data(0, kSearchTextRole).toString(), searchTerms())) {
            best = *item;
        }
    }
    return best;
}

void ManualWindow::syncContentsSelection()
{
    const QSignalBlocker blocker(m_contents);
    const QString link = m_page->source().toString();
    for (QTreeWidgetItemIterator item(m_contents); *item != nullptr; ++item) {
        if ((*item)->data(0, kLinkRole).toString() == link) {
            m_contents->setCurrentItem(*item);
            m_contents->scrollToItem(*item);
        }
    }
    highlightSearchTerms();
}

void ManualWindow::highlightSearchTerms()
{
    QList<QTextEdit::ExtraSelection> marks;
    QTextCharFormat marked;
    marked.setBackground(theme().heat[1]);
    for (const QString& word : searchTerms()) {
        for (QTextCursor at = m_page->document()->find(word); !at.isNull() && marks.size() < kMaxSearchHighlights;
             at = m_page->document()->find(word, at)) {
            marks.append({at, marked});
        }
    }
    m_page->setExtraSelections(marks);
}

void ManualWindow::showSection(QTreeWidgetItem* section)
{
    if (section != nullptr) {
        m_page->setSource(QUrl(section->data(0, kLinkRole).toString()));
    }
}

void ManualWindow::retranslate()
{
    setWindowTitle(tr("Manual"));
    m_find->setPlaceholderText(tr("Find"));
    m_find->setAccessibleName(tr("Search the manual"));
    m_noHits->setText(tr("No results. Try fewer or different words."));
    m_contents->setAccessibleName(tr("Contents"));
    m_page->setAccessibleName(tr("Manual"));
    const QString texts[] = {tr("Back"), tr("Forward"), tr("Smaller"), tr("Larger")};
    for (std::size_t i = 0; i < m_buttons.size(); ++i) {
        m_buttons[i]->setText(texts[i]);
    }
    applyWhatsThisTexts(this);
}

}  // namespace gossip::ui
