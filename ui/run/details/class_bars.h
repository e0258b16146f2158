// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>
#include <QWidget>

#include <cstdint>
#include <vector>

namespace gossip::ui {

/// A bar chart of the number of images per class, with the count after each bar. If there are more than kMaxBars
/// classes, the largest get bars and the rest are summarized in one line.
class ClassBars : public QWidget {
    Q_OBJECT
public:
    static constexpr int kMaxBars = 20;

    explicit ClassBars(QWidget* parent);

    /// Sets the counts per class.
    /// \param fullScale The count that a full bar represents, so that different workers' charts are comparable. With 0,
    /// all bars are empty.
    void setCounts(const std::vector<std::uint32_t>& counts, const QStringList& classes, std::uint32_t fullScale);
    [[nodiscard]] QSize sizeHint() const override;
    /// Returns the chart as text, for example "Trouser: 600, …".
    [[nodiscard]] QString text() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Bar {
        QString name;
        std::uint32_t count = 0;
    };
    std::vector<Bar> m_bars;
    int m_omittedClasses = 0;  ///< Number of classes without a bar.
    std::uint32_t m_omittedImages = 0;
    std::uint32_t m_fullScale = 0;
};

}  // namespace gossip::ui
