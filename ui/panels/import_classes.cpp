// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/import_classes.h"

#include "ui/look/button.h"
#include "ui/look/theme.h"
#include "ui/panels/import_merging.h"
#include "ui/panels/label_and_panel.h"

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

constexpr Px kFace(30);     // px a side
constexpr Px kRow(36);      // px, with pictures
constexpr Px kFlatRow(24);  // px, without
constexpr Px kName(200);
constexpr Px kWidestName(460);
constexpr Px kLeastView(110);     // px in height, where much else is on the page
constexpr Px kLeastFlatView(78);  // two classes, as most tables have
constexpr Px kBar(130);
constexpr Px kPlant(92);
constexpr Px kNumber(50);  // of a bar's cell, for its figure

/// Bars of counts, and pictures.
class ClassCells : public QStyledItemDelegate {
public:
    ClassCells(const ImportClassModel* model, QObject* parent) : QStyledItemDelegate(parent), m_model(model) {}

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        return {QStyledItemDelegate::sizeHint(option, index).width(),
                (m_model->hasPictures() ? kRow : kFlatRow).whole()};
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
        if (index.column() == ImportClassModel::Faces) {
            paintFaces(*painter, option.rect, index);
        } else {
            paintBar(*painter, option.rect, index);
        }
        painter->restore();
    }

private:
    void paintFaces(QPainter& painter, const QRect& cell, const QModelIndex& index) const
    {
        painter.setOpacity(m_model->isInForce(index) ? 1.0 : 0.4);
        QRectF place(cell.left() + 2, cell.center().y() - kFace / 2, kFace, kFace);
        for (const QImage& face : m_model->faces(index)) {
            if (place.right() > cell.right()) {
                break;
            }
            const QSizeF size = QSizeF(face.size()).scaled(place.size(), Qt::KeepAspectRatio);
            painter.drawImage(QRectF(place.center() - QPointF(size.width(), size.height()) / 2, size), face);
            place.translate(kFace + 3, 0);
        }
    }

    /// Solid: learnt from; hatched: held back. A plant's bar is not divided.
    void paintBar(QPainter& painter, const QRect& cell, const QModelIndex& index) const
    {
        const bool inForce = m_model->isInForce(index);
        const double count = index.data().toDouble();
        const double room = cell.width() - kNumber - 6;
        const double perPicture = m_model->most() > 0 ? room / double(m_model->most()) : 0.0;
        QRectF bar(cell.left() + 2, cell.center().y() - 5, count * perPicture, 11);
        painter.fillRect(bar, inForce ? theme().gauge : theme().grid);
        const ClassTally tally = m_model->tally(index);
        if (inForce && index.column() == ImportClassModel::Pictures && tally.heldBack > 0) {
            bar.setLeft(bar.left() + double(tally.learnt) * perPicture);
            painter.fillRect(bar, theme().panel);
            painter.fillRect(bar, QBrush(theme().border, Qt::BDiagPattern));
            painter.setPen(theme().gauge);
            painter.drawRect(bar.adjusted(0, 0, -1, -1));
        }
        painter.setFont(uiFont(12));
        painter.setPen(count > 0.0 && inForce ? theme().ink : theme().muted);
        painter.drawText(QRectF(cell.right() - kNumber, cell.top(), kNumber, cell.height()),
                         int(Qt::AlignLeft | Qt::AlignVCenter), QLocale().toString(qulonglong(count)));
    }

    const ImportClassModel* m_model;
};

}  // namespace

ImportClasses::ImportClasses(QWidget* parent)
    : QFrame(parent),
      m_model(new ImportClassModel(this)),
      m_view(new QTreeView(this)),
      m_title(label(QStringLiteral("title"), this)),
      m_legend(label(QStringLiteral("muted"), this)),
      m_merge(namedButton("importMerge", this)),
      m_apart(namedButton("importApart", this)),
      m_okOrNot(namedButton("importOkOrNot", this)),
      m_pictures(namedButton("importPictures", this))
{
    setProperty("role", QStringLiteral("panel"));
    m_view->setObjectName(QStringLiteral("importClasses"));
    m_view->setModel(m_model);
    m_view->setItemDelegate(new ClassCells(m_model, m_view));
    m_view->setUniformRowHeights(true);
    m_view->setTextElideMode(Qt::ElideMiddle);
    m_view->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);  // it scrolls; the page need not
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
    for (QPushButton* each : {m_pictures, m_merge, m_apart, m_okOrNot}) {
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
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportClasses::dress);
    retranslate();
}

void ImportClasses::makeButtons()
{
    connect(m_merge, &QPushButton::clicked, this, [this] {
        const QModelIndex first = m_view->selectionModel()->selectedRows().value(0);
        merge(chosen(), first.data().toString().toStdString());
    });
    connect(m_apart, &QPushButton::clicked, this, [this] {
        want(m_import, apart(classesOf(m_import, m_found->report.foundClasses), chosen()), tr("Take classes apart"));
    });
    connect(m_okOrNot, &QPushButton::clicked, this, &ImportClasses::makeTwoClasses);
    connect(m_pictures, &QPushButton::clicked, this, [this] { showPictures(m_view->currentIndex()); });
    connect(m_view, &QAbstractItemView::doubleClicked, this, &ImportClasses::showPictures);
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ImportClasses::refreshButtons);
}

/// What the model tells comes out of an edit or a drop that the view has still to finish.
void ImportClasses::connectModel()
{
    const auto later = [this](const std::function<void()>& act) {
        QMetaObject::invokeMethod(this, act, Qt::QueuedConnection);
    };
    const auto classes = [this] { return classesOf(m_import, m_found->report.foundClasses); };
    connect(m_model, &ImportClassModel::mergeWanted, this,
            [=, this](const Names& members, const std::string& into) { later([=, this] { merge(members, into); }); });
    connect(m_model, &ImportClassModel::useWanted, this, [=, this](const Names& members, bool use) {
        later([=, this] {
            want(m_import, use ? apart(classes(), members) : without(classes(), members),
                 use ? tr("Take a class in") : tr("Leave a class out"));
        });
    });
    connect(m_model, &ImportClassModel::renameWanted, this,
            [=, this](const std::string& name, const std::string& next) {
                later([=, this] {
                    const gossip::MergedClasses now = classes();
                    const auto renamed =
                        std::find_if(now.begin(), now.end(), [&](const auto& each) { return each.first == name; });
                    if (renamed != now.end()) {
                        gossip::ImportSpec import = m_import;
                        import.goodClass = import.goodClass == name ? next : import.goodClass;
                        want(import, merged(now, renamed->second, next), tr("Rename a class"));
                    }
                });
            });
}

void ImportClasses::merge(const Names& members, const std::string& into)
{
    const gossip::MergedClasses next = joined(classesOf(m_import, m_found->report.foundClasses), members, into);
    gossip::ImportSpec import = m_import;
    if (into == m_found->report.goodClass) {  // and so is what joins it
        import.goodClass = next.back().first;
    }
    want(import, next, tr("Merge classes"));
}

void ImportClasses::want(gossip::ImportSpec import, const gossip::MergedClasses& classes, const QString& what)
{
    if (!classes.empty()) {  // which would mean all of them
        setClasses(import, classes, m_found->report.foundClasses);
        Q_EMIT importWanted(import, what);
    }
}

std::vector<std::string> ImportClasses::chosen() const
{
    Names members;
    for (const QModelIndex& row : m_view->selectionModel()->selectedRows()) {
        for (const std::string& member : m_model->membersOf(row)) {
            if (std::find(members.begin(), members.end(), member) == members.end()) {
                members.push_back(member);
            }
        }
    }
    return members;
}

std::vector<std::string> ImportClasses::good() const
{
    if (Names members = chosen(); !members.empty() || !m_found) {
        return members;
    }
    for (const auto& [name, members] : classesOf(m_import, m_found->report.foundClasses)) {
        if (name == m_found->report.goodClass) {
            return members;
        }
    }
    return {};
}

void ImportClasses::makeTwoClasses()
{
    gossip::ImportSpec next = m_import;
    next.goodClass = kOk;
    want(next, okOrNot(classesOf(m_import, m_found->report.foundClasses), good()), tr("OK or not OK"));
}

void ImportClasses::showPictures(const QModelIndex& index)
{
    if (index.isValid() && m_model->hasPictures()) {
        Q_EMIT picturesWanted(index.siblingAtColumn(ImportClassModel::Name).data().toString(),
                              m_model->membersOf(index));
    }
}

void ImportClasses::present(const ImportSession::Found& found, const gossip::ImportSpec& import)
{
    const bool isSame = found == m_found && import.classes == m_import.classes;
    m_found = found;
    m_import = import;
    if (isSame) {
        return;  // what is chosen stays so
    }
    const QModelIndex current = m_view->currentIndex().siblingAtColumn(ImportClassModel::Name);
    const QString name = current.data().toString();
    const int row = current.row();
    m_model->present(found, import);
    QModelIndex again = m_model->index(std::clamp(row, 0, std::max(0, m_model->rowCount() - 1)), 0);
    for (int i = 0; i < m_model->rowCount() && row >= 0; ++i) {
        if (m_model->index(i, 0).data().toString() == name) {
            again = m_model->index(i, 0);
        }
    }
    // The keyboard stays where it was; nothing is chosen by itself.
    m_view->selectionModel()->setCurrentIndex(again, QItemSelectionModel::NoUpdate);
    dress();
    retranslate();
}

void ImportClasses::refreshButtons()
{
    const QModelIndexList rows = m_view->selectionModel()->selectedRows();
    const bool some = !rows.isEmpty();
    m_merge->setEnabled(rows.size() > 1);
    m_apart->setEnabled(some && std::any_of(rows.begin(), rows.end(), [this](const QModelIndex& row) {
                            return m_model->membersOf(row).size() > 1 || row.parent().isValid();
                        }));
    m_pictures->setEnabled(m_view->currentIndex().isValid() && m_model->hasPictures());
    const Names ok = good();
    const std::size_t all = m_found ? m_found->report.foundClasses.size() : 0;
    m_okOrNot->setEnabled(!ok.empty() && ok.size() < all);
    QStringList names;
    for (const std::string& name : ok) {
        names << QString::fromStdString(name);
    }
    m_okOrNot->setToolTip(ok.empty() ? tr("Choose the good classes first.")
                                     : tr("OK: %1. Not OK: all others.").arg(names.join(tr(", "))));
}

/// Names get the room that the others leave.
void ImportClasses::fitColumns()
{
    const int plants = m_model->columnCount() - ImportClassModel::FirstPlant;
    const int room = m_view->viewport()->width() - kBar.whole() - plants * kPlant.whole();
    const int fewFaces = int(3 * (kFace + 3));
    const int allFaces = int(ImportClassModel::kFaces * (kFace + 3) + 4);
    const int faces = m_model->hasPictures() ? std::clamp(room - kName.whole(), fewFaces, allFaces) : 0;
    m_view->setColumnWidth(ImportClassModel::Name, std::clamp(room - faces, kName.whole(), kWidestName.whole()));
    m_view->setColumnWidth(ImportClassModel::Pictures, kBar.whole());
    m_view->setColumnHidden(ImportClassModel::Faces, faces == 0);
    if (faces > 0) {
        m_view->setColumnWidth(ImportClassModel::Faces, faces);
    }
    for (int column = ImportClassModel::FirstPlant; column < m_model->columnCount(); ++column) {
        m_view->setColumnWidth(column, kPlant.whole());
    }
}

/// The view's room changes with the page and with its scroll bar.
bool ImportClasses::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_view->viewport() && event->type() == QEvent::Resize) {
        fitColumns();
    }
    return QFrame::eventFilter(watched, event);
}

/// Sizes that follow the text's.
void ImportClasses::dress()
{
    m_view->setMinimumHeight((m_model->hasPictures() ? kLeastView : kLeastFlatView).whole());
    m_legend->setFont(uiFont(12));
    fitColumns();
    m_view->doItemsLayout();
}

void ImportClasses::retranslate()
{
    const int classes = m_found ? int(classesOf(m_import, m_found->report.foundClasses).size()) : 0;
    m_title->setText(tr("%n class(es)", nullptr, classes));
    m_legend->setText(tr("solid: for learning, hatched: held back for testing"));
    for (QPushButton* each : {m_merge, m_apart, m_okOrNot}) {
        each->setVisible(m_model->canChange());
    }
    m_pictures->setVisible(m_model->hasPictures());
    m_merge->setText(tr("Merge"));
    m_merge->setToolTip(tr("Makes one class of the chosen. Dropping one class on another does the same."));
    m_apart->setText(tr("Take apart"));
    m_okOrNot->setText(tr("OK or not OK"));
    m_pictures->setText(tr("See its pictures"));
    m_view->setAccessibleName(tr("Classes of these data"));
    m_model->retranslate();
    refreshButtons();
}

void ImportClasses::changeEvent(QEvent* event)
{
    QFrame::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
    }
}

}  // namespace gossip::ui
