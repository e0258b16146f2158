// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_page.h"

#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/class_table.h"
#include "ui/data/import/earlier_work.h"
#include "ui/data/import/folder_roles.h"
#include "ui/data/import/import_findings.h"
#include "ui/data/import/import_footer.h"
#include "ui/data/import/import_session.h"
#include "ui/data/import/layout_diagram.h"
#include "ui/data/import/part_field_row.h"
#include "ui/data/import/table_preview.h"

#include <QBoxLayout>
#include <QFileDialog>
#include <QFileInfo>
#include <QPushButton>

namespace gossip::ui {

ImportPage::ImportPage(ImportSession& session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_headline(makePlainLabel({})),
      m_failure(makePlainLabel({}, "error")),
      m_folderRoles(new FolderRoles(session)),
      m_preview(new TablePreview(session)),
      m_findings(new ImportFindings(session)),
      m_classes(new ClassTable(session)),
      m_invitation(makeInvitation()),
      m_footer(new ImportFooter(session))
{
    auto* body = new QFrame;
    setRole(body, "sheet");
    auto* content = new QVBoxLayout(body);
    content->setContentsMargins(48, 0, 48, 0);
    content->setSpacing(10);
    for (QWidget* part :
         std::initializer_list<QWidget*>{m_headline, m_failure, new EarlierWork(session, body), m_folderRoles,
                                         m_preview, new PartFieldRow(session, body), m_findings}) {
        content->addWidget(part);
    }
    content->addWidget(m_classes, 1000);
    content->addWidget(m_invitation, 1000);
    content->addStretch(1);  // It keeps the rest at the top while neither of those two is shown.
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(scrollable(body), 1);  // The whole body scrolls only on very small screens.
    column->addWidget(m_footer);

    connect(m_findings, &ImportFindings::failed, this, &ImportPage::failed);
    connect(&session, &ImportSession::changed, this, &ImportPage::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportPage::refresh);
    refresh();
}

/// Returns what is shown in place of data: the expected layouts, and buttons to choose a source.
QWidget* ImportPage::makeInvitation()
{
    auto* folder = new QPushButton(tr("Choose a folder…"));
    auto* file = new QPushButton(tr("Choose a file…"));
    setRole(folder, "primary");
    connect(folder, &QPushButton::clicked, this, &ImportPage::chooseFolder);
    connect(file, &QPushButton::clicked, this, &ImportPage::chooseFile);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addStretch();
    buttons->addWidget(folder);
    buttons->addWidget(file);
    buttons->addStretch();
    QLabel* note = makePlainLabel(tr("Your files are never changed and stay on this PC."), "muted");
    note->setAlignment(Qt::AlignCenter);

    auto* invitation = new QWidget;
    auto* column = new QVBoxLayout(invitation);
    column->setContentsMargins({});
    column->setSpacing(20);
    column->addStretch(1);
    column->addWidget(new LayoutDiagram);
    column->addLayout(buttons);
    column->addWidget(note);
    column->addStretch(2);
    return invitation;
}

void ImportPage::chooseFolder()
{
    const QString path = QFileDialog::getExistingDirectory(this, tr("Choose a folder of images or tables"));
    if (!path.isEmpty()) {
        Q_EMIT folderChosen(path);
    }
}

void ImportPage::chooseFile()
{
    const QString path = QFileDialog::getOpenFileName(
        this, tr("Choose an archive, list or table"), QString(),
        tr("Archives, lists and tables (*.zip *.tar *.tar.gz *.tgz *.csv *.tsv *.txt *.xlsx);;All files (*)"));
    if (!path.isEmpty()) {
        m_session.openPath(path);
    }
}

void ImportPage::refresh()
{
    const datasets::Layout& source = m_session.layout();
    const bool hasFailed = !m_session.failure().isEmpty();
    const bool hasResult = m_session.found() && !hasFailed;
    const bool hasRoles = m_session.found() || !source.levels.empty() || !source.preview.empty();
    // The images of a folder without subfolders may become usable with a pattern for their names.
    const bool mayNeedPattern = hasFailed && QFileInfo(m_session.path()).isDir();
    m_headline->setFont(uiFont(22, true));
    m_headline->setText(headlineText());
    m_failure->setText(m_session.failure());
    m_failure->setVisible(hasFailed);
    m_folderRoles->setVisible(source.kind == datasets::SourceKind::folders && (hasRoles || mayNeedPattern));
    m_preview->setVisible(!source.preview.empty());
    m_findings->setVisible(hasResult);
    m_findings->setEnabled(m_session.isReady());  // The answers belong to the settings that were inspected.
    m_classes->setVisible(hasResult);
    m_invitation->setVisible(m_session.isEmpty() || (hasFailed && !hasRoles));
    m_footer->setVisible(hasRoles || m_session.isInspecting());
}

QString ImportPage::headlineText() const
{
    if (m_session.isEmpty()) {
        return tr("Drop a folder of images or a table here.");
    }
    if (!m_session.failure().isEmpty()) {
        return tr("These data cannot be used yet.");
    }
    if (!m_session.found()) {
        return tr("Reading the data…");
    }
    return engineText(m_session.found()->report.summary);
}

}  // namespace gossip::ui
