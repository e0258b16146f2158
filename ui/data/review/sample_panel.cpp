// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/review/sample_panel.h"

#include "datasets/common/label_names.h"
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
    const JudgedSample& judged = review.sample(sample);
    m_name->setText(
        m_name->fontMetrics().elidedText(name, Qt::ElideLeft, std::max(m_name->width(), Px(240).rounded())));
    m_name->setToolTip(name.toHtmlEscaped());
    m_heatMap->setVisible(study.hasHeatMaps());
    if (images) {
        m_view->showSample(review, images, sample);
    } else {
        Dataset table;
        table.preprocessing = review.judged().preprocessing;
        table.train.values = judged.values;
        m_view->showText(cellTexts(table, table.train, 0).join(u'\n'));
    }
    const QString kind = QString::fromStdString(judged.answer).toHtmlEscaped();
    const QString answer = judged.answer.empty()                      ? tr("Not tested")
                           : !study.data.goodClass                    ? tr("Model: %1").arg(kind)
                           : judged.answer == goodClassOf(study.data) ? tr("Model: %1").arg(u"OK")
                                                                      : tr("Model: %1").arg(u"NG");
    const QString score =
        !study.data.goodClass
            ? percentText(judged.score, 0)
            : tr("score %1, rejects from %2").arg(fixedText(judged.score, 1), fixedText(judged.threshold, 1));
    m_answer->setText(QStringLiteral("<b style='font-size:%1px'>%2</b> &nbsp;%3")
                          .arg(QString::number(Px(17).rounded()), answer, judged.answer.empty() ? QString() : score));
    m_warning->setText(engineText(judged.warning));
    m_warning->setVisible(!judged.warning.text.empty());
}

void SamplePanel::setLabels(const std::vector<std::string>& classes, const std::string& label)
{
    constexpr std::size_t kKeys = 9;
    m_labels->setVisible(!classes.empty());
    if (!classes.empty() && std::exchange(m_classes, classes) != classes) {
        for (QPushButton* old : m_labels->findChildren<QPushButton*>()) {
            m_grid->removeWidget(old);
            old->hide();
            old->deleteLater();  // One of them may have caused this call.
        }
        const auto offer = [this](const QString& text, const std::string& chosen, const QKeySequence& key) {
            QPushButton* button = addButton(text, key);
            button->setCheckable(true);
            button->setProperty("label", QString::fromStdString(chosen));
            connect(button, &QPushButton::clicked, this, [this, chosen] { Q_EMIT labelChosen(chosen); });
        };
        for (std::size_t i = 0; i < std::min(classes.size(), kKeys); ++i) {
            offer(QString::fromStdString(classes[i]), classes[i], Qt::Key_1 + int(i));
        }
        connect(addButton(tr("Other kind…"), Qt::Key_N), &QPushButton::clicked, this, &SamplePanel::askForKind);
        offer(tr("Leave out"), kNone, Qt::Key_0);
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
    const int place = m_grid->count() - 1;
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
    if (const std::string name = datasets::cleanName(typed.toStdString()); isAccepted && !name.empty()) {
        Q_EMIT labelChosen(name);
    }
}

}  // namespace gossip::ui
