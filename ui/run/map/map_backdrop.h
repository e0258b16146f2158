// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QGraphicsItem>
#include <QImage>
#include <QLineF>
#include <QList>
#include <QString>

#include <vector>

namespace gossip::ui {

/// The background layer of the map. It draws sites as named frames, links as thin lines and partitions as dashed lines
/// ("walls").
class MapBackdrop : public QGraphicsItem {
public:
    enum class LinkState { normal, slow, cut };
    struct Link {
        QLineF line;
        bool highlighted = false;  ///< True for the links of the current node.
        bool faint = false;        ///< True for the many links of a dense topology.
        LinkState state = LinkState::normal;
        QString count;  ///< The message count shown in reduced-motion mode, or empty.
    };

    /// The frame around the workers of one site.
    struct SiteFrame {
        QRectF frame;
        QString name;
        QList<QImage> images;  ///< Samples of the site's training data, shown before a run.
        bool operator==(const SiteFrame& other) const = default;
    };

    MapBackdrop();

    void setBounds(const QRectF& bounds);
    void setLinks(std::vector<Link> links);
    void setWalls(std::vector<QLineF> walls, const QString& label);
    void setSiteFrames(std::vector<SiteFrame> sites);
    [[nodiscard]] const std::vector<Link>& links() const { return m_links; }
    [[nodiscard]] const std::vector<QLineF>& walls() const { return m_walls; }
    [[nodiscard]] const std::vector<SiteFrame>& siteFrames() const { return m_siteFrames; }

    [[nodiscard]] QRectF boundingRect() const override { return m_bounds; }
    void paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget* widget) override;

private:
    void paintSiteHeadings(QPainter& painter) const;
    void paintLinks(QPainter& painter) const;
    void paintWalls(QPainter& painter) const;

    QRectF m_bounds;
    std::vector<SiteFrame> m_siteFrames;
    std::vector<Link> m_links;
    std::vector<QLineF> m_walls;
    QString m_wallLabel;
};

}  // namespace gossip::ui
