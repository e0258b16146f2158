// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/demo/demo_views.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/language.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/charts/timeline.h"
#include "ui/lab/session/run_texts.h"
#include "ui/report/miss_rate_cards.h"

#include <QDir>
#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QStackedLayout>

namespace gossip::ui {

namespace {

QLabel* makeDemoLabel()
{
    auto* label = new QLabel;
    label->setTextFormat(Qt::RichText);
    label->setWordWrap(true);
    label->setAlignment(Qt::AlignTop);
    label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    return label;
}

/// Returns one paragraph. Muted text is regular, and all other text is bold.
QString demoLine(const QString& text, double size, const QColor& color = theme().muted)
{
    const int weight = color == theme().muted ? QFont::Normal : QFont::Bold;
    return QStringLiteral("<div style='font-size:%1px; color:%2; font-weight:%3'>%4</div>")
        .arg(QString::number(Px(size).rounded()), color.name(), QString::number(weight), text);
}

QString argumentsHtml(const report::Section& arguments, const QColor& titleColor)
{
    const QString spacer = demoLine(QStringLiteral("&nbsp;"), 10);
    QString text = demoLine(engineText(arguments.title), 24, titleColor);
    for (const report::Block& block : arguments.blocks) {
        const std::vector<LocalizedText>& item = std::get<report::Paragraph>(block).sentences;
        text += spacer + demoLine(engineText(item.front()), 22, theme().ink);
        text += demoLine(withUnbrokenUnits(engineText(item.back())), 19);
    }
    return text;
}

/// Puts the cards into words, for a screen reader.
QString missRateCardsText(const report::MissRateCards& cards)
{
    QStringList parts;
    for (const report::MissRateCards::Card* card : {&cards.alone, &cards.together}) {
        parts << engineText(card->title) << engineText(card->missRate) << engineText(cards.rateCaption);
        for (const report::MissRateCards::Example& example : card->examples) {
            parts << engineText(example.answer);
        }
    }
    return parts.join(u'\n');
}

/// Shows the handout's two cards, as large as they fit.
class MissRateCardsView : public QWidget {
public:
    explicit MissRateCardsView(const DemoSession& demo) : m_demo(demo) {}

protected:
    void paintEvent(QPaintEvent*) override
    {
        constexpr double kMinWidthInPoints = 480.0;
        const std::optional<report::DemoEnding> ending = m_demo.ending();
        if (!ending) {
            return;
        }
        const LayoutItem item = layoutMissRateCards(ending->cards, m_language);
        const double scale = std::min(width() / kMinWidthInPoints, height() / item.height);
        QPainter painter(this);
        painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
        painter.scale(scale / kUnitsPerPoint, scale / kUnitsPerPoint);
        Canvas canvas(painter, theme().dark);
        item.draw({QPointF(), QSizeF(size()) / scale}, canvas);
    }

private:
    const DemoSession& m_demo;
    ReportLanguage m_language{Language::current().toStdString()};
};

}  // namespace

RaceCard::RaceCard(QWidget* parent)
    : QFrame(parent),
      m_title(makeDemoLabel()),
      m_timeline(new Timeline(Timeline::Size::large)),
      m_time(makeDemoLabel()),
      m_idleTime(makeDemoLabel()),
      m_accuracy(makeDemoLabel())
{
    setRole(this, "panel");
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(20, 6, 20, 4);
    grid->setVerticalSpacing(0);
    grid->addWidget(m_title, 0, 0, 1, 3);
    grid->addWidget(m_timeline, 1, 0, 1, 3);
    grid->addWidget(m_time, 2, 0);
    grid->addWidget(m_idleTime, 2, 1);
    grid->addWidget(m_accuracy, 2, 2);
    for (int column = 0; column < grid->columnCount(); ++column) {
        grid->setColumnStretch(column, 1);
    }
}

void RaceCard::showRun(const LabRunPtr& run)
{
    const QColor color = curveColor(run->color);
    const QString target = compactPercentText(run->scenario.effectiveTargetAccuracy());
    const auto number = [&color](const QString& value, const QString& caption) {
        return demoLine(value, 30, color) + demoLine(caption, 15);
    };
    const std::string& protocol = run->scenario.protocol.id;
    QString name = RunTexts::protocolName(protocol);
    QString explanation = tr("Waits for the others (gray), until a timeout ends the wait.");
    if (isGossip(protocol)) {
        name = tr("Gossip");
        explanation = tr("Never waits. Each block is one step of training.");
    }
    m_title->setText(demoLine(name, 21, color) + demoLine(explanation, 15));
    m_timeline->setRuns({run});

    if (const std::optional<Transfer> needed = run->toTarget()) {
        m_time->setText(number(RunTexts::evaluationTime(*run, needed->seconds), tr("to reach %1").arg(target)));
    } else {
        const QString elapsed = tr("%1 s").arg(fixedText(run->latest().status.timeS, 1));
        m_time->setText(number(elapsed, tr("and not yet at %1").arg(target)));
    }
    m_idleTime->setText(number(percentText(run->shareWaited, 0), tr("of the time waiting")));

    // The race is about the time. Only after a partition, when the target is out of reach, does the accuracy matter.
    const std::optional<QPointF> score = run->curves().score.newest();
    if (score && !run->interventions().empty()) {
        m_accuracy->setText(number(percentText(score->y() / 100.0, 0), tr("correct now")));
    } else {
        m_accuracy->setText({});
    }
}

DemoResultView::DemoResultView(DemoSession& demo, QWidget* parent)
    : QWidget(parent),
      m_demo(demo),
      m_cards(new MissRateCardsView(demo)),
      m_costsTitle(makeDemoLabel()),
      m_pages(new QStackedLayout),
      m_save(new QPushButton(tr("Save the handout…")))
{
    m_pages->addWidget(makeResult());
    m_pages->addWidget(makeProsAndCons());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(14);
    column->addLayout(m_pages, 1);
    column->addLayout(makeButtons());
}

QWidget* DemoResultView::makeResult()
{
    auto* costs = new QGridLayout;
    costs->setContentsMargins(28, 0, 0, 6);
    costs->setVerticalSpacing(0);
    costs->addWidget(m_costsTitle, 0, 0);
    for (int i = 0; i < std::ssize(m_costs); ++i) {
        m_costs[std::size_t(i)] = makeDemoLabel();
        costs->addWidget(m_costs[std::size_t(i)], 1, i);
        costs->setColumnStretch(i, 1);
    }
    auto* result = new QWidget;
    auto* column = new QVBoxLayout(result);
    column->setContentsMargins({});
    column->setSpacing(14);
    column->addWidget(m_cards, 1);
    column->addLayout(costs);
    return result;
}

QWidget* DemoResultView::makeProsAndCons()
{
    auto* page = new QWidget;
    auto* row = new QHBoxLayout(page);
    row->setContentsMargins({});
    row->setSpacing(20);
    for (QLabel*& arguments : m_prosAndCons) {
        arguments = makeDemoLabel();
        arguments->setMargin(24);
        setRole(arguments, "panel");
        row->addWidget(arguments, 1);
    }
    return page;
}

QLayout* DemoResultView::makeButtons()
{
    auto* ownData = new QPushButton(tr("Try your own images"));
    auto* race = new QPushButton(tr("Race it against other methods"));
    auto* saved = new QLabel;
    saved->setTextFormat(Qt::PlainText);
    saved->setWordWrap(true);
    saved->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    setRole(ownData, "primary");
    setRole(race, "link");
    connect(ownData, &QPushButton::clicked, this, &DemoResultView::ownDataRequested);
    connect(m_save, &QPushButton::clicked, this, &DemoResultView::saveHandout);
    connect(race, &QPushButton::clicked, this, &DemoResultView::raceRequested);
    connect(&m_demo, &DemoSession::handoutFinished, saved, &QLabel::setText);
    auto* row = new QHBoxLayout;
    row->setSpacing(12);
    row->addWidget(ownData);
    row->addWidget(m_save);
    row->addWidget(saved, 1);
    row->addWidget(race);
    return row;
}

void DemoResultView::refresh()
{
    m_pages->setCurrentIndex(m_demo.scene() == DemoSession::Scene::why ? 1 : 0);
    const auto [pros, cons] = m_demo.prosAndCons();
    m_prosAndCons[0]->setText(argumentsHtml(pros, curveColor(report::ColorRole::gossip)));
    m_prosAndCons[1]->setText(argumentsHtml(cons, curveColor(report::ColorRole::cut)));

    const std::optional<report::DemoEnding> ending = m_demo.ending();
    m_save->setEnabled(ending.has_value());
    if (!ending) {
        return;
    }
    m_cards->setAccessibleName(missRateCardsText(ending->cards));
    m_cards->update();
    m_costsTitle->setText(demoLine(engineText(ending->costsTitle), 22, curveColor(report::ColorRole::gossip)));
    for (std::size_t i = 0; i < m_costs.size(); ++i) {
        const report::MetricGroup::Item& cost = ending->costs.items[i];
        m_costs[i]->setText(demoLine(engineText(cost.value), 38, theme().ink) + demoLine(engineText(cost.name), 18));
    }
}

void DemoResultView::saveHandout()
{
    const QString suggested = QDir::home().filePath(QStringLiteral("gossip-lab-demo"));
    const QString path = askWhereToSave(window(), m_save->text(), suggested, tr("Handout (*.pdf)"));
    if (!path.isEmpty()) {
        m_demo.saveHandout(path);
    }
}

}  // namespace gossip::ui
