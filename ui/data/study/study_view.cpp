// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/study_view.h"

#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/report/study_painting.h"

#include <QBoxLayout>
#include <QGridLayout>
#include <QPainter>
#include <QPushButton>

#include <algorithm>
#include <functional>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kStudyChartTextSize(14);

enum StudyGridRow { kChartTitleRow, kCaptionRow, kBarsRow };

/// A widget that a function paints.
class StudyGraphic : public QWidget {
public:
    using Painter = std::function<void(QPainter&, const QRectF&)>;
    explicit StudyGraphic(Painter draw) : m_draw(std::move(draw)) {}

protected:
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(this);
        m_draw(painter, rect());
    }

private:
    Painter m_draw;
};

StudyPaintStyle windowStudyStyle()
{
    return {.text = [](const LocalizedText& text) { return engineText(text); },
            .textSize = kStudyChartTextSize,
            .isDark = theme().dark};
}

/// The example images.
class StudyImageRow : public StudyGraphic {
public:
    /// The arguments must outlive the widget.
    StudyImageRow(const StudyImages& images, const StudyPage& page)
        : StudyGraphic([&](QPainter& painter, const QRectF& area) {
              paintStudyImages(painter, area.width(), images, page, windowStudyStyle());
          }),
          m_images(images)
    {}

    [[nodiscard]] bool hasHeightForWidth() const override { return true; }
    [[nodiscard]] int heightForWidth(int available) const override
    {
        constexpr double kCaptionLines = 2.5;
        if (m_images.empty()) {
            return 0;
        }
        const double imageBottom = studyImagePlaces(m_images, available, kStudyChartTextSize).front().bottom();
        return int(imageBottom + kCaptionLines * kStudyChartTextSize);
    }

private:
    const StudyImages& m_images;
};

QString studyBarsText(const StudyPage::Chart& chart)
{
    QStringList bars;
    for (const StudyPage::Bar& bar : chart.bars) {
        bars << StudyView::tr("%1: %2").arg(engineText(bar.label), engineText(bar.textWithInterval()));
    }
    return bars.join(StudyView::tr(" · "));
}

QString studyTopicHtml(const StudyPage::Topic& topic)
{
    if (topic.text.text.empty()) {
        return {};
    }
    return QStringLiteral("<p style='margin:4px 0'><b>%1</b> %2</p>")
        .arg(engineText(topic.title).toHtmlEscaped(), engineText(topic.text).toHtmlEscaped());
}

QString studyNextStepHtml(const StudyPage& page)
{
    const QString next = engineText(page.nextStep).toHtmlEscaped();
    if (next.isEmpty()) {
        return {};
    }
    return QStringLiteral("<b>%1</b> %2").arg(StudyView::tr("Next step."), next);
}

QString studySitesHtml(const StudyPage& page)
{
    if (page.sites.empty()) {
        return {};
    }
    QString rows;
    for (const std::vector<LocalizedText>& row : page.sites) {
        const bool isHeader = rows.isEmpty();
        const QColor color = isHeader ? theme().muted : theme().ink;
        rows += QStringLiteral("<tr style='color:%1'>").arg(color.name());
        for (const LocalizedText& cell : row) {
            rows += QStringLiteral("<td style='padding:0 24px 4px 0'>%1</td>").arg(engineText(cell).toHtmlEscaped());
        }
        rows += QStringLiteral("</tr>");
    }
    return QStringLiteral("<b>%1</b><table>%2</table>").arg(engineText(page.charts.front().title), rows);
}

QString studyFactsHtml(const StudyPage& page)
{
    if (page.facts.empty()) {
        return {};
    }
    QString rows;
    for (const StudyPage::Fact& fact : page.facts) {
        rows += QStringLiteral("<tr><td style='padding-right:14px; white-space:nowrap; font-size:%1px; "
                               "color:%2'><b>%3</b></td><td valign='middle'>%4</td></tr>")
                    .arg(QString::number(Px(22).rounded()), theme().primary.name(),
                         engineText(fact.value).toHtmlEscaped(), engineText(fact.meaning).toHtmlEscaped());
    }
    return QStringLiteral("<table>%1</table>").arg(rows);
}

}  // namespace

StudyView::StudyView()
    : m_headline(makePlainLabel({})),
      m_explanation(makePlainLabel({}, "muted")),
      m_warning(makePlainLabel({}, "warning")),
      m_grid(new QGridLayout),
      m_factsTitle(makePlainLabel({})),
      m_facts(makePlainLabel({}, "muted")),
      m_kinds(makePlainLabel({})),
      m_imageRow(new StudyImageRow(m_images, m_page)),
      m_nextStep(makePlainLabel({})),
      m_evidenceToggle(new QPushButton),
      m_evidence(makePlainLabel({}))
{
    setRole(m_evidenceToggle, "link");
    m_evidenceToggle->setStyleSheet(QStringLiteral("padding-left: 0"));
    for (QLabel* label : {m_facts, m_kinds, m_nextStep, m_evidence}) {
        label->setTextFormat(Qt::RichText);
    }
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(4);
    column->addWidget(m_warning);
    column->addWidget(m_headline);
    column->addWidget(m_explanation);
    column->addLayout(m_grid);
    column->addWidget(m_kinds);
    column->addWidget(m_imageRow);
    column->addWidget(m_nextStep);
    column->addWidget(m_evidenceToggle, 0, Qt::AlignLeft);
    column->addWidget(m_evidence);
    m_grid->setContentsMargins(0, 18, 0, 10);
    m_grid->setHorizontalSpacing(24);
    m_grid->setVerticalSpacing(4);
    for (std::size_t index = 0; index < m_charts.size(); ++index) {
        m_charts[index] = makeChartColumn(index);
    }
    auto* facts = new QVBoxLayout;
    facts->addWidget(m_factsTitle);
    facts->addWidget(m_facts);
    facts->addStretch();
    // The facts span the rows of the charts and one spare row. That row takes any extra height, so that a long list of
    // facts does not pull a chart's title, caption and bars apart.
    m_grid->addLayout(facts, 0, 2, kBarsRow + 2, 1);
    m_grid->setRowStretch(kBarsRow + 1, 1);
    m_grid->setColumnStretch(2, 1);
    connect(m_evidenceToggle, &QPushButton::clicked, this, [this] {
        m_showsEvidence = !m_showsEvidence;
        refreshEvidence();
    });
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &StudyView::refresh);
    setQuestion({}, {});
}

StudyView::ChartColumn StudyView::makeChartColumn(std::size_t index)
{
    const auto paintBars = [this, index](QPainter& painter, const QRectF& area) {
        paintStudyChart(painter, {0.0, 0.0, area.width(), kStudyChartHeight * kStudyChartTextSize},
                        m_page.charts[index], m_page.mainArm, windowStudyStyle());
    };
    const ChartColumn made{makePlainLabel({}), makePlainLabel({}, "muted"), new StudyGraphic(paintBars)};
    m_grid->addWidget(made.title, kChartTitleRow, int(index));
    m_grid->addWidget(made.caption, kCaptionRow, int(index));
    m_grid->addWidget(made.bars, kBarsRow, int(index));
    return made;
}

void StudyView::setPage(const StudyPage& page, const StudyImages& images)
{
    m_page = page;
    m_images = images;
    m_headline->setText(engineText(page.headline));
    showTextOrHide(m_explanation, engineText(page.explanation));
    showTextOrHide(m_warning, engineText(page.warning));
    refresh();
}

void StudyView::setQuestion(const QString& headline, const QString& explanation, const StudyImages& images)
{
    m_showsEvidence = false;
    setPage({}, images);
    m_headline->setText(headline);
    showTextOrHide(m_explanation, explanation);
}

void StudyView::refresh()
{
    m_headline->setFont(uiFont(26, true));
    m_explanation->setFont(uiFont(15));
    refreshCharts();
    m_factsTitle->setFont(uiFont(15, true));
    showTextOrHide(m_factsTitle, engineText(m_page.factsTitle));
    showTextOrHide(m_facts, studyFactsHtml(m_page));
    m_kinds->setFont(uiFont(14));
    m_kinds->setContentsMargins(0, 0, 0, 8);
    showTextOrHide(m_kinds, studyTopicHtml(m_page.kinds));
    m_imageRow->setAccessibleName(engineText(m_page.imageTitles.front()));
    m_imageRow->setVisible(!m_images.empty());
    m_imageRow->updateGeometry();
    m_nextStep->setFont(uiFont(14));
    showTextOrHide(m_nextStep, studyNextStepHtml(m_page));
    refreshEvidence();
    update();
}

void StudyView::refreshCharts()
{
    for (std::size_t index = 0; index < m_charts.size(); ++index) {
        const ChartColumn& column = m_charts[index];
        const StudyPage::Chart chart = index < m_page.charts.size() ? m_page.charts[index] : StudyPage::Chart();
        column.title->setFont(uiFont(15, true));
        showTextOrHide(column.title, engineText(chart.title));
        showTextOrHide(column.caption, engineText(chart.caption));
        column.bars->setAccessibleName(engineText(chart.title));
        column.bars->setAccessibleDescription(studyBarsText(chart));
        // A chart is always painted with one row for each arm. With fewer bars, the widget cuts off the empty rows.
        column.bars->setFixedHeight(int(kStudyChartHeight * kStudyChartTextSize) * int(chart.bars.size()) /
                                    int(kStudyArms.size()));
        column.bars->setVisible(!chart.bars.empty());
        m_grid->setColumnStretch(int(index), chart.bars.empty() ? 0 : 1);
    }
}

void StudyView::refreshEvidence()
{
    m_evidenceToggle->setAccessibleName(m_page.sites.empty() ? tr("Evidence and assumptions")
                                                             : tr("Results per site, evidence and assumptions"));
    QString html = studySitesHtml(m_page);
    for (const StudyPage::Topic& topic : m_page.evidence) {
        html += studyTopicHtml(topic);
    }
    const QString arrow = m_showsEvidence ? QStringLiteral("▾ ") : QStringLiteral("▸ ");
    m_evidenceToggle->setText(arrow + m_evidenceToggle->accessibleName());
    m_evidenceToggle->setVisible(!html.isEmpty());
    showTextOrHide(m_evidence, m_showsEvidence ? html : QString());
}

}  // namespace gossip::ui
