// SPDX-License-Identifier: GPL-3.0-or-later
// The texts and exports of SweepPage.
#include "ui/compare/sweep_page.h"

#include "ui/common/csv_bom.h"
#include "ui/common/explain_control.h"
#include "ui/common/report_dialog.h"
#include "ui/common/save_dialog.h"

#include <QButtonGroup>
#include <QDir>
#include <QMenu>

namespace gossip::ui {

void SweepPage::makeExports()
{
    auto* menu = new QMenu(this);
    m_png =
        menu->addAction(QString(), this, [this] { askAndExport(QStringLiteral("PNG (*.png)"), &SweepPage::savePng); });
    m_svg =
        menu->addAction(QString(), this, [this] { askAndExport(QStringLiteral("SVG (*.svg)"), &SweepPage::saveSvg); });
    m_csv =
        menu->addAction(QString(), this, [this] { askAndExport(QStringLiteral("CSV (*.csv)"), &SweepPage::saveCsv); });
    m_export->setMenu(menu);
    connect(m_report, &QPushButton::clicked, this, &SweepPage::makeReport);
}

void SweepPage::makeReport()
{
    auto* dialog = new ReportDialog({.folder = QDir::toNativeSeparators(m_sweep->folder()).toStdString(),
                                     .prices = {},
                                     .line = {},
                                     .dataset = nullptr},
                                    this);
    dialog->open();
}

void SweepPage::askAndExport(const QString& filter, bool (SweepPage::*save)(const QString&) const)
{
    const QString ending = filter.section(QLatin1Char('*'), 1).chopped(1);
    const QString path =
        askWhereToSave(this, tr("Save the search"), QDir::home().filePath(QLatin1String("search") + ending), filter);
    if (!path.isEmpty() && !(this->*save)(path)) {
        Q_EMIT failed(tr("%1 cannot be written.").arg(QDir::toNativeSeparators(path)));
    }
}

/// The exported file embeds the first run's scenario.
Slide SweepPage::slide() const
{
    return {m_headline->text(), conditionsText(),
            [this](QPainter& painter, const QSizeF& size) { m_chartView->draw(painter, size); },
            m_sweep->plan()->firstScenario};
}

bool SweepPage::savePng(const QString& path) const
{
    return slide().savePng(path);
}

bool SweepPage::saveSvg(const QString& path) const
{
    return slide().saveSvg(path);
}

bool SweepPage::saveCsv(const QString& path) const
{
    return saveFileAtomically(
        path, csvByteOrderMark() + QByteArray::fromStdString(gossip::trialsCsv(*m_sweep->plan(), m_sweep->rows())));
}

void SweepPage::retranslate()
{
    m_start->setText(tr("Start the search"));
    m_open->setText(tr("Open an earlier search…"));
    m_stop->setText(tr("Stop"));
    m_goOn->setText(tr("Do the others"));
    m_metricLabel->setText(tr("Show"));
    m_acrossLabel->setText(tr("Across"));
    m_downLabel->setText(tr("Down"));
    m_report->setText(tr("Make a report…"));
    m_export->setText(tr("Export"));
    m_png->setText(tr("Picture (PNG)…"));
    m_svg->setText(tr("Picture (SVG)…"));
    m_csv->setText(tr("Figures (CSV)…"));
    const QString charts[] = {tr("Map"), tr("Lines"), tr("Trade-offs"), tr("All at once")};
    for (int chart = 0; chart < 4; ++chart) {
        m_charts->button(chart)->setText(charts[chart]);
    }
    m_chartView->setAccessibleName(tr("Picture of the search"));
    updateHelpTexts();
    refresh();
}

void SweepPage::updateHelpTexts()
{
    explainControl(m_start, m_start->text(),
                   tr("Does all these runs, one after the other. What has ended is kept, whatever happens."));
    explainControl(
        m_open, m_open->text(),
        tr("Shows a search that was done before, also by gossiplab-cli. What is missing in it can be done."));
    explainControl(m_pause, tr("Pause or go on"),
                   tr("Holds the search where it is, or lets it go on. Nothing is lost."));
    explainControl(m_stop, m_stop->text(),
                   tr("Ends the search. What has ended is kept, and the others can be done at any time."));
    explainControl(m_goOn, m_goOn->text(), tr("Does the runs that are missing. What has ended is taken as it is."));
    explainControl(
        m_metric, m_metricLabel->text(),
        tr("What the picture tells of each setting. Colours from the right end of the scale are the better ones."));
    explainControl(m_across, m_acrossLabel->text(),
                   tr("What changes from left to right. Of settings that share a place the best is shown."));
    explainControl(
        m_down, m_downLabel->text(),
        tr("What changes from top to bottom, or from line to line. Of settings that share a place the best is "
           "shown."));
    explainControl(m_report, m_report->text(),
                   tr("Puts the answer in sentences, figures and tables, to print or hand on. PDF or web page, in "
                      "Japanese or English."));
    explainControl(m_export, m_export->text(),
                   tr("Saves the picture, or the figures of all runs. Nothing leaves this PC by itself."));
    const QString chartHelp[] = {
        tr("Two things that vary, a cell for each setting. A click opens its run."),
        tr("One thing that varies, a line for each value of another. The band is the spread over "
           "the seeds."),
        tr("Time against traffic, with accuracy as colour. Ringed settings are those worth "
           "choosing from."),
        tr("Every setting is a line through all its values to what came of it. So it is seen which "
           "values the good ones share.")};
    for (int chart = 0; chart < 4; ++chart) {
        explainControl(m_charts->button(chart), m_charts->button(chart)->text(), chartHelp[chart]);
    }
}

}  // namespace gossip::ui
