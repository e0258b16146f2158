// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/crop_dialog.h"

#include "engine/core/spec/import_spec.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_session.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QKeyEvent>
#include <QPainter>
#include <QPushButton>

#include <algorithm>

namespace gossip::ui {

namespace {

/// The rectangle is edited in whole steps of this fraction of the image, which keeps the setting short.
constexpr int kCropSteps = 1000;
constexpr int kCropKeyStep = 10;  // In steps.
constexpr int kMinCropSide = 10;  // In steps.
constexpr QRect kUncropped(0, 0, kCropSteps, kCropSteps);
constexpr int kCropImageSide = 1024;  // In pixels.
constexpr Px kCropDialogWidth(960);
constexpr Px kCropDialogHeight(640);

QRect cropInSteps(const ImageArea& crop)
{
    const QPointF topLeft = kCropSteps * QPointF(crop.left, crop.top);
    const QPointF bottomRight = kCropSteps * QPointF(crop.right, crop.bottom);
    return QRectF(topLeft, bottomRight).toRect();
}

/// Returns how far an arrow key moves the rectangle, or a null point for any other key.
QPoint cropMoveOfKey(int key)
{
    switch (key) {
    case Qt::Key_Left:
        return {-kCropKeyStep, 0};
    case Qt::Key_Right:
        return {kCropKeyStep, 0};
    case Qt::Key_Up:
        return {0, -kCropKeyStep};
    case Qt::Key_Down:
        return {0, kCropKeyStep};
    default:
        return {};
    }
}

/// Shows an example image with the crop rectangle, which the user drags with the mouse or moves with the arrow keys.
class CropView : public QWidget {
public:
    CropView(ImportPtr import, const ImageArea& crop) : m_import(std::move(import)), m_crop(cropInSteps(crop))
    {
        setFocusPolicy(Qt::StrongFocus);
        setCursor(Qt::CrossCursor);
        showNextImage();
    }

    [[nodiscard]] ImageArea crop() const
    {
        const QRectF area = m_crop;
        return {.left = area.left() / kCropSteps,
                .top = area.top() / kCropSteps,
                .right = area.right() / kCropSteps,
                .bottom = area.bottom() / kCropSteps};
    }

    /// Ignores a rectangle that is too small, so that a stray click changes nothing.
    void setCrop(const QRect& crop)
    {
        const QRect inside = crop & kUncropped;
        if (std::min(inside.width(), inside.height()) >= kMinCropSide) {
            m_crop = inside;
            update();
        }
    }

    /// Reads the next image that has a class, in the background. The first one follows the last.
    void showNextImage()
    {
        const std::vector<datasets::Sample>& samples = m_import->report.samples;
        while (samples[m_next % samples.size()].label < 0) {
            ++m_next;
        }
        const std::size_t sample = m_next % samples.size();
        ++m_next;
        m_job.startCancelable([this, sample](const std::stop_token&) {
            const QImage image = readExampleImage(*m_import, sample, kCropImageSide, {});
            return [this, image] {
                m_image = image;
                update();
            };
        });
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::SmoothPixmapTransform);
        painter.setTransform(stepsToPixels());
        painter.drawImage(kUncropped, m_image);
        painter.resetTransform();
        drawCropFrame(painter, stepsToPixels().mapRect(kUncropped), stepsToPixels().mapRect(m_crop));
    }

    void mousePressEvent(QMouseEvent* event) override { m_anchor = stepsToPixels().inverted().map(event->position()); }

    void mouseMoveEvent(QMouseEvent* event) override
    {
        setCrop(QRectF(m_anchor, stepsToPixels().inverted().map(event->position())).normalized().toRect());
    }

    void keyPressEvent(QKeyEvent* event) override
    {
        const QPoint step = cropMoveOfKey(event->key());
        event->setAccepted(!step.isNull());
        if (event->modifiers().testFlag(Qt::ShiftModifier)) {
            setCrop(m_crop.adjusted(0, 0, step.x(), step.y()));
        } else {
            const int left = std::clamp(m_crop.x() + step.x(), 0, kCropSteps - m_crop.width());
            const int top = std::clamp(m_crop.y() + step.y(), 0, kCropSteps - m_crop.height());
            setCrop(QRect(QPoint(left, top), m_crop.size()));
        }
    }

private:
    [[nodiscard]] QTransform stepsToPixels() const
    {
        // The margin leaves room for the outer half of the outline, which is 4 pixels wide.
        const QSizeF shown = m_image.size().scaled(size().shrunkBy({2, 2, 2, 2}), Qt::KeepAspectRatio);
        return QTransform::fromTranslate((width() - shown.width()) / 2, (height() - shown.height()) / 2)
            .scale(shown.width() / kCropSteps, shown.height() / kCropSteps);
    }

    ImportPtr m_import;
    QRect m_crop;      ///< In steps.
    QPointF m_anchor;  ///< Where the drag began, in steps.
    QImage m_image;
    std::size_t m_next = 0;
    BackgroundJob m_job;  // Declared last, so that its task ends before the other members are destroyed.
};

class CropDialog : public QDialog {
    Q_DECLARE_TR_FUNCTIONS(CropDialog)
public:
    CropDialog(ImportSession& session, QWidget* parent) : QDialog(parent)
    {
        setWindowTitle(tr("Crop the images"));
        setAttribute(Qt::WA_DeleteOnClose);
        const QString help = tr("Drag a rectangle around the area in which defects can occur. The model sees only this "
                                "area of every image, and so in more detail. The arrow keys move the rectangle, and "
                                "with Shift they resize it.");
        auto* view = new CropView(session.found(), session.requested().dataset.import->crop);
        view->setAccessibleName(tr("Crop rectangle"));
        view->setAccessibleDescription(help);
        auto* buttons = new QDialogButtonBox;
        QPushButton* next = buttons->addButton(tr("Next image"), QDialogButtonBox::ResetRole);
        QPushButton* whole = buttons->addButton(tr("Whole image"), QDialogButtonBox::ResetRole);
        QPushButton* cancel = buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
        QPushButton* apply = buttons->addButton(tr("Apply"), QDialogButtonBox::AcceptRole);
        connect(next, &QPushButton::clicked, view, &CropView::showNextImage);
        connect(whole, &QPushButton::clicked, view, [view] { view->setCrop(kUncropped); });
        connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
        connect(apply, &QPushButton::clicked, this, [this, view, &session] {
            session.setCrop(view->crop());
            accept();
        });
        auto* column = new QVBoxLayout(this);
        column->addWidget(makePlainLabel(help));
        column->addWidget(view, 1);
        column->addWidget(buttons);
        resize(QSize(kCropDialogWidth.rounded(), kCropDialogHeight.rounded()).boundedTo(parent->window()->size()));
        apply->setDefault(true);
        view->setFocus();
        connect(&session, &ImportSession::inspected, this, &QDialog::reject);  // Other data may have been opened.
    }
};

}  // namespace

void openCropDialog(ImportSession& session, QWidget* parent)
{
    auto* dialog = new CropDialog(session, parent);
    dialog->open();
}

}  // namespace gossip::ui
