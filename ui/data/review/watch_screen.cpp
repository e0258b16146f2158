// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/review/watch_screen.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/sample_image.h"
#include "ui/common/step_layout.h"
#include "ui/common/theme/theme.h"
#include "ui/data/review/large_view.h"
#include "ui/data/review/watch_session.h"

#include <QDir>
#include <QPushButton>

namespace gossip::ui {

namespace {

/// Only a verdict of OK without any doubt is green.
QColor colorOfVerdict(const datasets::SamplePrediction& prediction)
{
    if (prediction.verdict == datasets::Verdict::defect) {
        return theme().failed;
    }
    if (!prediction.rejection.text.empty() || !prediction.warning.text.empty()) {
        return theme().slow;
    }
    return prediction.verdict == datasets::Verdict::good ? theme().running : theme().primary;
}

}  // namespace

WatchScreen::WatchScreen(WatchSession& session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_verdict(makePlainLabel({})),
      m_name(makePlainLabel({})),
      m_details(makePlainLabel({}, "muted")),
      m_doubt(makePlainLabel({}, "warning")),
      m_view(new LargeView),
      m_problems(makePlainLabel({}, "alert")),
      m_counts(makePlainLabel({})),
      m_places(makePlainLabel({}, "muted"))
{
    m_verdict->setAccessibleName(tr("Verdict"));
    m_verdict->setAlignment(Qt::AlignCenter);
    // The texts change with every image, and must not move the layout.
    for (QLabel* label : {m_verdict, m_name, m_details, m_doubt, m_places}) {
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    }
    auto* text = new QVBoxLayout;
    text->addWidget(m_verdict, 1);
    text->addWidget(m_name);
    text->addWidget(m_details);
    text->addWidget(m_doubt);
    auto* columns = new QHBoxLayout;
    columns->setSpacing(20);
    columns->addLayout(text, 1);
    columns->addWidget(m_view, 1);
    auto* stop = new QPushButton(tr("Stop watching"));
    const StepLayout parts = layOutStep(this);
    parts.body->addWidget(m_counts);
    parts.body->addWidget(m_problems);
    parts.body->addLayout(columns, 1);
    parts.footer->addWidget(m_places, 1);
    parts.footer->addWidget(stop);

    connect(stop, &QPushButton::clicked, &session, &WatchSession::stop);
    connect(&session, &WatchSession::changed, this, &WatchScreen::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &WatchScreen::refresh);
    refresh();
}

void WatchScreen::refresh()
{
    const WatchSession::State& state = m_session.state();
    m_counts->setFont(uiFont(26, true));
    m_counts->setText(countsText());
    m_problems->setText(problemsText());
    m_problems->setVisible(!m_problems->text().isEmpty());
    m_places->setText(
        tr("Watching %1 with the model of %2. The log is %3.")
            .arg(QDir::toNativeSeparators(state.folder), state.site, QDir::toNativeSeparators(state.log)));
    m_name->setFont(uiFont(17, true));
    m_view->showText({});
    if (state.image) {
        showImage();
        return;
    }
    showVerdict(tr("Waiting"), theme().grid);
    for (QLabel* label : {m_name, m_details, m_doubt}) {
        label->clear();
    }
}

void WatchScreen::showImage()
{
    const WatchSession::State& state = m_session.state();
    const datasets::SamplePrediction& prediction = state.image->prediction;
    m_name->setText(QString::fromStdString(state.image->name));
    QStringList details{tr("No. %L1").arg(qulonglong(state.image->number)),
                        QString::fromStdString(state.image->savedAt)};
    if (!prediction.rejection.text.empty()) {
        showVerdict(tr("Unreadable"), colorOfVerdict(prediction));
        m_details->setText(details.join(tr(" · ")));
        m_doubt->setText(engineText(prediction.rejection));
        return;
    }
    std::string answer = verdictText(prediction);
    if (prediction.verdict == datasets::Verdict::none) {
        answer = state.classNames[std::size_t(prediction.answer.label)];
    } else {
        details << tr("score %1, threshold %2")
                       .arg(fixedText(prediction.defectScore, 1), fixedText(prediction.threshold.value_or(0.0), 1));
    }
    showVerdict(QString::fromStdString(answer), colorOfVerdict(prediction));
    m_details->setText(details.join(tr(" · ")));
    m_doubt->setText(engineText(prediction.warning));
    m_view->showImage(sampleImage({prediction.heatMap, {}}, {3, state.shape.height, state.shape.width}, 0));
}

void WatchScreen::showVerdict(const QString& text, const QColor& background)
{
    const bool isShort = text.size() <= QStringView(u"OK?").size() && m_session.state().image;
    m_verdict->setText(text);
    m_verdict->setStyleSheet(QStringLiteral("background: %1; color: %2; border-radius: 8px")
                                 .arg(background.name(), heatTextColor(background).name()));
    m_verdict->setFont(uiFont(isShort ? 150 : 56, true));
}

QString WatchScreen::countsText() const
{
    QStringList counts;
    for (const auto& [verdict, count] : m_session.state().update.counts) {
        QString name = QString::fromStdString(verdict);
        if (verdict == datasets::kUnreadable) {
            name = tr("Unreadable");
        } else if (verdict.empty()) {
            name = tr("Classified");
        }
        counts << tr("%1: %2").arg(name, QLocale().toString(qulonglong(count)));
    }
    return counts.isEmpty() ? tr("No image has been judged yet.") : counts.join(tr(" · "));
}

QString WatchScreen::problemsText() const
{
    const WatchSession::State& state = m_session.state();
    if (state.isStalled) {
        return tr(
            "This is taking unusually long. If the folder or the log is on a network drive, check the connection.");
    }
    QStringList problems{engineText(state.update.delay), engineText(state.update.warning)};
    problems.removeAll(QString());
    return problems.join(u'\n');
}

}  // namespace gossip::ui
