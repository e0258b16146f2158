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
#include "ui/report/study_layout.h"

#include <QDir>
#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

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

/// Returns one of the two lists of the last scene as rich text.
QString demoListHtml(const report::DemoSummary::List& list, const QColor& titleColor)
{
    const QString spacer = demoLine(QStringLiteral("&nbsp;"), 6);
    QString text = demoLine(engineText(list.title), 24, titleColor);
    for (const report::DemoSummary::Item& item : list.items) {
        text += spacer + demoLine(engineText(item.heading), 19, theme().ink) + demoLine(engineText(item.text), 16);
    }
    return text;
}

/// Shows the reports' drawing of how gossip works, as large as it fits.
class GossipDrawingView : public QWidget {
public:
    explicit GossipDrawingView(report::GossipDrawing drawing) : m_drawing(std::move(drawing)) {}

protected:
    void paintEvent(QPaintEvent*) override
    {
        constexpr double kWidthInPoints = 350.0;
        const LayoutItem item = layoutGossipDrawing(m_drawing, m_language);
        const double scale = std::min(width() / kWidthInPoints, height() / item.height);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.scale(scale / kUnitsPerPoint, scale / kUnitsPerPoint);
        Canvas canvas(painter, theme().dark);
        item.draw({QPointF(), QSizeF(size()) / scale}, canvas);
    }

private:
    report::GossipDrawing m_drawing;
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
    QString explanation = tr("Waits for the others (gray), until a timeout ends the wait.");
    if (isGossip(protocol)) {
        explanation = tr("Never waits. Each block is one step of training.");
    }
    m_title->setText(demoLine(RunTexts::protocolName(protocol), 21, color) + demoLine(explanation, 15));
    m_timeline->setRuns({run});

    if (const std::optional<Transfer> needed = run->toTarget()) {
        m_time->setText(number(RunTexts::evaluationTime(*run, needed->seconds), tr("to reach %1").arg(target)));
    } else {
        const QString elapsed = tr("%1 s").arg(fixedText(run->latest().status.timeS, 1));
        m_time->setText(number(elapsed, tr("and not yet at %1").arg(target)));
    }
    m_idleTime->setText(number(percentText(run->shareWaited(), 0), tr("of the time waiting")));

    // The race is about the time. Only after a partition, when the target is out of reach, does the accuracy matter.
    const std::optional<QPointF> score = run->curves().score.newest();
    if (score && !run->faults().empty()) {
        m_accuracy->setText(number(percentText(score->y() / 100.0, 0), tr("correct now")));
    } else {
        m_accuracy->setText({});
    }
}

DemoResultView::DemoResultView(DemoSession& demo, QWidget* parent)
    : QWidget(parent),
      m_demo(demo),
      m_save(new QPushButton(tr("Save as a handout…")))
{
    auto* ownData = new QPushButton(tr("Try your own images"));
    auto* otherPcs = new QPushButton(tr("Invite other PCs"));
    auto* saved = new QLabel;
    saved->setTextFormat(Qt::PlainText);
    saved->setWordWrap(true);
    setRole(ownData, "primary");
    connect(ownData, &QPushButton::clicked, this, &DemoResultView::ownDataRequested);
    connect(otherPcs, &QPushButton::clicked, this, &DemoResultView::otherPcsRequested);
    connect(m_save, &QPushButton::clicked, this, &DemoResultView::saveHandout);
    connect(&demo, &DemoSession::handoutFinished, saved, &QLabel::setText);
    auto* left = new QGridLayout;
    left->setSpacing(12);
    left->addWidget(new GossipDrawingView(demo.summary().drawing), 0, 0, 1, 2);
    left->addWidget(saved, 1, 0, 1, 2);
    left->addWidget(ownData, 2, 0, 1, 2);
    left->addWidget(otherPcs, 3, 0);
    left->addWidget(m_save, 3, 1);
    left->setRowStretch(0, 1);
    auto* right = new QVBoxLayout;
    right->setSpacing(12);
    for (QLabel*& list : m_lists) {
        auto* card = new QFrame;
        setRole(card, "panel");
        list = makeDemoLabel();
        list->setAlignment(Qt::AlignVCenter);
        auto* cardLayout = new QGridLayout(card);
        cardLayout->addWidget(list);
        cardLayout->setContentsMargins(24, 8, 24, 8);
        right->addWidget(card);
    }
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(28);
    row->addLayout(left, 2);
    row->addLayout(right, 3);
}

void DemoResultView::refresh()
{
    const report::DemoSummary summary = m_demo.summary();
    m_lists[0]->setText(demoListHtml(summary.lists[0], theme().primary));
    m_lists[1]->setText(demoListHtml(summary.lists[1], theme().slowText));
    m_save->setEnabled(m_demo.errors(DemoRun::alone) && m_demo.errors(DemoRun::together));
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
