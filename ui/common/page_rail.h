// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QButtonGroup>
#include <QToolButton>
#include <QWidget>

#include <array>

namespace gossip::ui {

enum class Page { start, prepare, study, run, compare, results, learn };
inline constexpr int kPageCount = 7;

/// The navigation rail on the left, with one button per page (Ctrl+1 to Ctrl+7).
class PageRail : public QWidget {
    Q_OBJECT
public:
    explicit PageRail(QWidget* parent = nullptr);
    void setPage(Page page);
    void hideButton(Page page);
    [[nodiscard]] static QString title(Page page);

Q_SIGNALS:
    void pagePicked(gossip::ui::Page page);

private:
    void retranslate();

    QButtonGroup m_group;
    std::array<QToolButton*, kPageCount> m_buttons;
};

}  // namespace gossip::ui
