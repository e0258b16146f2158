// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/study_presenter.h"

#include "ui/common/language.h"
#include "ui/data/study/study_session.h"
#include "ui/data/study/study_sheet.h"

#include <QCoreApplication>
#include <QLayout>
#include <QShortcut>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr int kMinSlideTextPx = 9;
constexpr int kMinLinesPerSlide = 26;  // Limits the text size of a short page.
constexpr int kSlideMarginDivisor = 30;
constexpr std::size_t kMaxSlideWarnings = 2;

/// Reduces \p page to what an audience can read: the main results, the costs and the first warnings.
StudyPage slideOf(StudyPage page)
{
    using Unit = StudyPage::Unit;
    const auto line = [](const QString& text) { return gossip::LocalizedText{"%1", {text.toStdString()}}; };
    std::erase_if(page.rows, [](const StudyPage::Row& row) {
        if (row.unit == Unit::money) {
            return std::ranges::none_of(row.cells, [](const auto& cell) { return cell.value.has_value(); });
        }
        return row.isDetail || row.unit == Unit::seconds || row.unit == Unit::bytes;
    });
    page.notes.clear();
    if (std::ranges::any_of(page.rows, [](const auto& row) { return row.cells.front().bounds.has_value(); })) {
        page.notes.push_back(
            line(QCoreApplication::translate("StudySlide", "The ranges in parentheses are confidence intervals.")));
    }
    if (page.warnings.size() > kMaxSlideWarnings) {
        page.warnings.resize(kMaxSlideWarnings);
        page.notes.push_back(line(QCoreApplication::translate("StudySlide", "The Study page has more warnings.")));
    }
    page.notes.push_back(line(QCoreApplication::translate("StudySlide", "Press Esc to return.")));
    return page;
}

}  // namespace

StudyPresenter::StudyPresenter(const StudySession* session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_sheet(new StudySheet(this))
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
    m_sheet->setPage(m_session->study() ? slideOf(gossip::studyPage(*m_session->study())) : gossip::StudyPage());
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
