// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/data_page.h"

#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/data_session.h"
#include "ui/data/import/import_page.h"
#include "ui/data/study/study_screen.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QDir>
#include <QFileInfo>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QStackedWidget>

namespace gossip::ui {

namespace {

constexpr Px kMaxSourceNameWidth(320);

}  // namespace

DataPage::DataPage(DataSession& session, QWidget* parent)
    : QFrame(parent),
      m_session(session),
      m_steps(new QButtonGroup(this)),
      m_source(new QLabel(this)),
      m_otherData(new QPushButton(tr("Other data…"), this)),
      m_screens(new QStackedWidget(this)),
      m_check(new ImportPage(session.importSession(), m_screens)),
      m_study(new StudyScreen(session.study(), m_screens))
{
    m_screens->addWidget(m_check);
    m_screens->addWidget(m_study);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addLayout(makeStepRow());
    column->addWidget(m_screens, 1);
    refresh();

    connect(m_check, &ImportPage::failed, this, &DataPage::failed);
    connect(m_check, &ImportPage::studyRequested, this, [this] {
        if (!m_session.startStudy()) {
            Q_EMIT failed(tr("A study is running. Wait for it to finish, or cancel it."));
        }
    });
    connect(m_study, &StudyScreen::trainingRequested, this, &DataPage::trainingRequested);
    connect(m_study, &StudyScreen::dataRequested, this, [this] { m_session.setStep(DataSession::Step::check); });
    connect(m_steps, &QButtonGroup::idClicked, this, [this](int step) { m_session.setStep(DataSession::Step(step)); });
    connect(&session, &DataSession::stepChanged, this, &DataPage::refresh);
    connect(&session.importSession(), &ImportSession::changed, this, &DataPage::refresh);
    connect(&session.study(), &StudySession::changed, this, &DataPage::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &DataPage::refresh);
}

QLayout* DataPage::makeStepRow()
{
    auto* row = new QHBoxLayout;
    row->setContentsMargins(40, 10, 40, 6);
    row->setSpacing(6);
    for (const QString& title : {tr("1 Check the data"), tr("2 Result")}) {
        auto* step = new QPushButton(title);
        setRole(step, "step");
        step->setCheckable(true);
        step->setFocusPolicy(Qt::TabFocus);
        m_steps->addButton(step, int(m_steps->buttons().size()));
        row->addWidget(step);
    }
    setRole(m_source, "muted");
    m_source->setTextFormat(Qt::PlainText);
    setRole(m_otherData, "link");
    auto* menu = new QMenu(m_otherData);
    menu->addAction(tr("Choose a folder…"), m_check, &ImportPage::chooseFolder);
    menu->addAction(tr("Choose a file…"), m_check, &ImportPage::chooseFile);
    menu->addAction(tr("Rescan"), &m_session.importSession(), &ImportSession::rescan);
    m_otherData->setMenu(menu);
    row->addStretch();
    row->addWidget(m_source);
    row->addWidget(m_otherData);
    return row;
}

QList<QPushButton*> DataPage::exportButtons() const
{
    const bool showsResult = m_session.step() == DataSession::Step::result && m_session.study().hasResults();
    return showsResult ? m_study->exportButtons() : QList<QPushButton*>();
}

void DataPage::refresh()
{
    const StudySession& study = m_session.study();
    const ImportSession& import = m_session.importSession();
    const bool isChecking = m_session.step() == DataSession::Step::check;
    setRole(this, isChecking ? "sheet" : "");
    m_steps->button(int(DataSession::Step::result))->setEnabled(!isChecking || study.isActive() || study.study());
    m_steps->button(int(m_session.step()))->setChecked(true);
    for (QAbstractButton* step : m_steps->buttons()) {
        step->setFont(uiFont(13, step->isChecked()));
    }
    m_screens->setCurrentIndex(int(m_session.step()));
    // The result may be that of other data, so it never stands under the name of the data that are being checked.
    m_source->setVisible(isChecking && !import.isEmpty());
    m_otherData->setVisible(isChecking && !import.isEmpty());
    m_source->setText(sourceText());
    m_source->setToolTip(QDir::toNativeSeparators(import.path()).toHtmlEscaped());
}

QString DataPage::sourceText() const
{
    const ImportSession& import = m_session.importSession();
    const QString name = QFileInfo(QDir::cleanPath(import.path())).fileName();
    QStringList parts(fontMetrics().elidedText(name, Qt::ElideMiddle, kMaxSourceNameWidth.rounded()));
    if (import.found() && import.failure().isEmpty()) {
        const datasets::ImportReport& report = import.found()->report;
        if (report.sites.size() > 1) {
            parts << tr("%1 sites").arg(report.sites.size());
        }
        qulonglong used = 0;
        for (const datasets::ClassReport& each : report.classes) {
            used += each.training + each.validation + each.test;
        }
        const bool hasRows = report.layout.kind == datasets::SourceKind::table;
        parts << (hasRows ? tr("%1 rows") : tr("%1 images")).arg(QLocale().toString(used));
    }
    return parts.join(tr(" · "));
}

}  // namespace gossip::ui
