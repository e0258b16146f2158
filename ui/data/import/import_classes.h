// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_class_model.h"

#include <QFrame>

class QLabel;
class QPushButton;
class QTreeView;

namespace gossip::ui {

/// Panel that lists the classes of a user dataset with counts, sites and examples. Unchecking a class excludes it and
/// dropping one class on another merges them; buttons offer the same actions for keyboard users.
/// It emits importChangeRequested() and shows the change when setImport() is called.
class ImportClasses : public QFrame {
    Q_OBJECT
public:
    explicit ImportClasses(QWidget* parent = nullptr);

    void setImport(const ImportSession::ImportPtr& found, const gossip::ImportSpec& import);
    [[nodiscard]] ImportClassModel& model() { return *m_model; }
    [[nodiscard]] QTreeView& view() { return *m_view; }

Q_SIGNALS:
    void importChangeRequested(const gossip::ImportSpec& import, const QString& what);
    void imagesRequested(const QString& title, const std::vector<std::string>& foundClasses);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void fitColumns();
    void makeButtons();
    void connectModel();
    void merge(const std::vector<std::string>& members, const std::string& into);
    void requestClasses(gossip::ImportSpec import, const gossip::MergedClasses& classes, const QString& what);
    void mergeToBinaryClasses();
    [[nodiscard]] std::vector<std::string> selectedClasses() const;  ///< The source classes of the selected rows.
    /// The classes that "OK or not OK" would treat as good.
    [[nodiscard]] std::vector<std::string> goodClasses() const;
    void showImages(const QModelIndex& index);
    void refreshButtons();
    void applyTheme();
    void refreshTitleAndButtons();

    ImportClassModel* m_model;
    QTreeView* m_view;
    QLabel* m_title;
    QLabel* m_legend;
    QPushButton* m_merge;
    QPushButton* m_unmerge;
    QPushButton* m_okOrNot;
    QPushButton* m_images;
    ImportSession::ImportPtr m_result;
    gossip::ImportSpec m_import;
};

}  // namespace gossip::ui
