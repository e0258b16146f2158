// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/run/run_setup.h"
#include "engine/run/workers/resume_point.h"

#include <cstdint>
#include <string>
#include <string_view>

/// Reads the checkpoints of earlier versions, so that no other code has to know their formats. A run keeps its models,
/// steps, traffic, faults and scores. The state of its protocol is skipped without being parsed, so a protocol can
/// change freely. A run on several PCs resumes only while its leader lives, and so never in a later version.
namespace gossip {

struct EarlierCheckpoint {
    std::string_view state;  ///< All that follows the header and the version.
    int version = 0;
    std::uint32_t layout = 0;  ///< See CheckpointHeader.
};

struct MigratedCheckpoint {
    ResumePoint resumePoint;
    std::string records;  ///< An archive of what RunEngine saves after the scheduler, in today's format.
};

/// Converts the state of the run \p setup. The error says what is wrong with it. Thread-safe.
Result<MigratedCheckpoint> migrateCheckpoint(const EarlierCheckpoint& earlier, const RunSetup& setup);

}  // namespace gossip
