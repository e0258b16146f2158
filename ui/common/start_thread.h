// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/engine_text.h"

#include <gossip/core/process.h>

#include <QString>

#include <system_error>
#include <thread>
#include <utility>

namespace gossip::ui {

/// Starts \p work on \p thread.
/// \return An empty string on success, or a translated error message if the system cannot create the thread.
template <class Work>
QString startThread(std::jthread& thread, Work&& work)
{
    try {
        thread = std::jthread(std::forward<Work>(work));
        return {};
    } catch (const std::system_error&) {
        return engineText(gossip::threadLimitError());
    }
}

}  // namespace gossip::ui
