// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/review/sample_panel.h"

#include "datasets/common/label_names.h"
#include "engine/core/spec/import_spec.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/model/table_row.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/review/large_view.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QInputDialog>
#include <QPushButton>
#include <cmath>

namespace gossip::ui {

SamplePanel::SamplePanel()
    : m_name(makePlainLabel({}, "muted")),
      m_heatMap(new QCheckBox(tr("Heat map (H)"))),
      m_view(new LargeView),
      m_answer(new QLabel),
      m_warning(makePlainLabel({}, "warning")),
      m_labels(new QWidget),
      m_grid(new QGridLayout(m_labels))
{
    m_name->setWordWrap(false);
    m_name->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_answer->setTextFormat(Qt::RichText);
    m_answer->setWordWrap(true);
    m_heatMap->setChecked(true);
    m_heatMap->setShortcut(Qt::Key_H);
    m_heatMap->setFocusPolicy(Qt::TabFocus);
    m_grid->setContentsMargins({});
    m_grid->setSpacing(4);
    m_grid->addWidget(makePlainLabel(tr("It really is:"), "muted"), 0, 0, 1, -1);
    auto* top = new QHBoxLayout;
    top->addWidget(m_name, 1);
    top->addWidget(m_heatMap);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addLayout(top);
    column->addWidget(m_view, 1);
    column->addWidget(m_answer);
    column->addWidget(m_warning);
    column->addWidget(m_labels);
    connect(m_heatMap, &QCheckBox::toggled, m_view, &LargeView::setShowsHeatMap);
}

void SamplePanel::showSample(const Study& study, const Review& review,
                             const std::shared_ptr<const ReviewImages>& images, std::size_t sample, const QString& name)
{
    const PredictedSample& predicted = review.sample(sample);
    m_name->setText(
        m_name->fontMetrics().elidedText(name, Qt::ElideLeft, std::max(m_name->width(), Px(240).rounded())));
    m_name->setToolTip(name);
    m_heatMap->setVisible(study.hasHeatMaps());
    if (images) {
        m_view->showSample(review, images, sample);
    } else {
        // cellTexts() takes a dataset, but the review has only the row's features. This stand-in holds the two members
        // that it reads: the description of the columns, and the row as sample 0.
        Dataset table;
        table.import.preprocessing = review.predictions().preprocessing;
        table.train.values = predicted.values;
        m_view->showText(cellTexts(table, table.train, 0).join(u'\n'));
    }
    m_answer->setText(answerHtml(predicted, study.data));
    m_warning->setText(engineText(predicted.warning));
    m_warning->setVisible(!predicted.warning.text.empty());
}

/// A sample of the study was judged by a model of its fold, whose score cannot be held against the export's threshold.
QString SamplePanel::scoreText(const PredictedSample& sample)
{
    if (!sample.source.empty()) {
        return tr("score %1, threshold %2").arg(fixedText(sample.score, 1), fixedText(sample.threshold, 1));
    }
    const QString margin = fixedText(std::abs(sample.score - sample.threshold), 1);
    return sample.score > sample.threshold ? tr("%1 above the threshold").arg(margin)
                                           : tr("%1 below the threshold").arg(margin);
}

QString SamplePanel::answerHtml(const PredictedSample& sample, const StudyData& studied)
{
    QString answer;
    QString score;
    if (sample.answer.empty()) {
        answer = tr("Not tested");
    } else if (studied.goodClass) {
        const bool isGood = sample.answer == goodClassOf(studied);
        answer = tr("Model: %1").arg(isGood ? u"OK" : u"NG");
        score = scoreText(sample);
    } else {
        answer = tr("Model: %1").arg(QString::fromStdString(sample.answer).toHtmlEscaped());
        score = percentText(sample.score, 0);
    }
    return QStringLiteral("<b style='font-size:%1px'>%2</b> &nbsp;%3")
        .arg(QString::number(Px(17).rounded()), answer, score);
}

void SamplePanel::rebuildButtons(const Review& review)
{
    constexpr std::size_t kDigitKeys = 9;
    for (QPushButton* old : m_labels->findChildren<QPushButton*>()) {
        m_grid->removeWidget(old);
        old->hide();
        old->deleteLater();  // One of them may have caused this call.
    }
    for (std::size_t i = 0; i < std::min(m_classes.size(), kDigitKeys); ++i) {
        addLabelButton(QString::fromStdString(review.titleOf(m_classes[i])), m_classes[i], Qt::Key_1 + int(i));
    }
    connect(addButton(tr("Other kind…"), Qt::Key_N), &QPushButton::clicked, this, &SamplePanel::askForKind);
    addLabelButton(tr("Leave out"), kNone, Qt::Key_0);
}

void SamplePanel::addLabelButton(const QString& text, const std::string& label, const QKeySequence& key)
{
    QPushButton* button = addButton(text, key);
    button->setCheckable(true);
    button->setProperty("label", QString::fromStdString(label));
    connect(button, &QPushButton::clicked, this, [this, label] { Q_EMIT labelChosen(label); });
}

void SamplePanel::setLabels(const Review& review, const std::vector<std::string>& classes, const std::string& label)
{
    m_labels->setVisible(!classes.empty());
    if (!classes.empty() && classes != m_classes) {
        m_classes = classes;
        rebuildButtons(review);
    }
    for (QPushButton* button : m_labels->findChildren<QPushButton*>()) {
        button->setChecked(button->property("label") == QString::fromStdString(label));
    }
}

QPushButton* SamplePanel::addButton(const QString& text, const QKeySequence& key)
{
    constexpr int kColumns = 3;
    const QString shown = fontMetrics().elidedText(text, Qt::ElideRight, Px(100).rounded());
    auto* button =
        new QPushButton(QStringLiteral("%1 (%2)").arg(shown, key.toString()).replace(u'&', QLatin1String("&&")));
    setRole(button, "chip");
    button->setAccessibleName(text);
    button->setFocusPolicy(Qt::TabFocus);
    // The button's own shortcut would click it a moment later, when the next sample may be the current one.
    QAction* press = button->addAction(text, key);
    press->setAutoRepeat(false);
    connect(press, &QAction::triggered, button, &QPushButton::click);
    const int place = m_grid->count() - 1;  // The first row holds the title.
    m_grid->addWidget(button, 1 + place / kColumns, place % kColumns);
    return button;
}

void SamplePanel::askForKind()
{
    QStringList names{QString()};
    std::ranges::transform(m_classes, std::back_inserter(names), QString::fromStdString);
    bool isAccepted = false;
    const QString typed = QInputDialog::getItem(this, tr("Other kind"), tr("Choose a kind, or name a new one:"), names,
                                                0, true, &isAccepted);
    const std::string name = datasets::cleanName(typed.toStdString());
    if (isAccepted && !name.empty()) {
        Q_EMIT labelChosen(name);
    }
}

}  // namespace gossip::ui
