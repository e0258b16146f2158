// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/study_details.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/theme/theme.h"
#include "ui/data/study/study_session.h"

#include <gossip/experiment/study_page.h>
#include <gossip/scenario/differing_keys.h>
#include <gossip/scenario/key_labels.h>

#include <QDesktopServices>
#include <QDialogButtonBox>
#include <QDir>
#include <QLocale>
#include <QPushButton>
#include <QScrollBar>
#include <QTextBrowser>
#include <QUrl>
#include <QVBoxLayout>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr Px kDetailsWidth(820);
constexpr Px kDetailsHeight(600);
/// The settings that are listed even if all arms share them.
const std::vector<std::string> kMainSettingPaths = {"model.id",         "workers.count", "training.learning_rate",
                                                    "training.batch",   "stop.steps",    "stop.epochs",
                                                    "training.sampling"};

QString detailsHeading(const QString& text)
{
    return QStringLiteral("<h3>%1</h3>").arg(text.toHtmlEscaped());
}

QString detailsList(const std::vector<gossip::LocalizedText>& sentences)
{
    QString html;
    for (const gossip::LocalizedText& sentence : sentences) {
        html += QStringLiteral("<li>%1</li>").arg(engineText(sentence).toHtmlEscaped());
    }
    return html.isEmpty() ? html : QStringLiteral("<ul style=\"-qt-list-indent:1\">%1</ul>").arg(html);
}

/// \param rows  The first is the header.
QString detailsTable(const QList<QStringList>& rows)
{
    QString html;
    for (qsizetype row = 0; row < rows.size(); ++row) {
        html += QLatin1String("<tr>");
        for (qsizetype column = 0; column < rows[row].size(); ++column) {
            html += QStringLiteral("<%1 align=\"%2\" style=\"border-bottom:1px solid %3\">%4</%1>")
                        .arg(QLatin1String(row == 0 ? "th" : "td"), QLatin1String(column == 0 ? "left" : "right"),
                             theme().grid.name(), rows[row][column].toHtmlEscaped());
        }
        html += QLatin1String("</tr>");
    }
    return QStringLiteral("<table width=\"99%\" cellpadding=\"4\" style=\"border-collapse:collapse\">") + html +
           QLatin1String("</table>");
}

}  // namespace

StudyDetails::StudyDetails(const StudySession* session, QWidget* parent)
    : QDialog(parent),
      m_session(session),
      m_text(new QTextBrowser(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Study details"));
    m_text->setAccessibleName(windowTitle());
    m_text->setOpenLinks(false);
    m_text->document()->setDocumentMargin(Px(14));
    m_text->document()->setIndentWidth(Px(20));
    auto* buttons = new QDialogButtonBox(this);
    const QPushButton* folder = buttons->addButton(tr("Open the folder"), QDialogButtonBox::ActionRole);
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole)->setDefault(true);
    auto* column = new QVBoxLayout(this);
    column->addWidget(m_text);
    column->addWidget(buttons);
    resize(QSize(kDetailsWidth.rounded(), kDetailsHeight.rounded()).boundedTo(parent->window()->size()));
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(folder, &QPushButton::clicked, this,
            [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_session->folder())); });
    connect(m_session, &StudySession::changed, this, &StudyDetails::refresh);
    refresh();
}

void StudyDetails::refresh()
{
    if (!m_session->hasResults()) {
        return reject();
    }
    const gossip::Study& study = *m_session->study();
    const int scrolled = m_text->verticalScrollBar()->value();
    m_text->setHtml(detailsHeading(tr("Evidence")) + detailsList(gossip::studyEvidence(study)) +
                    detailsHeading(tr("Limitations")) + detailsList(gossip::studyLimitations(study)) +
                    detailsHeading(tr("Data")) + dataHtml() + detailsHeading(tr("Settings")) + settingsHtml() +
                    detailsHeading(tr("Folder")) +
                    QStringLiteral("<p>%1</p>").arg(QDir::toNativeSeparators(m_session->folder()).toHtmlEscaped()));
    m_text->verticalScrollBar()->setValue(scrolled);
}

QString StudyDetails::dataHtml() const
{
    const gossip::StudyData& counts = m_session->study()->data;
    QList<QStringList> rows = {{tr("Class")}};
    for (const std::string& name : counts.classes) {
        rows << QStringList(classText(name, counts.classes));
    }
    const auto addColumn = [&rows](const QString& title, const std::vector<std::uint64_t>& byClass) {
        rows[0] << title;
        for (std::size_t i = 0; i + 1 < std::size_t(rows.size()); ++i) {
            rows[qsizetype(i + 1)] << QLocale().toString(qulonglong(i < byClass.size() ? byClass[i] : 0));
        }
    };
    for (std::size_t site = 0; site < std::min(counts.sites.size(), counts.training.size()); ++site) {
        addColumn(tr("Training: %1").arg(QString::fromStdString(counts.sites[site])), counts.training[site]);
    }
    addColumn(tr("Validation"), counts.validation);
    addColumn(tr("Test"), counts.test);
    return detailsTable(rows) + detailsList(counts.warnings);
}

QString StudyDetails::settingsHtml() const
{
    const gossip::Study& study = *m_session->study();
    const gossip::StudyPage page = gossip::studyPage(study);
    QList<QStringList> rows = {{QString()}, {tr("Protocol")}};
    std::vector<gossip::Scenario> scenarios;
    for (std::size_t arm = 0; arm < study.arms.size(); ++arm) {
        scenarios.push_back(study.arms[arm].scenario);
        rows[0] << engineText(page.columns[arm]);
        rows[1] << protocolText(scenarios.back().protocol.id);
    }
    const std::vector<std::string> differing = gossip::differingKeys(scenarios);
    for (const gossip::FieldInfo& field : gossip::scenarioFields()) {
        const auto isIn = [&field](const std::vector<std::string>& paths) {
            return std::find(paths.begin(), paths.end(), field.path) != paths.end();
        };
        const bool isMain = field.path == "model.backbone"
                                ? !study.scenario.model.backbone.empty()
                                : isIn(kMainSettingPaths) && gossip::fieldValue(scenarios.front(), field.path) != "0";
        if (field.path != "protocol.id" && (isMain || isIn(differing))) {
            rows << QStringList(engineText(gossip::keyLabel(field.path)));
            for (const gossip::Scenario& scenario : scenarios) {
                rows.back() << engineText(gossip::valueLabel(field.path, gossip::fieldValue(scenario, field.path)));
            }
        }
    }
    return detailsTable(rows);
}

}  // namespace gossip::ui
