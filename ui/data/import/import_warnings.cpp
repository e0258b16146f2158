// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_warnings.h"

#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/sample_image.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_sample.h"
#include "ui/data/import/shrink_preview.h"

#include <gossip/core/format.h>

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QTextDocument>
#include <QVBoxLayout>

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <vector>

namespace gossip::ui {

namespace {

using gossip::datasets::DataWarning;

constexpr Px kWarningIconSide(16);
constexpr Px kMaxWarningListHeight(132);  // Longer lists scroll.
constexpr Px kMaxAnswerWidth(160);        // The name of a file or a column can be long.
constexpr int kExampleStretch = 3;        // Relative to the stretch factors of the other panels of the page.

/// Even a partial shortcut, such as lighting that differs by class, casts doubt on every result.
bool needsAttention(const DataWarning& warning)
{
    return warning.serious || warning.kind == DataWarning::Kind::shortcut;
}

/// Returns the text of \p warning, which names the buttons of its answers instead of their command-line options.
QString textWithButtonNames(const DataWarning& warning)
{
    gossip::LocalizedText text = warning.text;
    text.arguments.resize(text.arguments.size() - warning.answers.size());
    for (const gossip::datasets::WarningAnswer& answer : warning.answers) {
        text.arguments.emplace_back(
            ImportWarnings::tr("“%1”", "names a button").arg(engineText(answer.label)).toStdString());
    }
    return engineText(text);
}

/// Shows "!" in a triangle for a serious warning, like the mark of a diverged worker, and a dot otherwise.
class DataWarningIcon : public QWidget {
public:
    DataWarningIcon(bool serious, QWidget* parent) : QWidget(parent), m_serious(serious)
    {
        setFixedSize(kWarningIconSide.rounded(), kWarningIconSide.rounded());
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.scale(width() / 16.0, height() / 16.0);
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_serious ? theme().failed : theme().resting);
        if (!m_serious) {
            painter.drawEllipse(QPointF(8, 8), 3, 3);
            return;
        }
        painter.drawPolygon(QPolygonF({{8, 1}, {15.5, 14.5}, {0.5, 14.5}}));
        painter.setPen(QPen(theme().panel, 1.8, Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(QPointF(8, 6), QPointF(8, 9.6));
        painter.drawPoint(QPointF(8, 12.2));
    }

private:
    bool m_serious;
};

/// Asks only for its minimum height, so that any further height comes from spare room on the page.
class WarningScrollArea : public QScrollArea {
public:
    using QScrollArea::QScrollArea;
    [[nodiscard]] QSize sizeHint() const override { return {QScrollArea::sizeHint().width(), minimumHeight()}; }
};

/// Returns the original or the scaled version of an example, given its \p pixels and their \p zoom.
ShrinkPreview* makeShrinkPreview(const QString& caption, const gossip::datasets::ShrinkExample& example,
                                 const std::vector<std::uint8_t>& pixels, int zoom, QWidget* parent)
{
    constexpr int kDetailSide = 7;  // In pixels of the sample.
    const gossip::ImageShape& shape = example.shape;
    const int side = std::min({kDetailSide, shape.height, shape.width});
    const QPoint corner(std::clamp(example.detailColumn - side / 2, 0, shape.width - side),
                        std::clamp(example.detailRow - side / 2, 0, shape.height - side));
    gossip::LabeledSamples one;
    one.pixels = pixels;
    return new ShrinkPreview(caption, sampleImage(one, {shape.channels, zoom * shape.height, zoom * shape.width}, 0),
                             QRect(corner * zoom, QSize(side, side) * zoom), parent);
}

}  // namespace

ImportWarnings::ImportWarnings(QWidget* parent)
    : QFrame(parent),
      m_title(makeRoleLabel(QStringLiteral("title"), this)),
      m_nearDuplicates(new QPushButton(this)),
      m_scroll(new WarningScrollArea(this)),
      m_lines(new QWidget),
      m_column(new QVBoxLayout(m_lines))
{
    setProperty("role", QStringLiteral("panel"));
    m_nearDuplicates->setObjectName(QStringLiteral("importNearCopies"));
    m_column->setContentsMargins(0, 0, 4, 0);
    m_column->setSpacing(2);
    m_scroll->setWidget(m_lines);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->viewport()->setAutoFillBackground(false);
    m_lines->setAutoFillBackground(false);
    m_lines->installEventFilter(this);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 8, 8);
    column->setSpacing(4);
    auto* head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    head->addWidget(m_nearDuplicates, 0, Qt::AlignTop);
    column->addLayout(head);
    column->addWidget(m_scroll, 1);
    connect(m_nearDuplicates, &QPushButton::clicked, this, &ImportWarnings::nearDuplicatesRequested);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportWarnings::rebuild);
    rebuild();
}

void ImportWarnings::setImport(const ImportSession::ImportPtr& found)
{
    if (found != m_result) {
        m_result = found;
        rebuild();
    }
}

void ImportWarnings::rebuild()
{
    m_nearDuplicates->setText(tr("Find near duplicates…"));
    if (!m_result) {
        return;
    }
    while (const QLayoutItem* item = m_column->takeAt(0)) {
        item->widget()->hide();
        item->widget()->deleteLater();  // One of its buttons may have triggered this call.
        delete item;
    }
    const auto& warnings = m_result->report.warnings;
    std::vector<std::size_t> order(warnings.size());
    std::iota(order.begin(), order.end(), std::size_t(0));
    // ImportLevels asks the questions about folders, beside the roles that answer them.
    std::erase_if(order, [&warnings](std::size_t i) { return !warnings[i].readings.empty(); });
    std::stable_partition(order.begin(), order.end(),
                          [&warnings](std::size_t i) { return needsAttention(warnings[i]); });
    for (const std::size_t warningIndex : order) {
        addWarningRow(warningIndex);
        if (warnings[warningIndex].kind == DataWarning::Kind::shrunkImages && m_result->report.shrinking) {
            addShrinkRow(*m_result->report.shrinking);
        }
    }
    m_title->setText(warnings.empty() ? tr("No problems found: no unreadable files, duplicates or very small classes.")
                                      : tr("Check before training"));
    m_nearDuplicates->setVisible(hasImages(*m_result));
    m_scroll->setVisible(!order.empty());
    fitHeight();
}

void ImportWarnings::addWarningRow(std::size_t warningIndex)
{
    const DataWarning& warning = m_result->report.warnings[warningIndex];
    auto* line = new QWidget(m_lines);
    auto* row = new QHBoxLayout(line);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(new DataWarningIcon(warning.serious, line), 0, Qt::AlignVCenter);
    QLabel* text = makeRoleLabel(needsAttention(warning) ? QStringLiteral("warning") : QString(), line);
    text->setTextFormat(Qt::PlainText);
    // The engine's warnings have no final period.
    text->setText(tr("%1.", "ends a sentence").arg(textWithButtonNames(warning)));
    text->setAccessibleName(warning.serious ? tr("Serious: %1").arg(text->text()) : text->text());
    row->addWidget(text, 1);
    for (const gossip::datasets::WarningAnswer& answer : warning.answers) {
        const QString label = engineText(answer.label);
        QString shown = fontMetrics().elidedText(label, Qt::ElideMiddle, kMaxAnswerWidth.rounded());
        auto* button = new QPushButton(shown.replace(u'&', QStringLiteral("&&")), line);
        button->setObjectName(QStringLiteral("importAnswer"));
        button->setAccessibleName(label);
        button->setToolTip(tr("Changes how the data is read, as the warning describes. You can undo it."));
        connect(button, &QPushButton::clicked, this, [this, answer] { Q_EMIT answered(answer); });
        row->addWidget(button);
    }
    if (warning.kind == DataWarning::Kind::unreadable && !warning.samples.empty()) {
        auto* leave = new QPushButton(tr("Exclude these files"), line);
        leave->setObjectName(QStringLiteral("importLeaveUnreadable"));
        leave->setToolTip(tr("Excludes these files from the dataset. The files are not changed."));
        connect(leave, &QPushButton::clicked, this,
                [this, samples = warning.samples] { Q_EMIT excludeRequested(samples); });
        row->addWidget(leave);
    }
    if (!warning.samples.empty()) {
        auto* showButton = new QPushButton(tr("Show"), line);
        showButton->setObjectName(QStringLiteral("importShow"));
        showButton->setToolTip(tr("Shows the affected samples without changing anything."));
        showButton->setAccessibleName(tr("Show: %1").arg(text->text()));
        connect(showButton, &QPushButton::clicked, this, [this, warningIndex] { Q_EMIT showRequested(warningIndex); });
        row->addWidget(showButton);
    }
    m_column->addWidget(line);
}

/// Adds the example image before and after scaling, and the button for the offered size.
void ImportWarnings::addShrinkRow(const gossip::datasets::ShrinkReport& shrinking)
{
    auto* line = new QWidget(m_lines);
    auto* row = new QHBoxLayout(line);
    row->setContentsMargins(kWarningIconSide.rounded() + 6, 0, 0, 4);
    row->setSpacing(12);
    if (const auto& example = m_result->shrinkExample) {
        const QString original = tr("Original (%1)").arg(sampleClassText(m_result->report, shrinking.example));
        const QString scaled = tr("Model input (%1 × %2)").arg(example->shape.width).arg(example->shape.height);
        const QString help = tr("The square magnifies the place where shrinking loses the most detail.");
        for (ShrinkPreview* preview : {makeShrinkPreview(original, *example, example->original, example->zoom, line),
                                       makeShrinkPreview(scaled, *example, example->scaled, 1, line)}) {
            preview->setToolTip(
                Qt::convertFromPlainText(sampleDescription(m_result->report, shrinking.example) + u'\n' + help));
            row->addWidget(preview, 1);
        }
    }
    if (const auto& offer = shrinking.offer) {
        const QSize size(offer->width, offer->height);
        auto* enlarge = new QPushButton(tr("Use %1 × %2 pixels").arg(size.width()).arg(size.height()), line);
        enlarge->setObjectName(QStringLiteral("importLargerSize"));
        enlarge->setToolTip(tr("Reads the images again at this size, so that smaller defects stay visible. Training "
                               "takes longer and needs more memory."));
        connect(enlarge, &QPushButton::clicked, this, [this, size] { Q_EMIT imageSizeRequested(size); });
        QLabel* cost = makeRoleLabel(QStringLiteral("muted"), line);
        cost->setText(tr("Training takes about %1 times as long.")
                          .arg(QString::fromStdString(gossip::formatEstimate(offer->timeRatio))));
        enlarge->setAccessibleDescription(cost->text());
        auto* column = new QVBoxLayout;
        column->setSpacing(4);
        column->addStretch();
        column->addWidget(enlarge);
        column->addWidget(cost);
        column->addStretch();
        row->addLayout(column);
    }
    m_column->addWidget(line);
}

/// Fits the height of the list to its rows, up to a limit. With an example image, the panel grows beyond that
/// limit as far as the page has room, which does not raise the minimum size of the window.
void ImportWarnings::fitHeight()
{
    const int width = m_scroll->viewport()->width();
    const int need = m_column->hasHeightForWidth() ? m_column->heightForWidth(width) : m_column->sizeHint().height();
    const int least = std::min(need, kMaxWarningListHeight.rounded());
    const bool grows = m_result && m_result->shrinkExample;
    m_scroll->setMinimumHeight(least);
    m_scroll->setMaximumHeight(grows ? need : least);
    setMaximumHeight(grows ? minimumSizeHint().height() + need - least : QWIDGETSIZE_MAX);
    QSizePolicy policy = sizePolicy();
    policy.setVerticalStretch(grows ? kExampleStretch : 0);
    setSizePolicy(policy);
}

void ImportWarnings::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    fitHeight();
}

/// New rows have a height only after they are shown, which is signaled by a layout request.
bool ImportWarnings::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_lines && event->type() == QEvent::LayoutRequest) {
        fitHeight();
    }
    return QFrame::eventFilter(watched, event);
}

}  // namespace gossip::ui
