// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/mpi_module.h"

#include "engine/core/platform/process.h"
#include "engine/core/platform/system_info.h"

#include <cstdlib>
#include <filesystem>
#include <string>

namespace gossip::cli {
namespace {

/// Returns the number in the environment variable \p name, or 0 if it is not set.
int numberInEnvironment(const char* name)
{
    const char* value = std::getenv(name);
    if (value == nullptr) {
        return 0;
    }
    return int(std::strtol(value, nullptr, 10));
}

}  // namespace

int launchedRanks()
{
    if (const int ranks = numberInEnvironment("OMPI_COMM_WORLD_SIZE"); ranks > 0) {
        return ranks;
    }
    // These are set by Slurm, and by the launchers of MPICH, Intel MPI and MVAPICH.
    for (const char* name : {"SLURM_STEP_NUM_TASKS", "PMI_SIZE", "MPI_LOCALNRANKS", "MV2_COMM_WORLD_SIZE"}) {
        if (const int tasks = numberInEnvironment(name); tasks > 1) {
            return tasks;
        }
    }
    return 0;
}

Result<std::unique_ptr<RankLink>> openMpiLink()
{
    const int launched = launchedRanks();
    const Error unconnected =
        error("This process is one of %1 tasks that MPI has not connected. To train together, start "
              "them with OpenMPI's mpirun or with srun --mpi=pmix. To run each by itself, add --no-mpi.",
              {std::to_string(launched)});
    // OpenMPI's mpirun sets the first variable, and srun --mpi=pmix sets the second. launchedRanks() also counts the
    // tasks of other launchers, so that they get this error and do not each train alone unnoticed.
    if (std::getenv("OMPI_COMM_WORLD_SIZE") == nullptr && std::getenv("PMIX_RANK") == nullptr) {
        return unconnected;  // Without one of its launchers, OpenMPI might abort the process.
    }
    // The resources are in <prefix>/share/gossiplab.
    const std::filesystem::path prefix = std::filesystem::path(resourceFolder()).parent_path().parent_path();
    const std::string path = (prefix / "lib" / "gossiplab" / "gossiplab-mpi.so").string();
    std::string cause;
    void* entry = platform::loadSymbol(path, "gossiplabOpenMpiLink", cause);
    if (entry == nullptr) {
        return error("MPI is not available; install the package gossiplab-mpi, or build Gossip Lab with OpenMPI. To "
                     "run this process by itself, add --no-mpi. (%1)",
                     {cause});
    }
    const auto openLink = reinterpret_cast<RankLink* (*)()>(entry);
    std::unique_ptr<RankLink> link(openLink());
    if (link->size() != launched) {
        return unconnected;
    }
    return link;
}

}  // namespace gossip::cli
