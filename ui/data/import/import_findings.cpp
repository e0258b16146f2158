// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_findings.h"

#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_session.h"

#include <QBoxLayout>
#include <QDialog>
#include <QDialogButtonBox>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTextDocument>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr std::size_t kMaxAnswerButtons = 3;
constexpr std::size_t kMaxQuestionImages = 2;
constexpr Px kMaxAnswerWidth(320);  ///< An answer may quote a long path, and three must fit the card.
constexpr Px kQuestionImageSide(48);
constexpr Px kFramedImageSide(96);
constexpr Px kSampleListWidth(760);
constexpr Px kSampleListHeight(420);

/// An answer may quote the user's names, in which an ampersand is not a shortcut.
QString answerText(const datasets::Question::Choice& choice)
{
    return engineText(choice.label).replace(u'&', QStringLiteral("&&"));
}

}  // namespace

ImportFindings::ImportFindings(ImportSession& session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins({});
    m_column->setSpacing(6);
    connect(&session, &ImportSession::inspected, this, &ImportFindings::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportFindings::refresh);
    refresh();
}

void ImportFindings::refresh()
{
    while (const QLayoutItem* old = m_column->takeAt(0)) {
        old->widget()->hide();
        old->widget()->deleteLater();
        delete old;
    }
    if (!m_session.found()) {
        return;
    }
    const datasets::ImportReport& report = m_session.found()->report;
    // More cards would push the classes out of sight, above all below the preview of a table.
    const std::size_t maxCards = report.layout.preview.empty() ? 2 : 1;
    const std::size_t cards = std::min(maxCards, report.questions.size());
    for (std::size_t i = 0; i < cards; ++i) {
        addFinding(makeCard(report.questions[i]));
    }
    if (cards < report.questions.size()) {
        addFinding(makePlainLabel(tr("Questions still to come: %1").arg(report.questions.size() - cards), "muted"));
    }
    for (std::size_t i = 0; i < std::min(datasets::kMaxShownWarnings, report.warnings.size()); ++i) {
        addFinding(makeWarning(report.warnings[i]));
    }
}

void ImportFindings::addFinding(QWidget* finding)
{
    for (QLabel* label : finding->findChildren<QLabel*>()) {
        label->setMinimumWidth(1);  // A name that is too long to wrap must not widen the page.
    }
    m_column->addWidget(finding);
    finding->show();
}

QWidget* ImportFindings::makeCard(const datasets::Question& question)
{
    auto* card = new QFrame;
    setRole(card, "question");
    card->setAccessibleName(engineText(question.text));
    auto* row = new QHBoxLayout(card);
    row->setContentsMargins(16, 10, 16, 10);
    row->setSpacing(8);
    if (m_session.found()->files && !question.samples.empty()) {
        std::vector<std::size_t> samples = question.samples;
        samples.resize(std::min(kMaxQuestionImages, samples.size()));
        const Px side = question.area.isWhole() ? kQuestionImageSide : kFramedImageSide;
        row->addWidget(new ExampleStrip(m_session.examples(), samples, side.rounded(), question.area));
    }
    auto* texts = new QVBoxLayout;
    texts->setSpacing(0);
    texts->addWidget(makePlainLabel(engineText(question.text), "title"));
    texts->addWidget(makePlainLabel(engineText(question.detail), "muted"));
    row->addLayout(texts, 1);
    addChoices(*row, question);
    return card;
}

/// If there are too many choices for a row of buttons, the last button opens a menu with the rest.
void ImportFindings::addChoices(QHBoxLayout& row, const datasets::Question& question)
{
    const std::size_t count = question.choices.size();
    const std::size_t buttons = count <= kMaxAnswerButtons ? count : kMaxAnswerButtons - 1;
    for (std::size_t i = 0; i < buttons; ++i) {
        const datasets::Question::Choice& choice = question.choices[i];
        auto* button = new QPushButton;
        const QString text = answerText(choice);
        button->setText(fontMetrics().elidedText(text, Qt::ElideMiddle, kMaxAnswerWidth.rounded()));
        const bool isElided = button->text() != text;
        if (isElided) {
            button->setToolTip(engineText(choice.label));
        }
        button->setAccessibleDescription(engineText(question.text));
        button->setCheckable(question.isSafe && i == 0);  // A safe answer is shown as already chosen.
        button->setChecked(button->isCheckable());
        connect(button, &QPushButton::clicked, this, [this, choice] { answer(choice); });
        row.addWidget(button);
    }
    if (buttons == count) {
        return;
    }
    auto* more = new QPushButton(tr("Other answer"));
    setRole(more, "menu");
    more->setMenu(new QMenu(more));
    for (std::size_t i = buttons; i < count; ++i) {
        const datasets::Question::Choice& choice = question.choices[i];
        more->menu()->addAction(answerText(choice), this, [this, choice] { answer(choice); });
    }
    row.addWidget(more);
}

QWidget* ImportFindings::makeWarning(const datasets::DataWarning& warning)
{
    auto* line = new QWidget;
    auto* row = new QHBoxLayout(line);
    row->setContentsMargins({});
    const QString text = engineText(warning.text);
    if (warning.serious) {
        row->addWidget(makePlainLabel(tr("Warning: %1").arg(text), "error"), 1);
    } else {
        row->addWidget(makePlainLabel(text, "warning"), 1);
    }
    if (warning.remedy) {
        auto* remedy = new QPushButton(answerText(*warning.remedy));
        setRole(remedy, "link");
        remedy->setAccessibleDescription(text);
        connect(remedy, &QPushButton::clicked, this, [this, choice = *warning.remedy] { answer(choice); });
        row->addWidget(remedy, 0, Qt::AlignTop);
    }
    if (!warning.samples.empty()) {
        auto* which = new QPushButton(tr("Which ones?"));
        setRole(which, "link");
        which->setAccessibleDescription(text);
        connect(which, &QPushButton::clicked, this, [this, warning] { listSamples(warning); });
        row->addWidget(which, 0, Qt::AlignTop);
    }
    return line;
}

void ImportFindings::answer(const datasets::Question::Choice& choice)
{
    if (const Result<void> assigned = m_session.assign(choice.settings); !assigned) {
        Q_EMIT failed(engineText(assigned.error()));
    }
}

void ImportFindings::listSamples(const datasets::DataWarning& warning)
{
    QStringList lines;
    for (const std::size_t index : warning.samples) {
        const datasets::Sample& sample = m_session.found()->report.samples[index];
        const QString name = QString::fromStdString(sample.name);
        if (sample.isUsable()) {
            lines << name;
        } else {
            lines << tr("%1: %2").arg(name, engineText(sample.reason));
        }
    }
    auto* dialog = new QDialog(window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Samples concerned"));
    auto* list = new QPlainTextEdit(lines.join(u'\n'));
    list->setReadOnly(true);
    list->setAccessibleName(dialog->windowTitle());
    auto* buttons = new QDialogButtonBox;
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    auto* column = new QVBoxLayout(dialog);
    column->addWidget(makePlainLabel(engineText(warning.text)));
    column->addWidget(list, 1);
    column->addWidget(buttons);
    dialog->resize(kSampleListWidth.rounded(), kSampleListHeight.rounded());
    dialog->open();
}

}  // namespace gossip::ui
