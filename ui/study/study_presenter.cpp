// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/study/study_presenter.h"

#include "ui/common/language.h"
#include "ui/study/study_session.h"
#include "ui/study/study_sheet.h"

#include <QLayout>
#include <QShortcut>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr int kMinSlideTextPx = 9;
constexpr int kMinLinesPerSlide = 26;  // Limits the text size of a short page.
constexpr int kSlideMarginDivisor = 30;

}  // namespace

StudyPresenter::StudyPresenter(const StudySession* session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_sheet(new StudySheet(StudySheet::Arrangement::slide, this))
{
    setObjectName(QStringLiteral("page"));
    setAttribute(Qt::WA_StyledBackground);
    setFocusPolicy(Qt::StrongFocus);
    auto* escape = new QShortcut(Qt::Key_Escape, this);
    escape->setContext(Qt::WidgetWithChildrenShortcut);
    connect(escape, &QShortcut::activated, this, &StudyPresenter::leaveRequested);
    connect(m_session, &StudySession::changed, this, &StudyPresenter::refresh);
    // The sheet must have its new texts before they are measured.
    onLanguageChange(m_sheet, [this] {
        QMetaObject::invokeMethod(
            this, [this] { refresh(); }, Qt::QueuedConnection);
    });
}

void StudyPresenter::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    setFocus();
    refresh();
}

void StudyPresenter::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    refresh();
}

/// Places the sheet without a layout, because large text would otherwise raise the window's minimum size.
void StudyPresenter::refresh()
{
    if (!isVisible()) {
        return;
    }
    m_sheet->setPage(m_session->study() ? gossip::studyPage(*m_session->study()) : gossip::StudyPage());
    const int margin = height() / kSlideMarginDivisor;
    const QRect room = rect().adjusted(margin, margin, -margin, -margin);
    const auto heightAt = [this, &room](int px) {
        m_sheet->setTextSize(px);
        for (QLayout* layout : m_sheet->findChildren<QLayout*>()) {
            layout->invalidate();
            layout->parentWidget()->updateGeometry();
        }
        return m_sheet->heightForWidth(room.width());
    };
    int fitting = kMinSlideTextPx;
    for (int tooLarge = height() / kMinLinesPerSlide + 1; tooLarge - fitting > 1;) {
        const int px = (fitting + tooLarge) / 2;
        const bool fits = heightAt(px) <= room.height() && m_sheet->minimumSizeHint().width() <= room.width();
        (fits ? fitting : tooLarge) = px;
    }
    const int needed = heightAt(fitting);
    m_sheet->setGeometry(room.left(), room.top() + std::max(0, room.height() - needed) / 2, room.width(), needed);
}

}  // namespace gossip::ui
