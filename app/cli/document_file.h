// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/report.h>

#include <functional>
#include <string>

namespace gossip::cli {

using MakeDocument = std::function<Result<report::Document>(const std::string& language)>;

/// Sets a document in type, once it is clear that this build can and that \p file may be called so.
/// \param language  empty: the system's. \return the exit code
int writeDocument(const std::string& file, const std::string& language, const MakeDocument& make);

}  // namespace gossip::cli
