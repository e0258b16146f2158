// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/import_spec.h"

namespace gossip {

IndirectImportSpec::IndirectImportSpec() : m_value(std::make_unique<ImportSpec>()) {}

IndirectImportSpec::IndirectImportSpec(const IndirectImportSpec& other) : m_value(std::make_unique<ImportSpec>(*other))
{}

IndirectImportSpec& IndirectImportSpec::operator=(const IndirectImportSpec& other)
{
    if (this != &other) {
        *m_value = *other;
    }
    return *this;
}

IndirectImportSpec::~IndirectImportSpec() = default;

}  // namespace gossip
