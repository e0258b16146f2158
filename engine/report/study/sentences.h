// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

namespace gossip::report {

/// Collects sentences into one text.
class Sentences {
public:
    /// Adds \p next, unless it is empty.
    void add(const LocalizedText& next)
    {
        if (m_text.text.empty()) {
            m_text = next;
        } else if (!next.text.empty()) {
            m_text = LocalizedText{GOSSIP_TEXT("%1 %2"), {m_text, next}};
        }
    }
    void add(const char* text, std::vector<TextArgument> arguments = {})
    {
        add(LocalizedText{text, std::move(arguments)});
    }

    [[nodiscard]] const LocalizedText& text() const { return m_text; }

private:
    LocalizedText m_text;
};

inline LocalizedText fixedSentence(const char* text)
{
    return {text, {}};
}

}  // namespace gossip::report
