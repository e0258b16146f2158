// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_classes.h"

#include "ui/common/label_and_panel.h"
#include "ui/common/theme/button.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/class_merging.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLocale>
#include <QPainter>
#include <QPushButton>
#include <QStyledItemDelegate>
#include <QTreeView>
#include <QVBoxLayout>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr Px kThumbnailSide(30);
constexpr Px kImageRowHeight(33);
constexpr Px kTextRowHeight(24);
constexpr Px kMinNameColumnWidth(200);
constexpr Px kMaxNameColumnWidth(460);
constexpr Px kMinImageViewHeight(110);  // Applies when the page is crowded.
constexpr Px kMinTextViewHeight(78);    // Fits two classes, which most tables have.
constexpr Px kCountColumnWidth(130);
constexpr Px kSiteColumnWidth(92);
constexpr Px kCountLabelWidth(50);  // The part of a bar's cell that shows the number.

/// Paints the count bars and the thumbnails of the class tree.
class ClassItemDelegate : public QStyledItemDelegate {
public:
    ClassItemDelegate(const ImportClassModel* model, QObject* parent) : QStyledItemDelegate(parent), m_model(model) {}

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        return {QStyledItemDelegate::sizeHint(option, index).width(),
                (m_model->hasImages() ? kImageRowHeight : kTextRowHeight).rounded()};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        if (index.column() == ImportClassModel::Name) {
            return QStyledItemDelegate::paint(painter, option, index);
        }
        if (option.state.testFlag(QStyle::State_Selected)) {
            painter->fillRect(option.rect, option.palette.highlight());
        }
        painter->save();
        if (index.column() == ImportClassModel::Thumbnails) {
            paintThumbnails(*painter, option.rect, index);
        } else {
            paintBar(*painter, option.rect, index);
        }
        painter->restore();
    }

private:
    void paintThumbnails(QPainter& painter, const QRect& cell, const QModelIndex& index) const
    {
        painter.setOpacity(m_model->isActive(index) ? 1.0 : 0.4);
        QRectF place(cell.left() + 2, cell.center().y() - kThumbnailSide / 2, kThumbnailSide, kThumbnailSide);
        for (const QImage& thumbnail : m_model->thumbnails(index)) {
            if (place.right() > cell.right()) {
                break;
            }
            const QSizeF size = QSizeF(thumbnail.size()).scaled(place.size(), Qt::KeepAspectRatio);
            painter.drawImage(QRectF(place.center() - QPointF(size.width(), size.height()) / 2, size), thumbnail);
            place.translate(kThumbnailSide + 3, 0);
        }
    }

    /// Paints the training samples solid and the held-out samples hatched. A site's bar is not divided.
    void paintBar(QPainter& painter, const QRect& cell, const QModelIndex& index) const
    {
        const bool active = m_model->isActive(index);
        const double count = index.data().toDouble();
        const double availableWidth = cell.width() - kCountLabelWidth - 6;
        const double perImage = m_model->maxClassSize() > 0 ? availableWidth / double(m_model->maxClassSize()) : 0.0;
        QRectF bar(cell.left() + 2, cell.center().y() - 5, count * perImage, 11);
        painter.fillRect(bar, active ? theme().gauge : theme().grid);
        const ClassTally tally = m_model->tally(index);
        if (active && index.column() == ImportClassModel::Images && tally.heldOut > 0) {
            bar.setLeft(bar.left() + double(tally.training) * perImage);
            painter.fillRect(bar, theme().panel);
            painter.fillRect(bar, QBrush(theme().border, Qt::BDiagPattern));
            painter.setPen(theme().gauge);
            painter.drawRect(bar.adjusted(0, 0, -1, -1));
        }
        painter.setFont(uiFont(12));
        painter.setPen(count > 0.0 && active ? theme().ink : theme().muted);
        painter.drawText(QRectF(cell.right() - kCountLabelWidth, cell.top(), kCountLabelWidth, cell.height()),
                         int(Qt::AlignLeft | Qt::AlignVCenter), QLocale().toString(qulonglong(count)));
    }

    const ImportClassModel* m_model;
};

}  // namespace

ImportClasses::ImportClasses(QWidget* parent)
    : QFrame(parent),
      m_model(new ImportClassModel(this)),
      m_view(new QTreeView(this)),
      m_title(makeRoleLabel(QStringLiteral("title"), this)),
      m_legend(makeRoleLabel(QStringLiteral("muted"), this)),
      m_merge(namedButton("importMerge", this)),
      m_unmerge(namedButton("importApart", this)),
      m_okOrNot(namedButton("importOkOrNot", this)),
      m_images(namedButton("importPictures", this))
{
    setProperty("role", QStringLiteral("panel"));
    m_view->setObjectName(QStringLiteral("importClasses"));
    m_view->setModel(m_model);
    m_view->setItemDelegate(new ClassItemDelegate(m_model, m_view));
    m_view->setUniformRowHeights(true);
    m_view->setTextElideMode(Qt::ElideMiddle);
    // The view scrolls, so the page does not have to.
    m_view->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_view->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_view->setEditTriggers(QAbstractItemView::EditKeyPressed | QAbstractItemView::SelectedClicked);
    m_view->setDragDropMode(QAbstractItemView::DragDrop);
    m_view->setDefaultDropAction(Qt::CopyAction);
    m_view->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_view->viewport()->installEventFilter(this);
    m_view->header()->setStretchLastSection(false);
    m_view->header()->setSectionsMovable(false);
    m_title->setWordWrap(false);
    m_legend->setWordWrap(false);

    auto* head = new QHBoxLayout;
    head->addWidget(m_title);
    head->addWidget(m_legend, 1);
    auto* buttons = new QHBoxLayout;
    for (QPushButton* each : {m_images, m_merge, m_unmerge, m_okOrNot}) {
        buttons->addWidget(each);
    }
    buttons->addStretch();
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 8);
    column->setSpacing(6);
    column->addLayout(head);
    column->addWidget(m_view, 1);
    column->addLayout(buttons);
    makeButtons();
    connectModel();
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportClasses::applyTheme);
    m_legend->setText(tr("solid: training, hatched: test"));
    m_merge->setText(tr("Merge"));
    m_merge->setToolTip(tr("Merges the selected classes into one. You can also drag one class onto another."));
    m_unmerge->setText(tr("Unmerge"));
    m_okOrNot->setText(tr("OK or not OK"));
    m_images->setText(tr("View images"));
    m_view->setAccessibleName(tr("Classes in this dataset"));
    refreshTitleAndButtons();
}

void ImportClasses::makeButtons()
{
    connect(m_merge, &QPushButton::clicked, this, [this] {
        const QModelIndex first = m_view->selectionModel()->selectedRows().value(0);
        merge(selectedClasses(), first.data().toString().toStdString());
    });
    connect(m_unmerge, &QPushButton::clicked, this, [this] {
        requestClasses(m_import,
                       unmergeClasses(activeClasses(m_import, m_result->report.foundClasses), selectedClasses()),
                       tr("Unmerge classes"));
    });
    connect(m_okOrNot, &QPushButton::clicked, this, &ImportClasses::mergeToBinaryClasses);
    connect(m_images, &QPushButton::clicked, this, [this] { showImages(m_view->currentIndex()); });
    connect(m_view, &QAbstractItemView::doubleClicked, this, &ImportClasses::showImages);
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ImportClasses::refreshButtons);
}

/// The model's requests are queued, because it emits them during an edit or drop that the view has yet to finish.
void ImportClasses::connectModel()
{
    const auto later = [this](const std::function<void()>& act) {
        QMetaObject::invokeMethod(this, act, Qt::QueuedConnection);
    };
    const auto classes = [this] { return activeClasses(m_import, m_result->report.foundClasses); };
    connect(m_model, &ImportClassModel::mergeRequested, this,
            [=, this](const ClassNameList& members, const std::string& into) {
                later([=, this] { merge(members, into); });
            });
    connect(m_model, &ImportClassModel::useRequested, this, [=, this](const ClassNameList& members, bool use) {
        later([=, this] {
            requestClasses(m_import, use ? unmergeClasses(classes(), members) : excludeClasses(classes(), members),
                           use ? tr("Include a class") : tr("Exclude a class"));
        });
    });
    connect(m_model, &ImportClassModel::renameRequested, this,
            [=, this](const std::string& name, const std::string& next) {
                later([=, this] {
                    const gossip::MergedClasses now = classes();
                    const auto renamed =
                        std::find_if(now.begin(), now.end(), [&](const auto& each) { return each.first == name; });
                    if (renamed != now.end()) {
                        gossip::ImportSpec import = m_import;
                        import.goodClass = import.goodClass == name ? next : import.goodClass;
                        requestClasses(import, moveToClass(now, renamed->second, next), tr("Rename a class"));
                    }
                });
            });
}

void ImportClasses::merge(const ClassNameList& members, const std::string& into)
{
    const gossip::MergedClasses next =
        mergeClasses(activeClasses(m_import, m_result->report.foundClasses), members, into);
    gossip::ImportSpec import = m_import;
    if (into == m_result->report.goodClass) {  // Classes merged into the good class are good too.
        import.goodClass = next.back().first;
    }
    requestClasses(import, next, tr("Merge classes"));
}

void ImportClasses::requestClasses(gossip::ImportSpec import, const gossip::MergedClasses& classes, const QString& what)
{
    if (!classes.empty()) {  // An empty list would mean all classes.
        setClasses(import, classes, m_result->report.foundClasses);
        Q_EMIT importChangeRequested(import, what);
    }
}

std::vector<std::string> ImportClasses::selectedClasses() const
{
    ClassNameList members;
    for (const QModelIndex& row : m_view->selectionModel()->selectedRows()) {
        for (const std::string& member : m_model->membersOf(row)) {
            if (std::find(members.begin(), members.end(), member) == members.end()) {
                members.push_back(member);
            }
        }
    }
    return members;
}

std::vector<std::string> ImportClasses::goodClasses() const
{
    if (ClassNameList members = selectedClasses(); !members.empty() || !m_result) {
        return members;
    }
    for (const auto& [name, members] : activeClasses(m_import, m_result->report.foundClasses)) {
        if (name == m_result->report.goodClass) {
            return members;
        }
    }
    return {};
}

void ImportClasses::mergeToBinaryClasses()
{
    gossip::ImportSpec next = m_import;
    next.goodClass = kOkClassName;
    requestClasses(next, binaryClasses(activeClasses(m_import, m_result->report.foundClasses), goodClasses()),
                   tr("OK or not OK"));
}

void ImportClasses::showImages(const QModelIndex& index)
{
    if (index.isValid() && m_model->hasImages()) {
        Q_EMIT imagesRequested(index.siblingAtColumn(ImportClassModel::Name).data().toString(),
                               m_model->membersOf(index));
    }
}

void ImportClasses::setImport(const ImportSession::ImportPtr& found, const gossip::ImportSpec& import)
{
    const bool isSame = found == m_result && import.classes == m_import.classes;
    m_result = found;
    m_import = import;
    if (isSame) {
        return;  // Keep the selection.
    }
    const QModelIndex current = m_view->currentIndex().siblingAtColumn(ImportClassModel::Name);
    const QString name = current.data().toString();
    const int row = current.row();
    m_model->setImport(found, import);
    QModelIndex again = m_model->index(std::clamp(row, 0, std::max(0, m_model->rowCount() - 1)), 0);
    for (int i = 0; i < m_model->rowCount() && row >= 0; ++i) {
        if (m_model->index(i, 0).data().toString() == name) {
            again = m_model->index(i, 0);
        }
    }
    // Keep the keyboard position without selecting anything.
    m_view->selectionModel()->setCurrentIndex(again, QItemSelectionModel::NoUpdate);
    applyTheme();
    refreshTitleAndButtons();
}

void ImportClasses::refreshButtons()
{
    const QModelIndexList rows = m_view->selectionModel()->selectedRows();
    const bool some = !rows.isEmpty();
    m_merge->setEnabled(rows.size() > 1);
    m_unmerge->setEnabled(some && std::any_of(rows.begin(), rows.end(), [this](const QModelIndex& row) {
                              return m_model->membersOf(row).size() > 1 || row.parent().isValid();
                          }));
    m_images->setEnabled(m_view->currentIndex().isValid() && m_model->hasImages());
    const ClassNameList ok = goodClasses();
    const std::size_t all = m_result ? m_result->report.foundClasses.size() : 0;
    m_okOrNot->setEnabled(!ok.empty() && ok.size() < all);
    QStringList names;
    for (const std::string& name : ok) {
        names << QString::fromStdString(name);
    }
    m_okOrNot->setToolTip(ok.empty() ? tr("Select the good classes first.")
                                     : tr("OK: %1. Not OK: all others.").arg(names.join(tr(", "))));
}

/// Gives the name column the width that the other columns leave.
void ImportClasses::fitColumns()
{
    const int sites = m_model->columnCount() - ImportClassModel::FirstSite;
    const int availableWidth =
        m_view->viewport()->width() - kCountColumnWidth.rounded() - sites * kSiteColumnWidth.rounded();
    const int minThumbnailsWidth = int(3 * (kThumbnailSide + 3));
    const int maxThumbnailsWidth = int(ImportClassModel::kThumbnailCount * (kThumbnailSide + 3) + 4);
    const int thumbnailsWidth = m_model->hasImages() ? std::clamp(availableWidth - kMinNameColumnWidth.rounded(),
                                                                  minThumbnailsWidth, maxThumbnailsWidth)
                                                     : 0;
    m_view->setColumnWidth(
        ImportClassModel::Name,
        std::clamp(availableWidth - thumbnailsWidth, kMinNameColumnWidth.rounded(), kMaxNameColumnWidth.rounded()));
    m_view->setColumnWidth(ImportClassModel::Images, kCountColumnWidth.rounded());
    m_view->setColumnHidden(ImportClassModel::Thumbnails, thumbnailsWidth == 0);
    if (thumbnailsWidth > 0) {
        m_view->setColumnWidth(ImportClassModel::Thumbnails, thumbnailsWidth);
    }
    for (int column = ImportClassModel::FirstSite; column < m_model->columnCount(); ++column) {
        m_view->setColumnWidth(column, kSiteColumnWidth.rounded());
    }
}

/// Refits the columns when the viewport is resized, by the page or by its scroll bar.
bool ImportClasses::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_view->viewport() && event->type() == QEvent::Resize) {
        fitColumns();
    }
    return QFrame::eventFilter(watched, event);
}

/// Updates the sizes that depend on the font size.
void ImportClasses::applyTheme()
{
    m_view->setMinimumHeight((m_model->hasImages() ? kMinImageViewHeight : kMinTextViewHeight).rounded());
    m_legend->setFont(uiFont(12));
    fitColumns();
    m_view->doItemsLayout();
}

void ImportClasses::refreshTitleAndButtons()
{
    const int classes = m_result ? int(activeClasses(m_import, m_result->report.foundClasses).size()) : 0;
    m_title->setText(tr("%n class(es)", nullptr, classes));
    for (QPushButton* each : {m_merge, m_unmerge, m_okOrNot}) {
        each->setVisible(m_model->isEditable());
    }
    m_images->setVisible(m_model->hasImages());
    refreshButtons();
}

}  // namespace gossip::ui
