// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/measured_network.h"
#include "engine/scenario/scenario_document.h"

#include <QObject>
#include <QString>

#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

class LabPcs;

/// What the Lab's next run will be: the experiment that was loaded, the user's changes to it, and the protocol that it
/// races against. It knows nothing of runs. Views connect to LabSession::settingsChanged(), which follows each of the
/// signals here once the session has caught up.
///
/// Threading: GUI thread only.
class LabSettings : public QObject {
    Q_OBJECT
public:
    /// \param pcs  Must outlive this object.
    explicit LabSettings(const LabPcs& pcs) : m_pcs(pcs) {}

    [[nodiscard]] const ScenarioDocument& experiment() const { return m_experiment; }  ///< As it was loaded.
    [[nodiscard]] const ScenarioDocument& document() const { return m_document; }      ///< With the user's changes.
    [[nodiscard]] const Scenario& scenario() const { return m_document.scenario(); }   ///< That of document().
    [[nodiscard]] const LabPcs& pcs() const { return m_pcs; }
    /// Returns the keys that the user has changed, without those that merely follow from the protocol or the number of
    /// workers.
    [[nodiscard]] std::vector<std::string> changedKeys() const;
    /// Returns why neither the next run nor its rival can use the key \p path, translated. It is empty if one can.
    [[nodiscard]] QString whyNoEffect(const std::string& path) const;

    /// Replaces the settings of the next run. The active run is not affected.
    void setDocument(const ScenarioDocument& document);
    /// Like setDocument(), for a change that the map does not depend on. The selected run stays on it.
    void adjustDocument(const ScenarioDocument& document);
    /// Changes one key; see withField(). The gossip probability and the network's losses, latency and bandwidth also
    /// act on the run in progress.
    /// \return A translated error, or an empty string on success.
    QString setField(const std::string& path, const std::string& json);
    /// Like setField(), for all keys that describe \p network. On failure, none of them changes.
    QString setNetwork(const MeasuredNetwork& network);

    /// Returns the protocol that the next run races against. It is empty if the user has chosen none or the run's own,
    /// and if the PCs that the Lab runs on cannot run it.
    [[nodiscard]] std::string rivalProtocol() const;
    void setRivalProtocol(const std::string& id);

    /// Everything that this class holds.
    struct State {
        ScenarioDocument experiment;
        ScenarioDocument document;
        std::string rival = {};  ///< As the user chose it, even if rivalProtocol() is empty.
    };
    [[nodiscard]] State state() const { return {m_experiment, m_document, m_chosenRival}; }
    /// Replaces everything. To also stop and forget the runs, use LabSession::load() or LabSession::restore().
    void setState(const State& state);
    /// Makes the document of a run that is being opened the experiment. The rival stays.
    void adoptExperiment(const ScenarioDocument& experiment);
    /// Writes state() to the application settings.
    void save() const;
    /// Returns what save() last wrote, or nullopt if there is nothing valid.
    [[nodiscard]] static std::optional<State> savedState();

Q_SIGNALS:
    void replaced();  ///< The change may affect the workers or the data that the map shows.
    void adjusted();  ///< The change does not affect the map.
    /// A key has changed that a run in progress can take over, by \p command.
    void liveKeyChanged(const gossip::Fault& command);

private:
    [[nodiscard]] bool canRivalUse(const std::string& path) const;

    const LabPcs& m_pcs;
    ScenarioDocument m_experiment;
    ScenarioDocument m_document;
    std::string m_chosenRival;
};

}  // namespace gossip::ui
