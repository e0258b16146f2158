// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_column.h"

#include <algorithm>
#include <memory_resource>
#include <unordered_map>

namespace gossip::datasets {

TableColumn::TableColumn(std::span<const std::string_view> cells)
{
    // The keys are copies beside their entries, because comparing with a far-off cell of a large table misses the
    // cache.
    std::pmr::monotonic_buffer_resource memory;
    std::pmr::unordered_map<std::string_view, Code> codes({{"", kEmpty}}, 0, &memory);
    m_codes.reserve(cells.size());
    for (const std::string_view cell : cells) {
        auto entry = codes.find(cell);
        if (entry == codes.end()) {
            char* key = static_cast<char*>(memory.allocate(cell.size(), 1));
            entry = codes.emplace(std::string_view(key, cell.copy(key, cell.size())), codeCount()).first;
            m_text += cell;
            m_ends.push_back(std::uint32_t(m_text.size()));
        }
        m_codes.push_back(entry->second);
    }
}

void TableColumn::setNumbers(std::span<const double> numbers)
{
    if (std::ranges::any_of(numbers, [](double number) { return !std::isnan(number); })) {
        m_numbers.reserve(m_codes.size());
        std::ranges::transform(m_codes, std::back_inserter(m_numbers), [numbers](Code code) { return numbers[code]; });
    }
}

}  // namespace gossip::datasets
