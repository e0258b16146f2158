// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/help_dialogs.h"

#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/shell/actions.h"

#include <gossip/nn/versions.h>

#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QIcon>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace gossip::ui {

namespace {

constexpr Px kTextWidth(420);

struct HelpDialogsTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::HelpDialogsTr)
};

/// Creates a self-deleting dialog with a Close button and returns the layout for its content. Open it only after
/// filling it, as its position depends on its size.
QVBoxLayout* makeDialog(QWidget* parent, const QString& title)
{
    auto* dialog = new QDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title);
    auto* column = new QVBoxLayout(dialog);
    column->setContentsMargins(24, 20, 24, 16);
    column->setSpacing(12);
    auto* content = new QVBoxLayout;
    content->setSpacing(10);
    column->addLayout(content, 1);
    auto* buttons = new QDialogButtonBox(dialog);
    QPushButton* close = buttons->addButton(HelpDialogsTr::tr("Close"), QDialogButtonBox::AcceptRole);
    QObject::connect(close, &QPushButton::clicked, dialog, &QDialog::accept);
    column->addWidget(buttons);
    return content;
}

void openHelpDialog(const QVBoxLayout* content)
{
    static_cast<QDialog*>(content->parentWidget())->open();
}

}  // namespace

void showAbout(QWidget* parent)
{
    QVBoxLayout* content = makeDialog(parent, HelpDialogsTr::tr("About Gossip Lab"));
    auto* icon = new QLabel;
    icon->setPixmap(QIcon(QStringLiteral(":/icons/gossiplab.svg")).pixmap(64, 64));
    auto* name = new QLabel(QStringLiteral("Gossip Lab"));
    name->setFont(uiFont(22, true));
    auto* text = new QLabel(HelpDialogsTr::tr(
        "Visualize, evaluate and teach decentralized training, in which workers train one model by gossip, without a "
        "server.\n\nNo images, models or usage data leave this PC. Models are sent only between the PCs of a cluster "
        "that you set up. Model parameters can reveal information about the data; there is no differential privacy."));
    text->setWordWrap(true);
    text->setFixedWidth(kTextWidth.rounded());
    // Layouts use heightForWidth() only in windows that can grow.
    text->setFixedHeight(text->heightForWidth(kTextWidth.rounded()));
    auto* versions =
        new QLabel(QString::fromStdString(gossip::versions()) + QStringLiteral(", Qt ") + QLatin1String(qVersion()) +
                   QLatin1Char('\n') + HelpDialogsTr::tr("Free software, GNU General Public License 3 or later."));
    setRole(versions, "muted");
    versions->setTextInteractionFlags(Qt::TextSelectableByMouse);
    for (QLabel* label : {icon, name, text, versions}) {
        content->addWidget(label);
    }
    openHelpDialog(content);
}

void showShortcuts(QWidget* parent, const Actions& actions)
{
    QVBoxLayout* content = makeDialog(parent, HelpDialogsTr::tr("Keyboard shortcuts"));
    // Use two columns, as a single one would be taller than many screens.
    auto* columns = new QHBoxLayout;
    columns->setSpacing(36);
    content->addLayout(columns);
    QFormLayout* form = nullptr;
    const auto beginColumn = [&] {
        form = new QFormLayout;
        form->setHorizontalSpacing(20);
        form->setVerticalSpacing(5);
        columns->addLayout(form);
    };
    const auto line = [&form](const QString& keys, const QString& what) {
        auto* key = new QLabel(keys);
        setRole(key, "title");
        form->addRow(key, new QLabel(what));
    };
    beginColumn();
    for (const QAction* action :
         {actions.study, actions.start, actions.pause, actions.step, actions.stop, actions.restore, actions.earlier,
          actions.later, actions.toLive, actions.undo, actions.redo, actions.open, actions.save, actions.exportModel,
          actions.presenter, actions.manual, actions.quit}) {
        line(action->shortcut().toString(QKeySequence::NativeText), withoutAccessKey(action->text()));
    }
    line(QStringLiteral("Ctrl+D"), HelpDialogsTr::tr("Switch between Simple and Advanced"));
    line(QStringLiteral("Ctrl+1 … Ctrl+%1").arg(kPageCount), HelpDialogsTr::tr("Go to a page"));
    beginColumn();
    line(HelpDialogsTr::tr("Map: arrow keys"), HelpDialogsTr::tr("Select a worker"));
    line(HelpDialogsTr::tr("Map: Shift or Ctrl + arrow keys"), HelpDialogsTr::tr("Select several workers, move them"));
    line(HelpDialogsTr::tr("Map: K, L, X, R"), HelpDialogsTr::tr("Crash, slow down, disconnect, restart"));
    line(HelpDialogsTr::tr("Map: I, D, H"), HelpDialogsTr::tr("Isolate, make Byzantine, reconnect"));
    line(HelpDialogsTr::tr("Map: Shift+drag"), HelpDialogsTr::tr("Disconnect the links that you cross"));
    line(HelpDialogsTr::tr("Map: Alt+drag, E, N"), HelpDialogsTr::tr("Edit links before a run"));
    line(HelpDialogsTr::tr("Timeline: arrow keys, with Ctrl"), HelpDialogsTr::tr("Select a fault, move it"));
    line(HelpDialogsTr::tr("Timeline: Enter, Delete, Insert"), HelpDialogsTr::tr("Edit, delete, add a fault"));
    openHelpDialog(content);
}

}  // namespace gossip::ui
