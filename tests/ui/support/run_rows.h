// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/ui/support/user.h"

#include <QHeaderView>
#include <QRegularExpression>
#include <QTableView>

namespace gossip::ui {

/// Reads and operates the Lab's list of runs. Rows count from the top, as they are sorted. A missing column ends the
/// test program.
class RunRows {
public:
    explicit RunRows(const QWidget& parent) : m_view(user::control<QTableView>(parent, QStringLiteral("Runs"))) {}

    [[nodiscard]] QTableView& view() const { return m_view; }
    [[nodiscard]] int count() const { return m_view.model()->rowCount(); }
    [[nodiscard]] QStringList titles() const
    {
        QStringList found;
        for (int column = 0; column < m_view.model()->columnCount(); ++column) {
            found << m_view.model()->headerData(column, Qt::Horizontal).toString();
        }
        return found;
    }
    /// \param title  The beginning of the column's title.
    [[nodiscard]] QString cell(int row, const QString& title) const
    {
        return m_view.model()->index(row, columnOf(title)).data().toString();
    }
    [[nodiscard]] QStringList cells(const QString& title) const
    {
        QStringList found;
        for (int row = 0; row < count(); ++row) {
            found << cell(row, title);
        }
        return found;
    }
    /// Returns the cells of the first column without their numbers.
    [[nodiscard]] QStringList names() const
    {
        return cells(QStringLiteral("Run"))
            .replaceInStrings(QRegularExpression(QStringLiteral(R"(^#\d+: )")), QString());
    }
    [[nodiscard]] QVariant nameData(int row, Qt::ItemDataRole role) const
    {
        return m_view.model()->index(row, 0).data(role);
    }

    void click(int row) const { QTest::mouseClick(m_view.viewport(), Qt::LeftButton, {}, placeOf(row)); }
    void doubleClick(int row) const
    {
        click(row);
        QTest::mouseDClick(m_view.viewport(), Qt::LeftButton, {}, placeOf(row));
    }
    void toggleCheck(int row) const
    {
        click(row);
        QTest::keyClick(&m_view, Qt::Key_Space);
    }
    /// Checks every run, with Ctrl+A and Space. At least one must be unchecked.
    void checkAll() const
    {
        m_view.selectAll();
        QTest::keyClick(&m_view, Qt::Key_Space);
    }
    void clickTitle(const QString& title) const
    {
        const QHeaderView& header = *m_view.horizontalHeader();
        const int column = columnOf(title);
        const QPoint middle(header.sectionViewportPosition(column) + header.sectionSize(column) / 2,
                            header.height() / 2);
        QTest::mouseClick(header.viewport(), Qt::LeftButton, {}, middle);
    }

private:
    [[nodiscard]] int columnOf(const QString& title) const
    {
        const QStringList all = titles();
        for (int column = 0; column < all.size(); ++column) {
            if (all[column].startsWith(title)) {
                return column;
            }
        }
        qFatal("There is no column \"%s\" among %s.", qPrintable(title), qPrintable(all.join(u'|')));
    }
    /// Returns a point of the row that is clear of its check box.
    [[nodiscard]] QPoint placeOf(int row) const
    {
        const QModelIndex index = m_view.model()->index(row, 1);
        m_view.scrollTo(index);
        return m_view.visualRect(index).center();
    }

    QTableView& m_view;
};

}  // namespace gossip::ui
