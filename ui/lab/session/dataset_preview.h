// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"
#include "ui/common/background_job.h"

#include <QObject>

namespace gossip::ui {

class DatasetLoader;

/// Loads the data of the Lab's settings in the background, so that the map has images before the first run. The user's
/// own data can take minutes to load, so only built-in data has a preview.
///
/// Threading: GUI thread only.
class DatasetPreview : public QObject {
    Q_OBJECT
public:
    /// \param loader  Must outlive this object.
    explicit DatasetPreview(DatasetLoader& loader) : m_loader(loader) {}

    /// Replaces dataset() with the data of \p scenario, unless they are the same.
    void load(const Scenario& scenario);
    /// Null while loading, if loading has failed, and if the scenario has no preview.
    [[nodiscard]] const DatasetPtr& dataset() const { return m_dataset; }
    /// Returns true if \p scenario has a preview, and loading has not finished.
    [[nodiscard]] bool isLoadingFor(const Scenario& scenario) const;

Q_SIGNALS:
    void finished();  ///< Also emitted if there is no preview.

private:
    DatasetLoader& m_loader;
    DatasetSpec m_spec;
    DatasetPtr m_dataset;
    BackgroundJob m_job;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui
