// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/playground/drawing_dialog.h"

#include "datasets/builtin/points.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/playground/plane_picture.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QDialogButtonBox>
#include <QKeyEvent>
#include <QPainter>
#include <QPushButton>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

// These lengths are in the coordinates of the plane, which is 2 wide.
constexpr double kBrushRadius = 0.08;
constexpr double kDabDistance = 0.04;
constexpr int kPointsPerDab = 3;

QIcon classIcon(int label)
{
    QPixmap icon(32, 32);
    icon.fill(Qt::transparent);
    QPainter painter(&icon);
    painter.setRenderHint(QPainter::Antialiasing);
    paintPoint(painter, {16.0, 16.0}, 13.0, label);
    return icon;
}

}  // namespace

PointCanvas::PointCanvas(std::vector<LabeledPoint> points, QWidget* parent)
    : QWidget(parent),
      m_points(std::move(points))
{
    setAccessibleName(tr("Drawing"));
    setAccessibleDescription(tr("The arrow keys move the brush, and the space bar draws."));
    setFixedSize(Px(400).rounded(), Px(400).rounded());
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::CrossCursor);
}

void PointCanvas::beginStroke()
{
    constexpr std::size_t kMaxUndos = 100;
    m_earlier.push_back(m_points);
    if (m_earlier.size() > kMaxUndos) {
        m_earlier.erase(m_earlier.begin());
    }
}

void PointCanvas::clear()
{
    beginStroke();
    m_points.clear();
    Q_EMIT changed();
}

void PointCanvas::undo()
{
    if (!m_earlier.empty()) {
        m_points = std::move(m_earlier.back());
        m_earlier.pop_back();
        Q_EMIT changed();
    }
}

void PointCanvas::dab()
{
    const auto rounded = [](double value) { return std::round(1000.0 * value) / 1000.0; };  // Keeps the file short.
    if (!m_label) {
        std::erase_if(m_points, [this](const LabeledPoint& point) {
            return QLineF(m_brush, {point.x, point.y}).length() < kBrushRadius;
        });
    }
    for (int i = 0; m_label && i < kPointsPerDab && m_points.size() < kMaxDrawnPoints; ++i) {
        const double distance = kBrushRadius * std::sqrt(m_random.generateDouble());
        const QPointF at = m_brush + QLineF::fromPolar(distance, m_random.bounded(360.0)).p2();
        if (std::abs(at.x()) <= 1.0 && std::abs(at.y()) <= 1.0) {
            m_points.push_back({rounded(at.x()), rounded(at.y()), *m_label});
        }
    }
    Q_EMIT changed();
}

QPointF PointCanvas::placeInPlane(const QPointF& pixel) const
{
    return {2.0 * pixel.x() / width() - 1.0, 1.0 - 2.0 * pixel.y() / height()};
}

void PointCanvas::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setPen(hasFocus() ? theme().primary : theme().border);
    painter.setBrush(theme().panel);
    painter.drawRect(rect().adjusted(0, 0, -1, -1));
    painter.setRenderHint(QPainter::Antialiasing);
    for (const LabeledPoint& point : m_points) {
        paintPoint(painter, placeInSquare(point, rect()), Px(3.5), point.label);
    }
    if (hasFocus()) {
        const double radius = kBrushRadius * width() / 2.0;
        painter.setPen(theme().primary);
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(placeInSquare({m_brush.x(), m_brush.y()}, rect()), radius, radius);
    }
}

void PointCanvas::mousePressEvent(QMouseEvent* event)
{
    m_brush = placeInPlane(event->position());
    beginStroke();
    dab();
}

/// Dabs at equal distances give the same density whether the mouse moves fast or slowly.
void PointCanvas::mouseMoveEvent(QMouseEvent* event)
{
    const QPointF target = placeInPlane(event->position());
    for (QLineF way(m_brush, target); way.length() >= kDabDistance; way.setP1(m_brush)) {
        m_brush = way.pointAt(kDabDistance / way.length());
        dab();
    }
}

void PointCanvas::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    const QPointF step(int(key == Qt::Key_Right) - int(key == Qt::Key_Left),
                       int(key == Qt::Key_Up) - int(key == Qt::Key_Down));
    if (key == Qt::Key_Space) {
        beginStroke();
        dab();
    } else if (!step.isNull()) {
        const QPointF moved = m_brush + kBrushRadius * step;
        m_brush = {std::clamp(moved.x(), -1.0, 1.0), std::clamp(moved.y(), -1.0, 1.0)};
        update();
    } else {
        event->ignore();
    }
}

DrawingDialog::DrawingDialog(std::vector<LabeledPoint> points, QWidget* parent)
    : QDialog(parent),
      m_canvas(new PointCanvas(std::move(points)))
{
    setWindowTitle(tr("Draw the points"));
    auto* column = new QVBoxLayout(this);
    column->setSizeConstraint(QLayout::SetFixedSize);
    auto* tools = new QHBoxLayout;
    column->addLayout(tools);
    const auto addTool = [tools](const QString& text, const char* role) {
        auto* tool = new QPushButton(text);
        tool->setAutoDefault(false);
        setRole(tool, role);
        tools->addWidget(tool);
        return tool;
    };
    auto* brushes = new QButtonGroup(this);
    using Brush = std::pair<QString, std::optional<int>>;
    for (const auto& [text, label] : {Brush(tr("Yellow"), 0), Brush(tr("Green"), 1), Brush(tr("Erase"), {})}) {
        QPushButton* brush = addTool(text, "chip");
        brush->setIcon(label ? classIcon(*label) : QIcon());
        brush->setCheckable(true);
        brush->setChecked(label == 0);
        brushes->addButton(brush);
        connect(brush, &QPushButton::clicked, m_canvas, [this, label = label] { m_canvas->setBrush(label); });
    }
    tools->addStretch();
    QPushButton* undo = addTool(tr("Undo"), "link");
    undo->setShortcut(QKeySequence::Undo);
    connect(undo, &QPushButton::clicked, m_canvas, &PointCanvas::undo);
    connect(addTool(tr("Clear"), "link"), &QPushButton::clicked, m_canvas, &PointCanvas::clear);

    column->addWidget(m_canvas, 0, Qt::AlignHCenter);
    QLabel* hint = makeRoleLabel(QStringLiteral("muted"), this);
    hint->setFixedSize(m_canvas->width(), Px(42).rounded());
    column->addWidget(hint);
    auto* buttons = new QDialogButtonBox(this);
    QPushButton* use = buttons->addButton(tr("Use these points"), QDialogButtonBox::AcceptRole);
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    setRole(use, "primary");
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &DrawingDialog::canceled);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_canvas, &PointCanvas::changed, this, &DrawingDialog::changed);

    const auto refresh = [this, hint, use] {
        const std::size_t count = m_canvas->points().size();
        const Result<void> isEnough = datasets::checkDrawing(m_canvas->points());
        hint->setText(
            count == 0 ? tr("Drag the mouse to draw points, first in one color and then in the other.")
            : !isEnough
                ? engineText(isEnough.error())
                : tr("%1 of at most %2 points. Every fifth is kept back for testing.").arg(count).arg(kMaxDrawnPoints));
        use->setEnabled(bool(isEnough));
        m_canvas->update();
    };
    connect(m_canvas, &PointCanvas::changed, this, refresh);
    refresh();
}

}  // namespace gossip::ui
