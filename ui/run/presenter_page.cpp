// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/presenter_page.h"

#include "ui/common/language.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/plot/metric_cards.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/narrator.h"
#include "ui/run/run_page.h"
#include "ui/run/timeline/fault_controls.h"
#include "ui/run/timeline/run_editor.h"
#include "ui/session/workspace.h"

#include <QApplication>
#include <QEvent>
#include <QFrame>
#include <QHBoxLayout>
#include <QResizeEvent>
#include <QShortcut>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

// Font sizes in px on a 1920 × 1080 screen. On a 50-inch screen, 36 px are 21 mm.
constexpr int kPresenterTextPx = 36;
constexpr int kStatusTextPx = 48;
constexpr int kMetricValuePx = 96;
constexpr int kMinFittedTextPx = 14;  // Smallest size that a long text may shrink to.
constexpr int kMapStretch = 4;        // Layout stretch factors. The chart gets more because of its series labels.
constexpr int kChartStretch = 5;
constexpr double kChartLineScale = 5.0 / 3.0;  // Scales a chart's main line from 3 px to 5 px.
constexpr int kMinMapTextPx = 11;              // Size of the map's smallest text at scale 1.
constexpr int kMinChartTextPx = 12;
constexpr int kButtonsVisibleMs = 4000;
constexpr int kButtonPadding = 11;  // Space above and below a button's text, in px.
constexpr int kButtonMargin = 30;   // Space on either side of a button's text, in px.
constexpr QSize kReferenceScreenSize(1920, 1080);
constexpr double kMinScreenScale = 0.6;
constexpr double kScaleBelowLesson = 0.6;

/// Returns the factor that enlarges a view until its smallest text has the size kPresenterTextPx.
double legibleViewScale(int smallestTextPx)
{
    return kPresenterTextPx / (smallestTextPx * textScale());
}

/// Returns \p size relative to the reference screen, so that text covers the same fraction of the screen at any
/// resolution.
double screenScale(QSize size)
{
    return std::max(kMinScreenScale, std::min(double(size.width()) / kReferenceScreenSize.width(),
                                              double(size.height()) / kReferenceScreenSize.height()));
}

/// The bar of a lesson takes so much height that the metrics, the map and the chart must shrink to show their values.
double contentScale(QSize size, const QWidget* lessonBar)
{
    return screenScale(size) * (lessonBar == nullptr || lessonBar->isHidden() ? 1.0 : kScaleBelowLesson);
}

QString joinIntoOneLine(QString text)
{
    return text.replace(QLatin1String(":\n"), QLatin1String(": ")).replace(QLatin1Char('\n'), QStringLiteral(" · "));
}

/// Joins both lines of a status text. If the result is too wide and the first line is a complete sentence, returns only
/// the first line.
QString fitStatusText(const QString& lines, int width, const QFont& font)
{
    const QString first = lines.section(QLatin1Char('\n'), 0, 0);
    const bool endsHere =
        first.endsWith(QLatin1Char('.')) || first.endsWith(QLatin1Char('?')) || first.endsWith(QStringLiteral("。"));
    // Japanese sentences are not separated by spaces.
    const bool isCjk = !first.isEmpty() && first.back().unicode() > 0x2E7F;
    const QString both = QString(lines).replace(QLatin1Char('\n'), isCjk ? QString() : QStringLiteral(" "));
    return !endsHere || QFontMetrics(font).horizontalAdvance(both) <= width ? both : first;
}

}  // namespace

FitLabel::FitLabel(int pixelSize, bool bold, QWidget* parent) : QLabel(parent), m_pixelSize(pixelSize), m_bold(bold)
{
    setTextFormat(Qt::PlainText);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    fitFont();
}

QSize FitLabel::sizeHint() const
{
    return {1, QFontMetrics(preferredFont()).height()};
}

QFont FitLabel::preferredFont() const
{
    return unscaledFont(int(std::lround(m_scale * m_pixelSize)), m_bold);
}

void FitLabel::setScale(double scale)
{
    m_scale = scale;
    updateGeometry();
    fitFont();
}

QSize FitLabel::minimumSizeHint() const
{
    return sizeHint();
}

void FitLabel::setFittedText(const QString& text)
{
    if (text == this->text()) {
        return;
    }
    setText(text);
    fitFont();
}

void FitLabel::resizeEvent(QResizeEvent* event)
{
    QLabel::resizeEvent(event);
    fitFont();
}

void FitLabel::fitFont()
{
    int size = preferredFont().pixelSize();
    while (size > kMinFittedTextPx && QFontMetrics(unscaledFont(size, m_bold)).horizontalAdvance(text()) > width()) {
        --size;
    }
    if (const QFont font = unscaledFont(size, m_bold); font != this->font()) {
        setFont(font);
    }
}

PresenterPage::PresenterPage(Workspace* workspace, RunPage* page, QWidget* parent)
    : QWidget(parent),
      m_workspace(workspace),
      m_page(page),
      m_statusLabel(new FitLabel(kStatusTextPx, true, this)),
      m_body(new QHBoxLayout),
      m_buttons(new QWidget(this))
{
    setObjectName(QStringLiteral("page"));
    setAttribute(Qt::WA_StyledBackground);
    m_statusLabel->setObjectName(QStringLiteral("presenterSentence"));
    auto* metricsRow = new QHBoxLayout;
    metricsRow->setSpacing(16);
    for (MetricLabels& labels : m_metrics) {
        metricsRow->addWidget(makeMetricPanel(labels), 1);
    }
    m_body->setSpacing(16);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(24, 12, 24, 16);
    column->setSpacing(12);
    column->addWidget(m_statusLabel);
    column->addLayout(metricsRow);
    column->addLayout(m_body, 1);
    makeButtons();
    column->addWidget(m_buttons, 0, Qt::AlignHCenter);

    auto* escape = new QShortcut(Qt::Key_Escape, this);
    escape->setContext(Qt::WidgetWithChildrenShortcut);
    connect(escape, &QShortcut::activated, this, &PresenterPage::leaveRequested);
    connect(m_workspace->run(), &RunSession::updated, this, &PresenterPage::refresh);
    connect(m_workspace->run(), &RunSession::phaseChanged, this, &PresenterPage::refresh);
    connect(m_workspace->document(), &ScenarioDocument::changed, this, &PresenterPage::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, [this] {
        if (m_active) {
            scaleViews();  // The global text scale may have changed with the window size.
        }
        refresh();
    });
    onLanguageChange(this, [this] {
        QMetaObject::invokeMethod(
            this,
            [this] {  // Queued, so that the run page has retranslated its texts first.
                refreshButtons();
                refresh();
            },
            Qt::QueuedConnection);
    });
}

QWidget* PresenterPage::makeMetricPanel(MetricLabels& labels)
{
    auto* panel = new QFrame(this);
    setRole(panel, "panel");
    labels = {new FitLabel(kPresenterTextPx, false, panel), new FitLabel(kMetricValuePx, true, panel),
              new FitLabel(kPresenterTextPx, false, panel)};
    setRole(labels.title, "muted");
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(20, 6, 20, 8);
    column->setSpacing(0);
    for (FitLabel* label : {labels.title, labels.value, labels.note}) {
        column->addWidget(label);
    }
    return panel;
}

void PresenterPage::makeButtons()
{
    auto* row = new QHBoxLayout(m_buttons);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(16);
    const char* names[] = {"presenterCrash", "presenterCut", "presenterRestore"};
    for (std::size_t i = 0; i < m_faultButtons.size(); ++i) {
        m_faultButtons[i] = new QPushButton(m_buttons);
        m_faultButtons[i]->setObjectName(QLatin1String(names[i]));
        m_faultButtons[i]->setStyleSheet(QStringLiteral("padding: 0;"));
        row->addWidget(m_faultButtons[i]);
    }
    connect(m_faultButtons[0], &QPushButton::clicked, m_page->strip(), &FaultControls::toggleCrash);
    connect(m_faultButtons[1], &QPushButton::clicked, m_page->strip(), &FaultControls::togglePartition);
    connect(m_faultButtons[2], &QPushButton::clicked, m_page->editor(), &RunEditor::restoreAll);
    for (QPushButton* button : m_faultButtons) {
        connect(button, &QPushButton::clicked, this, &PresenterPage::refresh);
    }
    refreshButtons();
    // Reserve the space, so that the buttons cover nothing and nothing moves when they appear.
    QSizePolicy policy = m_buttons->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    m_buttons->setSizePolicy(policy);
    m_buttons->hide();
    m_hideButtonsTimer.setSingleShot(true);
    m_hideButtonsTimer.setInterval(kButtonsVisibleMs);
    connect(&m_hideButtonsTimer, &QTimer::timeout, m_buttons, &QWidget::hide);
}

void PresenterPage::enter()
{
    m_active = true;
    if (QWidget* bar = m_page->topBar()) {
        const bool isShown = !bar->isHidden();  // A new parent hides a widget.
        static_cast<QVBoxLayout*>(layout())->insertWidget(0, bar);
        bar->setVisible(isShown);
    }
    m_body->addWidget(m_page->map(), kMapStretch);
    m_body->addWidget(m_page->mainView(), kChartStretch);
    scaleTexts();
    scaleViews();
    m_page->map()->show();
    m_page->mainView()->show();
    m_page->map()->setFocus();
    qApp->installEventFilter(this);
    refresh();
}

/// Scales all labels with the page size, keeping their proportions.
void PresenterPage::scaleTexts()
{
    const double share = contentScale(size(), m_page->topBar());
    m_statusLabel->setScale(share);
    for (const MetricLabels& labels : m_metrics) {
        for (FitLabel* label : {labels.title, labels.value, labels.note}) {
            label->setScale(share);
        }
    }
}

void PresenterPage::scaleViews()
{
    const double share = contentScale(size(), m_page->topBar());
    m_page->map()->setScale(share * legibleViewScale(kMinMapTextPx));
    m_page->setMainScale(share * legibleViewScale(kMinChartTextPx), share * kChartLineScale / textScale());
}

void PresenterPage::leave()
{
    m_active = false;
    qApp->removeEventFilter(this);
    m_buttons->hide();
    m_page->map()->setScale(1.0);
    m_page->setMainScale(1.0, 1.0);
    m_page->reclaimViews();
}

bool PresenterPage::eventFilter(QObject* watched, QEvent* event)
{
    const auto* widget = qobject_cast<QWidget*>(watched);
    if (event->type() == QEvent::MouseMove && widget != nullptr && isAncestorOf(widget) && isVisible()) {
        m_buttons->setVisible(true);
        m_hideButtonsTimer.start();
    }
    if (watched == m_page->topBar() &&
        (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent)) {
        scaleTexts();
        scaleViews();
        refresh();
    }
    return QWidget::eventFilter(watched, event);
}

void PresenterPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    scaleTexts();
    refreshButtons();
    if (m_active) {
        scaleViews();
    }
}

void PresenterPage::refresh()
{
    if (!m_active) {
        return;
    }
    m_statusLabel->setVisible(m_page->topBar() == nullptr || m_page->topBar()->isHidden());
    const RunHistory& history = *m_page->history();
    const bool ran = m_workspace->run()->engineRun() != nullptr && !history.isEmpty();
    const QString scene = ran ? Narrator::sceneCaption(history.scenario(), history.newestOverview()) : QString();
    m_statusLabel->setFittedText(
        scene.isEmpty() ? fitStatusText(m_page->statusText(), m_statusLabel->width(), m_statusLabel->preferredFont())
                        : scene);
    // Without training, the second card holds the mean value, which matters more than the traffic.
    const auto cards = history.scenario().workload == gossip::Workload::training
                           ? std::array{MetricCards::accuracy, MetricCards::running, MetricCards::traffic}
                           : std::array{MetricCards::accuracy, MetricCards::localModels, MetricCards::running};
    for (std::size_t i = 0; i < m_metrics.size(); ++i) {
        const MetricCard& card = m_page->metricCards().card(cards[i]);
        m_metrics[i].title->setFittedText(card.title());
        m_metrics[i].value->setFittedText(card.valueText());
        m_metrics[i].note->setFittedText(card.ratio().isEmpty() ? joinIntoOneLine(card.note()) : card.ratio());
    }
    refreshButtons();
}

void PresenterPage::refreshButtons()
{
    const FaultControls& strip = *m_page->strip();
    const QString texts[] = {strip.crashText(), strip.cutText(), strip.restoreText()};
    const bool inProgress = m_workspace->run()->isInProgress();
    const QFont font = unscaledFont(int(std::lround(kPresenterTextPx * screenScale(size()))), false);
    const QFontMetrics metrics(font);
    for (std::size_t i = 0; i < m_faultButtons.size(); ++i) {
        m_faultButtons[i]->setText(texts[i]);
        m_faultButtons[i]->setFont(font);
        // Set the size explicitly so that the reserved space is exact: a hidden button has not been laid out yet.
        m_faultButtons[i]->setFixedSize(metrics.horizontalAdvance(texts[i]) + 2 * kButtonMargin,
                                        metrics.height() + 2 * kButtonPadding);
        m_faultButtons[i]->setEnabled(inProgress);
    }
    m_faultButtons[2]->setEnabled(m_page->editor()->canRestore());
    m_buttons->setFixedHeight(m_faultButtons.front()->height());
}

}  // namespace gossip::ui
