// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/study/study_view.h"

#include "ui/common/engine_text.h"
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

constexpr Px kStudyChartTextSize(13);
constexpr Px kStudyImagesHeight(108);
constexpr Px kStudyImagesWidth(336);

enum StudyGridRow { kChartTitleRow, kCaptionRow, kBarsRow, kBlockTitleRow, kBlockContentRow };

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

/// \param images  Must outlive the widget.
QWidget* makeStudyImageRow(const std::vector<StudyImage>& images, bool areFound)
{
    return new StudyGraphic([&images, areFound](QPainter& painter, QRectF area) {
        area.setWidth(std::min(area.width(), double(kStudyImagesWidth)));
        paintStudyImages(painter, area, images, areFound, theme().dark);
    });
}

void showStudyText(QLabel* label, const QString& text)
{
    label->setText(text);
    label->setVisible(!text.isEmpty());
}

QString studyBarsText(const StudyPage::Chart& chart)
{
    QStringList bars;
    for (const StudyPage::Bar& bar : chart.bars) {
        bars << StudyView::tr("%1: %2").arg(engineText(bar.label), engineText(bar.text));
    }
    return bars.join(StudyView::tr(" · "));
}

QString studySitesHtml(const StudyPage& page)
{
    const auto row = [](const QStringList& cells, const QString& style) {
        QString html;
        for (const QString& cell : cells) {
            html += QStringLiteral("<td style='padding:0 14px 4px 0; %1'>%2</td>").arg(style, cell.toHtmlEscaped());
        }
        return QStringLiteral("<tr>%1</tr>").arg(html);
    };
    QString rows =
        row({engineText(page.siteColumns[0]), engineText(page.siteColumns[1]), engineText(page.siteColumns[2])},
            QStringLiteral("color:") + theme().muted.name());
    for (const StudyPage::SiteRow& site : page.sites) {
        rows += row({QString::fromStdString(site.site), engineText(site.errors), engineText(site.falseAlarms)},
                    site.gainsMost ? QStringLiteral("font-weight:bold") : QString());
    }
    return QStringLiteral("<table cellspacing='0'>%1</table>").arg(rows);
}

}  // namespace

StudyView::StudyView()
    : m_headline(makePlainLabel({})),
      m_explanation(makePlainLabel({}, "muted")),
      m_status(makePlainLabel({}, "warning")),
      m_grid(new QGridLayout),
      m_prices(new QPushButton(tr("Prices…"), this)),
      m_sites(makePlainLabel({})),
      m_nextStep(makePlainLabel({})),
      m_license(makePlainLabel({})),
      m_fold(new QPushButton),
      m_evidence(makePlainLabel({}))
{
    setRole(m_prices, "link");
    setRole(m_fold, "link");
    m_prices->setToolTip(tr("Lets you enter your production volume and the cost of errors. The study then shows the "
                            "cost per year without retraining."));
    m_fold->setAccessibleName(tr("Evidence and assumptions"));
    m_fold->setStyleSheet(QStringLiteral("padding-left: 0"));
    for (QLabel* label : {m_sites, m_nextStep, m_evidence}) {
        label->setTextFormat(Qt::RichText);
    }
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(4);
    column->addWidget(m_headline);
    column->addWidget(m_explanation);
    column->addWidget(m_status);
    column->addLayout(m_grid);
    column->addWidget(m_nextStep);
    column->addWidget(m_license);
    column->addWidget(m_fold, 0, Qt::AlignLeft);
    column->addWidget(m_evidence);
    m_grid->setContentsMargins(0, 20, 0, 20);
    m_grid->setHorizontalSpacing(24);
    m_grid->setVerticalSpacing(4);
    for (std::size_t index = 0; index < m_charts.size(); ++index) {
        m_charts[index] = makeChartColumn(index);
    }
    m_blocks = {Block{makePlainLabel({}), makeStudyImageRow(m_images.foundOnlyTogether, true)},
                Block{makePlainLabel({}), makeStudyImageRow(m_images.stillMissed, false)},
                Block{makePlainLabel({}), m_sites}};

    connect(m_prices, &QPushButton::clicked, this, &StudyView::pricesRequested);
    connect(m_fold, &QPushButton::clicked, this, [this] {
        m_showsEvidence = !m_showsEvidence;
        refreshEvidence();
    });
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &StudyView::refresh);
    setQuestion({}, {});
}

StudyView::ChartColumn StudyView::makeChartColumn(std::size_t index)
{
    const auto paintBars = [this, index](QPainter& painter, const QRectF& area) {
        const StudyPaintStyle look{.text = [](const LocalizedText& text) { return engineText(text); },
                                   .textSize = kStudyChartTextSize,
                                   .isDark = theme().dark};
        paintStudyChart(painter, area, m_page.charts[index], m_page.recommended, look);
    };
    const ChartColumn made{makePlainLabel({}), makePlainLabel({}, "muted"), new QHBoxLayout,
                           new StudyGraphic(paintBars)};
    made.captionRow->setSpacing(0);
    made.captionRow->addWidget(made.caption, 100);  // It wraps only if the row is full; see refreshCharts().
    made.captionRow->addStretch(1);
    m_grid->addWidget(made.title, kChartTitleRow, int(index));
    m_grid->addLayout(made.captionRow, kCaptionRow, int(index));
    m_grid->addWidget(made.bars, kBarsRow, int(index));
    m_grid->setColumnStretch(int(index), 1);
    return made;
}

void StudyView::setPage(const StudyPage& page, const StudyImages& images)
{
    m_page = page;
    m_images = images;
    m_headline->setText(engineText(page.headline));
    showStudyText(m_explanation, engineText(page.explanation));
    showStudyText(m_status, engineText(page.status));
    refresh();
}

void StudyView::setQuestion(const QString& headline, const QString& explanation)
{
    m_showsEvidence = false;
    setPage({}, {});
    m_headline->setText(headline);
    showStudyText(m_explanation, explanation);
}

void StudyView::setOffersPrices(bool offers)
{
    m_offersPrices = offers;
    refreshCharts();
}

void StudyView::refresh()
{
    m_headline->setFont(uiFont(26, true));
    m_explanation->setFont(uiFont(15));
    refreshCharts();
    refreshBlocks();
    const QString next = engineText(m_page.nextStep).toHtmlEscaped();
    m_nextStep->setFont(uiFont(14));
    showStudyText(m_nextStep, next.isEmpty() ? next : QStringLiteral("<b>%1</b> %2").arg(tr("Next step."), next));
    showStudyText(m_license, engineText(m_page.license));
    refreshEvidence();
    update();
}

void StudyView::refreshCharts()
{
    const std::vector<StudyPage::Chart>& charts = m_page.charts;
    const auto costIndex = std::size_t(std::ranges::find_if(charts, &StudyPage::Chart::isCost) - charts.begin());
    m_prices->setVisible(m_offersPrices);
    for (std::size_t index = 0; index < m_charts.size(); ++index) {
        const ChartColumn& column = m_charts[index];
        const bool hasChart = index < charts.size();
        const bool hasLink = m_offersPrices && index == costIndex;
        QString title;
        QString caption;
        if (hasChart) {
            title = engineText(charts[index].title);
            caption = engineText(charts[index].caption);
            column.bars->setAccessibleName(title);
            column.bars->setAccessibleDescription(studyBarsText(charts[index]));
        } else if (hasLink) {
            title = tr("Cost of errors per year");
            caption = tr("Needs your volume and prices");
        }
        column.title->setFont(uiFont(14, true));
        showStudyText(column.title, title);
        showStudyText(column.caption, caption);
        column.caption->setMaximumWidth(QFontMetrics(uiFont()).horizontalAdvance(caption) + 4);
        column.bars->setFixedHeight(int(kStudyChartHeight * kStudyChartTextSize));
        column.bars->setVisible(hasChart);
        if (hasLink && column.captionRow->indexOf(m_prices) < 0) {
            column.captionRow->insertWidget(1, m_prices);  // This also removes it from its former place.
        }
    }
}

/// The blocks that have something to show move to the left.
void StudyView::refreshBlocks()
{
    const std::array titles = {m_images.foundOnlyTogether.empty() ? QString() : engineText(m_page.foundTitle),
                               m_images.stillMissed.empty() ? QString() : engineText(m_page.missedTitle),
                               m_page.sites.empty() ? QString() : engineText(m_page.sitesTitle)};
    m_sites->setText(studySitesHtml(m_page));
    m_sites->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    int place = 0;
    for (std::size_t index = 0; index < m_blocks.size(); ++index) {
        const Block& block = m_blocks[index];
        m_grid->removeWidget(block.title);
        m_grid->removeWidget(block.content);
        m_grid->addWidget(block.title, kBlockTitleRow, place);
        m_grid->addWidget(block.content, kBlockContentRow, place);
        block.title->setFont(uiFont(14, true));
        block.title->setContentsMargins(0, 24, 0, 2);
        showStudyText(block.title, titles[index]);
        if (block.content != m_sites) {
            block.content->setAccessibleName(titles[index]);
            block.content->setFixedHeight(kStudyImagesHeight.rounded());
            m_grid->setAlignment(block.content, Qt::AlignTop);
        }
        block.content->setVisible(!titles[index].isEmpty());
        place += titles[index].isEmpty() ? 0 : 1;
    }
}

void StudyView::refreshEvidence()
{
    QString html;
    for (const LocalizedText& paragraph : m_page.evidence) {
        html += QStringLiteral("<p style='margin:4px 0'>%1</p>").arg(engineText(paragraph).toHtmlEscaped());
    }
    m_fold->setText((m_showsEvidence ? QStringLiteral("▾ ") : QStringLiteral("▸ ")) + m_fold->accessibleName());
    m_fold->setVisible(!html.isEmpty());
    showStudyText(m_evidence, m_showsEvidence ? html : QString());
}

}  // namespace gossip::ui
