// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/proposal/inspect.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/spec/scenario.h"
#include "engine/study/study.h"
#include "ui/common/background_job.h"
#include "ui/data/earlier_studies.h"
#include "ui/data/import/example_images.h"
#include "ui/data/import/import_settings.h"

#include <QObject>
#include <QStringList>

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

/// The state of checking a user's data: the settings, what the import makes of them, and the earlier settings. Every
/// change of the settings is stored at once. Except for setFalseAlarmRate() and choose(), it also starts another
/// inspection, which reads the data, reports on them and proposes a scenario. The data are read with the latest
/// corrections that the user has made in a study of them.
///
/// Threading: lives on the GUI thread. Inspections run on a background thread, one at a time.
class ImportSession : public QObject {
    Q_OBJECT
public:
    /// \param backbone  Images are trained with it if it is installed, until the user chooses another model.
    explicit ImportSession(std::string backbone, QObject* parent = nullptr);

    /// Starts importing the data at \p path, with the settings that the user last gave them or else proposed ones.
    /// \param folders  The subfolders to use as classes; empty for all.
    void openPath(const QString& path, const QStringList& folders = {});
    void close() { reset({}); }
    void rescan();  ///< Reads the files again and keeps the settings.
    void cancel();  ///< Takes back the latest change or, if there is none, closes the data.
    void undo();    ///< Takes back the latest change, if there is one.

    /// Returns true if the data were opened with the user's earlier settings, and those have not been given up.
    [[nodiscard]] bool hasEarlierSettings() const { return m_hasEarlierSettings; }
    void useProposedSettings();
    /// Returns the study that holds the latest corrections of these data.
    [[nodiscard]] const std::optional<EarlierStudy>& correctedStudy() const { return m_correctedStudy; }
    [[nodiscard]] bool appliesCorrections() const;
    void setAppliesCorrections(bool applies);  ///< There must be a correctedStudy().
    void refreshCorrections();                 ///< Reads the data again if their corrections have changed.

    /// Returns the input of the inspection, in which only `dataset` and the backbone count. A study uses scenario().
    [[nodiscard]] const Scenario& requested() const { return m_settings.requested; }
    [[nodiscard]] QString path() const { return QString::fromStdString(requested().dataset.path); }
    [[nodiscard]] bool isEmpty() const { return requested().dataset.path.empty(); }
    [[nodiscard]] bool isInspecting() const { return m_isInspecting; }
    [[nodiscard]] bool canUndo() const { return !m_history.empty(); }
    /// Returns why the latest inspection failed, or an empty string if it did not.
    [[nodiscard]] const QString& failure() const { return m_failure; }
    /// Returns how the source is read. This is often known even after a failure.
    [[nodiscard]] const datasets::Layout& layout() const { return m_layout; }
    /// Returns the result of the latest successful inspection, or null if there is none. Its `files` are set only for
    /// images, which is how callers tell them from a table.
    [[nodiscard]] const ImportPtr& found() const { return m_found; }
    /// Returns true if found() matches the settings.
    [[nodiscard]] bool isReady() const { return m_found && !m_isInspecting && m_failure.isEmpty(); }
    /// Returns true if the data are ready and every open question has a safe answer.
    [[nodiscard]] bool canStart() const;
    /// Returns true if the data are images and the backbone is not installed.
    [[nodiscard]] bool offersBackbone() const;
    /// Returns the proposal with the user's choices. There must be a found().
    [[nodiscard]] Scenario scenario() const;
    [[nodiscard]] ExampleImages& examples() { return m_examples; }

    [[nodiscard]] double falseAlarmRate() const { return m_settings.falseAlarmRate; }
    void setFalseAlarmRate(double rate);
    void setImport(const ImportSpec& import);
    /// Sets the area of the images that is used. If the image size was proposed for a backbone, it is proposed again
    /// for that area. There must be a found().
    void setCrop(const ImageArea& crop);
    /// Applies assignments to keys of `dataset` as `--set` does. On error, nothing changes.
    Result<void> assign(const std::vector<std::string>& assignments);
    /// Switches the whole recipe to \p backbone, or to training from scratch if it is empty. There must be a found().
    void setBackbone(const std::string& backbone);
    /// Replaces a proposed value outside `dataset`. There must be a found(). On error, nothing changes.
    Result<void> choose(const std::string& key, const std::string& json);

Q_SIGNALS:
    void changed();
    void edited();     ///< Other data or other settings have been chosen. It is followed by changed().
    void inspected();  ///< found(), layout() or failure() have been replaced. It is followed by changed().
    void progressed(int percent);

private:
    void reset(ImportSettings settings);
    void change(ImportSettings next);
    void noteEdit();
    void requestInspection();
    void startInspection();
    datasets::LoadProgress progressReporter(const std::stop_token& stop);
    void finish(Result<datasets::ImportResult> outcome, const datasets::Layout& sourceLayout);

    std::string m_backbone;
    ImportSettings m_proposed;  ///< The settings that the source has without any change by the user.
    ImportSettings m_settings;
    std::vector<ImportSettings> m_history;  ///< The settings before each change, for undo().
    bool m_hasEarlierSettings = false;
    std::optional<EarlierStudy> m_correctedStudy;
    std::shared_ptr<Importer> m_importer;  ///< Only the running task may call it.
    /// True while a result for the current settings is due. It differs from m_job.isBusy() after close(), when the
    /// stopped task may still be running.
    bool m_isInspecting = false;
    ImportPtr m_found;
    datasets::Layout m_layout;
    QString m_failure;
    ExampleImages m_examples;
    BackgroundJob m_job;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui
