// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/mpi_module.h"

#include "engine/core/system/process.h"

#include <dlfcn.h>

#include <cstdlib>
#include <filesystem>
#include <string>

namespace gossip::cli {
namespace {

int numberInEnvironment(const char* name)
{
    const char* value = std::getenv(name);
    return value == nullptr ? 0 : int(std::strtol(value, nullptr, 10));
}

}  // namespace

int launchedRanks()
{
    if (const int ranks = numberInEnvironment("OMPI_COMM_WORLD_SIZE"); ranks > 0) {
        return ranks;
    }
    const int tasks = numberInEnvironment("SLURM_STEP_NUM_TASKS");
    return tasks > 1 ? tasks : 0;
}

Result<std::unique_ptr<RankLink>> openMpiLink()
{
    const std::filesystem::path prefix = std::filesystem::path(resourceFolder()).parent_path().parent_path();
    const std::string path = (prefix / "lib" / "gossiplab" / "gossiplab-mpi.so").string();
    // The plugins of MPI need its symbols to be global. The module is never unloaded.
    void* handle = ::dlopen(path.c_str(), RTLD_NOW | RTLD_GLOBAL);
    void* entry = handle == nullptr ? nullptr : ::dlsym(handle, "gossiplabOpenMpiLink");
    if (entry == nullptr) {
        const char* cause = ::dlerror();
        return error("MPI is not available; install the package gossiplab-mpi, or build Gossip Lab with OpenMPI (%1)",
                     {cause == nullptr ? "" : cause});
    }
    const int launched = launchedRanks();
    std::unique_ptr<RankLink> link(reinterpret_cast<RankLink* (*)()>(entry)());
    if (link->size() != launched) {
        return error("%1 tasks were started, but MPI has connected %2; with srun, add --mpi=pmix",
                     {std::to_string(launched), std::to_string(link->size())});
    }
    return link;
}

}  // namespace gossip::cli
