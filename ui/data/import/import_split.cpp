// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_split.h"

#include "datasets/import/split.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_fields.h"
#include "ui/data/import/import_sample.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <array>
#include <map>
#include <string_view>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kSplitSquareSide(15);
constexpr Px kSplitSquarePitch(18);
constexpr Px kSplitCaptionHeight(16);
constexpr int kTrainingColumns = 4;
constexpr int kTestColumns = 2;
constexpr int kSplitRows = 2;
constexpr int kLotPreviewDelayMs = 250;
constexpr int kLotsShown = 8;
constexpr auto kLotPatternKey = "dataset.split.pattern";

/// The workpiece shown by each of the twelve images, row by row. The columns right of the divider are the test split.
constexpr std::array<std::string_view, kSplitRows> kMixedExample = {"ABCDBA", "DACBCD"};
constexpr std::array<std::string_view, kSplitRows> kGroupedExample = {"AAABDD", "BBCCCD"};

/// Summarizes the lots found, with the number of files in each and the number of files without a lot.
/// \param lots  The lot of each file name; empty if the pattern does not match.
QString lotsText(const std::vector<std::string>& lots)
{
    std::map<std::string, int> counts;
    for (const std::string& lot : lots) {
        ++counts[lot];
    }
    const int without = counts.contains({}) ? counts.extract(std::string()).mapped() : 0;
    QStringList shown;
    for (const auto& [lot, count] : counts) {
        if (shown.size() == kLotsShown) {
            shown << QStringLiteral("…");
            break;
        }
        shown << QStringLiteral("%1 (%2)").arg(QString::fromStdString(lot), QLocale().toString(count));
    }
    QString text =
        ImportSplit::tr("%n part(s) found: %1", nullptr, int(counts.size())).arg(shown.join(ImportSplit::tr(", ")));
    if (without > 0) {
        text += QLatin1Char(' ') + ImportSplit::tr("(%n name(s) without a match)", nullptr, without);
    }
    return text;
}

}  // namespace

SplitIllustration::SplitIllustration(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    updateOnThemeChange(this);
}

void SplitIllustration::setGrouped(bool together)
{
    m_grouped = together;
    update();
}

QSize SplitIllustration::sizeHint() const
{
    return {int((kTrainingColumns + kTestColumns + 2) * kSplitSquarePitch),
            int(kSplitRows * kSplitSquarePitch + kSplitCaptionHeight + 2)};
}

void SplitIllustration::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(uiFont(10, true));
    const auto& rows = m_grouped ? kGroupedExample : kMixedExample;
    for (int row = 0; row < kSplitRows; ++row) {
        for (int column = 0; column < kTrainingColumns + kTestColumns; ++column) {
            const bool isHeld = column >= kTrainingColumns;
            const char part = rows[std::size_t(row)][std::size_t(column)];
            const QRectF square(column * kSplitSquarePitch + (isHeld ? 1.4 * kSplitSquarePitch : 0.0),
                                row * kSplitSquarePitch + 1, kSplitSquareSide, kSplitSquareSide);
            // Highlight workpieces that appear in both splits, which is the point of the illustration.
            const bool isOnBoth = !m_grouped;
            painter.setPen(QPen(isOnBoth && isHeld ? theme().failed : theme().border, isOnBoth && isHeld ? 1.8 : 1.0));
            painter.setBrush(theme().heat[std::size_t(part - 'A')]);
            painter.drawRoundedRect(square, 2, 2);
            painter.setPen(theme().heat[std::size_t(part - 'A')].lightness() > 140 ? Qt::black : Qt::white);
            painter.drawText(square, int(Qt::AlignCenter), QString(QLatin1Char(part)));
        }
    }
    const double dividerX = (kTrainingColumns + 0.65) * kSplitSquarePitch;
    painter.setPen(QPen(theme().muted, 1.4, Qt::DashLine));
    painter.drawLine(QPointF(dividerX, 0), QPointF(dividerX, kSplitRows * kSplitSquarePitch));
    painter.setFont(uiFont(11));
    painter.setPen(theme().muted);
    const double below = kSplitRows * kSplitSquarePitch;
    painter.drawText(QRectF(0, below, dividerX, kSplitCaptionHeight), int(Qt::AlignLeft | Qt::AlignVCenter),
                     splitDisplayName(gossip::datasets::Split::training));
    painter.drawText(QRectF(dividerX, below, width() - dividerX, kSplitCaptionHeight),
                     int(Qt::AlignRight | Qt::AlignVCenter), splitDisplayName(gossip::datasets::Split::test));
}

ImportSplit::ImportSplit(ImportSession* session, QWidget* parent)
    : QFrame(parent),
      m_session(session),
      m_title(makeRoleLabel(QStringLiteral("title"), this)),
      m_change(new QPushButton(this)),
      m_details(new QWidget(this)),
      m_kind(new ImportFields({"dataset.split.kind", "dataset.split.group_from", "dataset.split.pattern",
                               "dataset.split.time_column", "dataset.split.keep_similar_together"},
                              QBoxLayout::TopToBottom, this)),
      m_shares(new ImportFields({"dataset.split.test_share", "dataset.split.validation_share", "dataset.split.seed"},
                                QBoxLayout::TopToBottom, this)),
      m_drawing(new SplitIllustration(this)),
      m_explanation(makeRoleLabel(QStringLiteral("muted"), this)),
      m_lots(makeRoleLabel(QString(), this))
{
    setProperty("role", QStringLiteral("panel"));
    m_lots->setTextFormat(Qt::PlainText);
    m_lots->setObjectName(QStringLiteral("importLots"));
    m_change->setObjectName(QStringLiteral("importSplit"));
    m_change->setCheckable(true);
    makeLayout();
    connect(m_change, &QPushButton::toggled, this, [this](bool open) {
        m_details->setVisible(open);
        refresh();
        Q_EMIT expandedChanged(open);
    });
    for (ImportFields* fields : {m_kind, m_shares}) {
        connect(fields, &ImportFields::edited, this,
                [this, fields](const std::string& path, const std::string&, const gossip::Scenario& changed) {
                    m_session->setDatasetSpec(changed.dataset, engineText(fields->editor(path)->field().label), path);
                });
    }
    m_lotPreviewTimer.setSingleShot(true);
    m_lotPreviewTimer.setInterval(kLotPreviewDelayMs);
    connect(&m_lotPreviewTimer, &QTimer::timeout, this, &ImportSplit::updateLotPreview);
    connect(m_session, &ImportSession::changed, this, &ImportSplit::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportSplit::refresh);
    refresh();
}

/// The details start collapsed, because most users need only the counts and the class list needs the space.
void ImportSplit::makeLayout()
{
    auto* head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    head->addWidget(m_change);
    auto* fields = new QHBoxLayout;
    fields->setSpacing(18);
    fields->addWidget(m_kind, 1, Qt::AlignTop);
    fields->addWidget(m_shares, 1, Qt::AlignTop);
    auto* example = new QHBoxLayout;
    example->setSpacing(18);
    example->addWidget(m_drawing);
    example->addWidget(m_explanation, 1);
    auto* details = new QVBoxLayout(m_details);
    details->setContentsMargins(0, 0, 0, 0);
    details->addLayout(fields);
    details->addWidget(m_lots);
    details->addLayout(example);
    details->addStretch();
    m_details->hide();
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 8);
    column->setSpacing(4);
    column->addLayout(head);
    column->addWidget(m_details, 1);
}

void ImportSplit::commit()
{
    m_kind->commit();
    m_shares->commit();
}

QString ImportSplit::validationError() const
{
    const QString first = m_kind->validationError();
    return first.isEmpty() ? m_shares->validationError() : first;
}

void ImportSplit::refresh()
{
    m_change->setText(m_change->isChecked() ? tr("Done") : tr("Change…"));
    if (m_session->found() == nullptr) {
        return;
    }
    const gossip::Scenario& asked = m_session->requested();
    gossip::Scenario defaults = asked;
    defaults.dataset.split = {};
    defaults.dataset.split.validationShare = gossip::datasets::proposedValidationShare(m_session->found()->report);
    m_kind->setScenario(asked, defaults);
    m_shares->setScenario(asked, defaults);
    const bool isByTime = m_session->found()->report.isSplitByTime;
    const bool together =
        asked.dataset.split.kind == gossip::SplitKind::group || asked.dataset.split.keepSimilarTogether;
    m_drawing->setVisible(!isByTime);
    m_drawing->setGrouped(together);
    m_explanation->setFont(uiFont(12));
    m_explanation->setText(
        isByTime   ? tr("The rows are split by time: the earliest are for training and the latest for testing.")
        : together ? tr("Images of the same part or lot stay in the same split, so the test measures the model on "
                        "parts that it has never seen.")
                   : tr("If images of the same part are in both the training and the test data, the test result will "
                        "be too good. In that case, split by part or lot."));
    m_title->setText(countsText());
    watchPattern();
}

void ImportSplit::watchPattern()
{
    FieldEditor* pattern = m_kind->editor(kLotPatternKey);
    const gossip::GroupSource from = m_session->requested().dataset.split.groupFrom;
    const bool counts = pattern != nullptr && !pattern->isHidden() && from == gossip::GroupSource::pattern;
    m_lots->setVisible(counts);
    if (counts) {
        connect(static_cast<QLineEdit*>(pattern->editor()), &QLineEdit::textChanged, &m_lotPreviewTimer,
                qOverload<>(&QTimer::start), Qt::UniqueConnection);
        m_lotPreviewTimer.start();
    }
}

void ImportSplit::updateLotPreview()
{
    const QString pattern = static_cast<QLineEdit*>(m_kind->editor(kLotPatternKey)->editor())->text();
    if (pattern.isEmpty()) {
        return m_lots->setText(tr("A regular expression with one group extracts the part from the file name: with %1, "
                                  "\"LOT12_0007.jpg\" belongs to part LOT12.")
                                   .arg(QStringLiteral("([A-Z]+[0-9]+)_")));
    }
    const bool begun = m_job.start([this, pattern, found = m_session->found()]() -> BackgroundJob::Completion {
        std::vector<std::string> names;
        for (const auto& sample : found->report.samples) {
            names.push_back(sample.name);
        }
        const auto lots = gossip::datasets::groupsByPattern(names, pattern.toStdString());
        return [this, lots] { m_lots->setText(lots ? lotsText(*lots) : engineText(lots.error())); };
    });
    if (!begun) {
        m_lotPreviewTimer.start();
    }
}

QString ImportSplit::countsText() const
{
    std::size_t trainingTotal = 0;
    std::size_t validationTotal = 0;
    std::size_t testTotal = 0;
    for (const gossip::datasets::ClassReport& each : m_session->found()->report.classes) {
        trainingTotal += each.training;
        validationTotal += each.validation;
        testTotal += each.test;
    }
    const QLocale locale;
    const auto text = [&locale](std::size_t count) { return locale.toString(qulonglong(count)); };
    return validationTotal == 0 ? tr("%1 for training, %2 for testing").arg(text(trainingTotal), text(testTotal))
                                : tr("%1 for training, %2 for validation, %3 for testing")
                                      .arg(text(trainingTotal), text(validationTotal), text(testTotal));
}

}  // namespace gossip::ui
