// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/export_panel.h"

#include "ui/common/confusion_model.h"
#include "ui/common/csv_bom.h"
#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/role.h"
#include "ui/plot/accuracy_chart.h"
#include "ui/plot/divergence_chart.h"
#include "ui/plot/loss_chart.h"
#include "ui/plot/time_axis.h"
#include "ui/plot/traffic_chart.h"
#include "ui/session/run_session.h"
#include "ui/session/scenario_io.h"

#include <gossip/export/run_export.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/model_io/model_file.h>
#include <gossip/protocols/catalog.h>

#include <QApplication>
#include <QComboBox>
#include <QDesktopServices>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>
#include <QUrl>
#include <QVBoxLayout>

#include <algorithm>
#include <array>
#include <utility>

namespace gossip::ui {

namespace {

bool copyTable(QFile& from, QFile& to)
{
    constexpr qint64 kChunkBytes = 1 << 20;
    bool written = to.write(csvByteOrderMark()) >= 0;
    while (written && !from.atEnd()) {
        const QByteArray chunk = from.read(kChunkBytes);
        written = !chunk.isEmpty() && to.write(chunk) == chunk.size();
    }
    return written && to.flush();
}

/// Copies all CSV files and the scenario. Returns an error message, or an empty string on success.
QString copyCsv(const QString& from, const QString& to)
{
    if (QDir(to).exists() && !QDir(to).isEmpty()) {
        return ExportPanel::tr("%1 is not empty. Choose another folder.").arg(QDir::toNativeSeparators(to));
    }
    if (!QDir().mkpath(to)) {
        return ExportPanel::tr("Cannot create the folder %1. Choose a writable location.")
            .arg(QDir::toNativeSeparators(to));
    }
    const QStringList files = QDir(from).entryList({QStringLiteral("*.csv")}, QDir::Files);
    if (files.isEmpty()) {
        return ExportPanel::tr("The run folder %1 no longer contains any CSV files.")
            .arg(QDir::toNativeSeparators(from));
    }
    for (const QString& name : files) {
        QFile file(from + QLatin1Char('/') + name);
        QFile copy(to + QLatin1Char('/') + name);
        if (!file.open(QIODevice::ReadOnly) || !copy.open(QIODevice::WriteOnly) || !copyTable(file, copy)) {
            const QFile& failed = copy.error() != QFileDevice::NoError ? copy : file;
            return ExportPanel::tr("Cannot write %1: %2.").arg(name, failed.errorString());
        }
    }
    // The scenario records where the tables come from and lets the folder be opened as a run.
    QString error;
    const std::optional<gossip::Scenario> scenario = readScenario(from, &error);
    return scenario && writeScenario(*scenario, to + QLatin1String("/scenario.json"), &error) ? QString() : error;
}

/// Writes the good class and the threshold into a model file. Does nothing if the rule has no good class.
gossip::Result<void> writeInspectionRule(const gossip::InspectionRule& rule, const std::string& path)
{
    return rule.goodClass.empty() ? gossip::Result<void>() : gossip::ModelFile::setInspection(path, rule);
}

/// Returns \p folder or, if it already holds files with this suffix, a numbered sibling that does not.
QString unusedExportFolder(const QString& suffix, const QString& folder)
{
    QString candidate = folder;
    for (int n = 2; !QDir(candidate).entryList({QLatin1String("*.") + suffix}, QDir::Files).isEmpty(); ++n) {
        candidate = QStringLiteral("%1-%2").arg(folder).arg(n);
    }
    return candidate;
}

}  // namespace

/// Off-screen charts of the whole run, used only for export. The visible charts may meanwhile show another scenario or
/// a zoomed time range.
struct ExportPanel::Charts {
    TimeAxis axis;
    AccuracyChart accuracy{&axis};
    DivergenceChart divergence{&axis};
    LossChart loss{&axis};
    TrafficChart traffic{&axis};
    std::array<TimeChart*, 4> all{&accuracy, &divergence, &loss, &traffic};
};

ExportPanel::ExportPanel(RunSession* run, QWidget* parent)
    : QWidget(parent),
      m_run(run),
      m_modelLabel(new QLabel(this)),
      m_model(new QComboBox(this)),
      m_evaluate(new QPushButton(this)),
      m_exportModelButton(new QPushButton(this)),
      m_metricsButton(new QPushButton(this)),
      m_chartsButton(new QPushButton(this)),
      m_metricsMenu(new QMenu(this)),
      m_chartsMenu(new QMenu(this)),
      m_folder(new QPushButton(this)),
      m_progress(new QProgressBar(this)),
      m_status(new QLabel(this))
{
    const std::pair<QWidget*, const char*> names[] = {
        {m_model, "exportModelChoice"},     {m_evaluate, "evaluateNow"},      {m_exportModelButton, "exportOnnx"},
        {m_metricsButton, "exportFigures"}, {m_chartsButton, "exportCharts"}, {m_folder, "openFolder"}};
    for (const auto& [widget, name] : names) {
        widget->setObjectName(QLatin1String(name));
    }
    makeLayout();
    connect(m_evaluate, &QPushButton::clicked, this, &ExportPanel::evaluateNow);
    connect(m_exportModelButton, &QPushButton::clicked, this, &ExportPanel::promptModelExport);
    connect(m_model, &QComboBox::currentIndexChanged, this, &ExportPanel::refresh);
    m_metricsButton->setMenu(m_metricsMenu);
    m_chartsButton->setMenu(m_chartsMenu);
    connect(m_folder, &QPushButton::clicked, this,
            [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_run->folder())); });
    connect(&m_job, &BackgroundJob::busyChanged, this, &ExportPanel::refresh);
    connect(m_run, &RunSession::started, m_status, &QLabel::clear);  // The status referred to another run.
    connect(m_run, &RunSession::ended, m_status, &QLabel::clear);    // The model has been trained further since.
    connect(m_run, &RunSession::started, this, &ExportPanel::resetCharts);
    connect(m_run, &RunSession::updated, this, [this](const gossip::RunUpdate& update) {
        if (m_charts) {
            std::for_each(m_charts->all.begin(), m_charts->all.end(), [&](TimeChart* chart) { chart->apply(update); });
        }
    });
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
    refresh();
}

ExportPanel::~ExportPanel() = default;

void ExportPanel::resetCharts()
{
    if (!m_charts) {
        m_charts = std::make_unique<Charts>();
    }
    m_charts->axis.clear();
    m_charts->accuracy.setDataset(m_run->dataset());
    m_charts->traffic.setDataset(m_run->dataset());
    for (TimeChart* chart : m_charts->all) {
        chart->setScenario(m_run->scenario());
    }
}

void ExportPanel::makeLayout()
{
    m_progress->setRange(0, 0);
    m_progress->setFixedWidth(120);
    m_progress->setTextVisible(false);
    m_status->setWordWrap(true);
    m_status->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_modelLabel->setBuddy(m_model);
    m_model->setMinimumWidth(130);
    auto* row = new QHBoxLayout;
    row->setSpacing(6);
    for (QWidget* part : std::initializer_list<QWidget*>{m_modelLabel, m_model, m_evaluate, m_exportModelButton}) {
        row->addWidget(part);
    }
    row->addSpacing(8);
    for (QWidget* part : std::initializer_list<QWidget*>{m_metricsButton, m_chartsButton, m_folder}) {
        row->addWidget(part);
    }
    row->addStretch();
    auto* statusRow = new QHBoxLayout;
    statusRow->addWidget(m_progress);
    statusRow->addWidget(m_status, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addLayout(row);
    column->addLayout(statusRow);
}

void ExportPanel::setAdvanced(bool advanced)
{
    m_isAdvanced = advanced;
    m_metricsButton->setVisible(advanced);
    m_chartsButton->setVisible(advanced);
    refresh();
}

void ExportPanel::refresh()
{
    fillModels();  // The available actions depend on the chosen model.
    // Disabling the focused button would pass the focus to the next widget, such as a price field.
    QWidget* const focused = QApplication::focusWidget();
    if (m_job.isBusy() && focused != nullptr && isAncestorOf(focused)) {
        m_focused = focused;
        setFocus();
    }
    const bool hasRun = m_run->hasRun() && !m_job.isBusy();
    const bool hasModels = m_run->engineRun() != nullptr && !m_job.isBusy();
    const bool trains = m_run->scenario().workload == gossip::Workload::training;
    const bool hasFolder = hasRun && !m_run->folder().isEmpty();
    const bool showsChoice = trains && (m_isAdvanced || m_model->currentIndex() > 0);
    m_modelLabel->setVisible(showsChoice);
    m_model->setVisible(showsChoice);
    m_evaluate->setVisible(trains && (showsChoice || m_run->isActive()));
    m_exportModelButton->setVisible(trains);
    m_model->setEnabled(hasModels || (hasRun && m_model->count() > 1));
    // The best model so far has already been evaluated.
    m_evaluate->setEnabled(hasModels && chosenModel().worker != gossip::ModelChoice::kBest);
    m_exportModelButton->setEnabled(hasModels || (hasRun && !modelFile().isEmpty()));
    m_metricsButton->setEnabled(hasFolder);
    m_folder->setEnabled(hasFolder);
    m_chartsButton->setEnabled(hasRun && m_charts);
    m_progress->setVisible(m_job.isBusy());
    if (!m_job.isBusy() && m_focused && hasFocus()) {
        std::exchange(m_focused, nullptr)->setFocus();
    }
}

QString ExportPanel::modelFile() const
{
    return m_run->engineRun() == nullptr && !m_run->folder().isEmpty()
               ? QString::fromStdString(gossip::modelFileIn(m_run->folder().toStdString(), chosenModel()))
               : QString();
}

gossip::ModelChoice ExportPanel::chosenModel() const
{
    return {m_model->count() > 0 ? m_model->currentData().toInt() : gossip::ModelChoice::kOutput};
}

void ExportPanel::fillModels()
{
    const gossip::Scenario& scenario = m_run->scenario();
    const bool ofFolder = m_run->hasRun() && m_run->engineRun() == nullptr;  // A run folder holds no local models.
    const int workers = ofFolder ? 0 : gossip::effectiveWorkerCount(scenario);
    const int chosen = std::max(0, m_model->currentIndex());
    const gossip::Summary* summary = m_run->summary();
    const bool isAlone = summary != nullptr ? summary->evaluatedWorker.has_value() : gossip::trainsAlone(scenario);
    QStringList names{isAlone ? tr("First worker's model") : tr("Averaged model")};
    const bool hasBest = ofFolder ? summary != nullptr && summary->usedValidation &&
                                        QFileInfo::exists(m_run->folder() + QLatin1String("/best.onnx"))
                                  : m_run->dataset() && m_run->dataset()->validation.count() > 0;
    if (hasBest) {
        names << tr("Best on validation data");
    }
    const int firstWorker = int(names.size());
    for (int worker = 0; worker < workers; ++worker) {
        names << workerText(scenario, worker);
    }
    QStringList shown;
    for (int i = 0; i < m_model->count(); ++i) {
        shown << m_model->itemText(i);
    }
    if (names == shown) {
        return;
    }
    const QSignalBlocker blocker(m_model);
    m_model->clear();
    for (int i = 0; i < int(names.size()); ++i) {
        const int other = i == 0 ? gossip::ModelChoice::kOutput : gossip::ModelChoice::kBest;
        m_model->addItem(names[i], i < firstWorker ? other : i - firstWorker);
    }
    m_model->setCurrentIndex(std::min(chosen, m_model->count() - 1));
}

QString ExportPanel::statusText() const
{
    return m_status->text();
}

void ExportPanel::showStatus(const QString& message, bool success)
{
    m_status->setText(message);
    setRole(m_status, success ? QStringLiteral("muted") : QStringLiteral("error"));
}

void ExportPanel::startJob(const QString& message, const BackgroundJob::Work& work)
{
    showStatus(message, true);
    if (!m_job.start(work)) {
        showStatus(tr("Another export is in progress. Try again in a moment."), false);
    }
}

void ExportPanel::focusExportButton()
{
    m_exportModelButton->setFocus(Qt::ShortcutFocusReason);
}

void ExportPanel::evaluateNow()
{
    const std::shared_ptr<gossip::Run> watched = m_run->engineRun();
    if (!watched) {
        return;
    }
    const gossip::ModelChoice choice = chosenModel();
    const QString name = m_model->currentText();
    const gossip::Metric metric = m_run->scenario().evaluation.metric;
    startJob(tr("%1: evaluating on the full test set…").arg(name),
             [this, watched, choice, name, metric]() -> BackgroundJob::Completion {
                 auto evaluation = watched->evaluate(choice, {.probabilities = true});
                 return [this, evaluation = std::move(evaluation), choice, name, metric] {
                     if (!evaluation) {
                         return showStatus(engineText(evaluation.error()), false);
                     }
                     showStatus(tr("%1: %2 on all %3 test samples.")
                                    .arg(name, scoreText(gossip::scoreOf(*evaluation, metric), metric),
                                         QLocale().toString(qulonglong(totalImageCount(evaluation->confusion)))),
                                true);
                     Q_EMIT evaluated(*evaluation, choice.worker);
                 };
             });
}

void ExportPanel::exportModel(const QString& path)
{
    const std::shared_ptr<gossip::Run> watched = m_run->engineRun();
    const gossip::ModelChoice choice = chosenModel();
    const std::string saved = watched ? std::string() : modelFile().toStdString();
    const QString target = QDir::toNativeSeparators(path);
    const gossip::InspectionRule rule = m_ruleProvider ? m_ruleProvider() : gossip::InspectionRule();
    startJob(tr("Exporting the model…"), [this, watched, choice, saved, rule, target]() -> BackgroundJob::Completion {
        const std::string file = target.toStdString();
        const bool isOnnx = !target.endsWith(QLatin1String(".safetensors"), Qt::CaseInsensitive);
        gossip::Result<void> written =
            watched ? watched->exportModel(file, choice) : gossip::ModelFile::convert(saved, file);
        if (written && isOnnx) {
            written = writeInspectionRule(rule, file);
        }
        return [this, written, isOnnx, target] {
            if (!written) {
                return showStatus(engineText(written.error()), false);
            }
            showStatus(isOnnx ? tr("Saved the model to %1. In the same folder, %2.json describes its input and the "
                                   "Python script %2.py runs it.")
                                    .arg(target, QFileInfo(target).fileName())
                              : tr("Saved the model to %1.").arg(target),
                       true);
        };
    });
}

void ExportPanel::exportCsv(const QString& folder)
{
    const QString from = m_run->folder();
    startJob(tr("Exporting the metrics…"), [this, from, folder]() -> BackgroundJob::Completion {
        const QString error = copyCsv(from, folder);
        return [this, error, folder] {
            showStatus(error.isEmpty() ? tr("Saved the metrics to %1.").arg(QDir::toNativeSeparators(folder)) : error,
                       error.isEmpty());
        };
    });
}

void ExportPanel::exportFile(const QString& path)
{
    const std::string from = m_run->folder().toStdString();
    startJob(tr("Writing the file…"), [this, from, path]() -> BackgroundJob::Completion {
        const auto written = gossip::exportFolder(from, path.toStdString());
        return [this, written, path] {
            if (!written) {
                return showStatus(engineText(written.error()), false);
            }
            QString message = tr("Saved to %1.").arg(QDir::toNativeSeparators(path));
            for (const gossip::LocalizedText& note : *written) {
                message += QLatin1Char(' ') + engineText(note);
            }
            showStatus(message, true);
        };
    });
}

void ExportPanel::exportCharts(const QString& wanted, const QString& suffix)
{
    if (!m_charts) {
        return;
    }
    const QString folder = unusedExportFolder(suffix, wanted);
    if (!QDir().mkpath(folder)) {
        return showStatus(
            tr("Cannot create the folder %1. Choose a writable location.").arg(QDir::toNativeSeparators(folder)),
            false);
    }
    // Charts are widgets and can only be painted on the GUI thread. Each takes tens of milliseconds.
    for (TimeChart* chart : m_charts->all) {
        const QString path = QStringLiteral("%1/%2.%3").arg(folder, fileNameFromTitle(chart->name()), suffix);
        const bool written = suffix == QLatin1String("svg")   ? chart->saveSvg(path)
                             : suffix == QLatin1String("pdf") ? chart->savePdf(path)
                                                              : chart->savePng(path);
        if (!written) {
            return showStatus(tr("Cannot write %1. Choose a writable folder.").arg(QDir::toNativeSeparators(path)),
                              false);
        }
    }
    showStatus(tr("Saved the charts to %1.").arg(QDir::toNativeSeparators(folder)), true);
}

}  // namespace gossip::ui
