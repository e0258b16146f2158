// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/blocks.h"

#include <QFrame>

class QLabel;
class QVBoxLayout;

namespace gossip::ui {

/// Shows the paragraphs, metrics, tables and charts of a result below one another. No text is read as HTML, because
/// names come from files and from other PCs.
class BlockView : public QFrame {
    Q_OBJECT
public:
    enum class Style {
        plain,  ///< The view is as high as its blocks.
        panel,  ///< The same, in a frame.
        page    ///< Charts fill the spare room. To leave them enough, long tables and paragraphs scroll.
    };
    explicit BlockView(Style style, report::Blocks blocks = {});

    /// A table that stays in its place keeps its focus, selection and scroll position.
    void setBlocks(report::Blocks blocks);
    /// Returns the Marker::item that the user has selected in a chart, or -1.
    [[nodiscard]] int selectedMarker() const;

Q_SIGNALS:
    void selectionChanged();

private:
    void refresh();
    void add(const report::Paragraph& paragraph);
    void add(const report::MetricGroup& group);
    void add(const report::Table& table);
    void add(const report::FigureRow& row);
    /// The other kinds of blocks appear only in printed reports.
    template <class PrintedOnly>
    void add(const PrintedOnly&)
    {}
    template <class Widget>
    Widget* nextWidget();
    QLabel* nextScrollingLabel();

    Style m_style;
    report::Blocks m_blocks;
    QVBoxLayout* m_column;
    int m_filled = 0;  ///< The number of widgets in m_column that refresh() has filled so far.
};

}  // namespace gossip::ui
