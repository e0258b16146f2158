// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/run_store/cluster_result.h>
