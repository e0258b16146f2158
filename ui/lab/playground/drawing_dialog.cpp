// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/playground/drawing_dialog.h"

#include "datasets/builtin/points.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/playground/plane_image.h"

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

/// Returns the direction of an arrow key in the plane, whose y axis points up, or nullopt for another key.
std::optional<QPointF> arrowDirection(int key)
{
    switch (key) {
    case Qt::Key_Left:
        return QPointF(-1.0, 0.0);
    case Qt::Key_Right:
        return QPointF(1.0, 0.0);
    case Qt::Key_Up:
        return QPointF(0.0, 1.0);
    case Qt::Key_Down:
        return QPointF(0.0, -1.0);
    default:
        return std::nullopt;
    }
}

QPushButton* addDrawingTool(QHBoxLayout* tools, const QString& text, const char* role)
{
    auto* tool = new QPushButton(text);
    tool->setAutoDefault(false);
    setRole(tool, role);
    tools->addWidget(tool);
    return tool;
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
    m_undoStack.push_back(m_points);
    if (m_undoStack.size() > kMaxUndos) {
        m_undoStack.erase(m_undoStack.begin());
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
    if (!m_undoStack.empty()) {
        m_points = std::move(m_undoStack.back());
        m_undoStack.pop_back();
        Q_EMIT changed();
    }
}

/// Applies the brush once, where it is now.
void PointCanvas::dab()
{
    if (m_label) {
        spray(*m_label);
    } else {
        std::erase_if(m_points, [this](const LabeledPoint& point) {
            return QLineF(m_brush, {point.x, point.y}).length() < kBrushRadius;
        });
    }
    Q_EMIT changed();
}

/// Adds a few points, which are uniformly distributed over the disk of the brush.
void PointCanvas::spray(int label)
{
    const auto rounded = [](double value) { return std::round(1000.0 * value) / 1000.0; };  // Keeps the file short.
    for (int i = 0; i < kPointsPerDab && m_points.size() < kMaxDrawnPoints; ++i) {
        // The area within a distance grows with its square, so the root of a uniform number gives an even density.
        const double distance = kBrushRadius * std::sqrt(m_random.generateDouble());
        const QPointF at = m_brush + QLineF::fromPolar(distance, m_random.bounded(360.0)).p2();
        if (std::abs(at.x()) <= 1.0 && std::abs(at.y()) <= 1.0) {
            m_points.push_back({rounded(at.x()), rounded(at.y()), label});
        }
    }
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
    QLineF remaining(m_brush, target);
    while (remaining.length() >= kDabDistance) {
        m_brush = remaining.pointAt(kDabDistance / remaining.length());
        dab();
        remaining.setP1(m_brush);
    }
}

void PointCanvas::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Space) {
        beginStroke();
        dab();
    } else if (const std::optional<QPointF> direction = arrowDirection(event->key())) {
        const QPointF moved = m_brush + kBrushRadius * *direction;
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
    addTools(tools);

    column->addWidget(m_canvas, 0, Qt::AlignHCenter);
    m_hint = makeRoleLabel(QStringLiteral("muted"), this);
    m_hint->setFixedSize(m_canvas->width(), Px(42).rounded());
    column->addWidget(m_hint);
    auto* buttons = new QDialogButtonBox(this);
    m_accept = buttons->addButton(tr("Use these points"), QDialogButtonBox::AcceptRole);
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    setRole(m_accept, "primary");
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &DrawingDialog::canceled);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_canvas, &PointCanvas::changed, this, &DrawingDialog::changed);
    connect(m_canvas, &PointCanvas::changed, this, &DrawingDialog::refresh);
    refresh();
}

void DrawingDialog::addTools(QHBoxLayout* tools)
{
    auto* brushes = new QButtonGroup(this);
    const auto addBrush = [&](const QString& text, std::optional<int> label) {
        QPushButton* brush = addDrawingTool(tools, text, "chip");
        if (label) {
            brush->setIcon(classIcon(*label));
        }
        brush->setCheckable(true);
        brush->setChecked(label == 0);
        brushes->addButton(brush);
        connect(brush, &QPushButton::clicked, m_canvas, [this, label] { m_canvas->setBrush(label); });
    };
    addBrush(tr("Yellow"), 0);
    addBrush(tr("Green"), 1);
    addBrush(tr("Erase"), std::nullopt);
    tools->addStretch();
    QPushButton* undo = addDrawingTool(tools, tr("Undo"), "link");
    undo->setShortcut(QKeySequence::Undo);
    connect(undo, &QPushButton::clicked, m_canvas, &PointCanvas::undo);
    QPushButton* clear = addDrawingTool(tools, tr("Clear"), "link");
    connect(clear, &QPushButton::clicked, m_canvas, &PointCanvas::clear);
}

void DrawingDialog::refresh()
{
    const std::size_t count = m_canvas->points().size();
    const Result<void> checked = datasets::checkDrawing(m_canvas->points());
    if (count == 0) {
        m_hint->setText(tr("Drag the mouse to draw points, first in one color and then in the other."));
    } else if (!checked) {
        m_hint->setText(engineText(checked.error()));
    } else {
        m_hint->setText(
            tr("%1 of at most %2 points. Every fifth is kept back for testing.").arg(count).arg(kMaxDrawnPoints));
    }
    m_accept->setEnabled(bool(checked));
    m_canvas->update();
}

}  // namespace gossip::ui
