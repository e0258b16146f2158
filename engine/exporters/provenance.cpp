// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/provenance.h>

#include "core/checksum.h"
#include "core/version.h"

#include <gossip/data_path.h>
#include <gossip/utf8.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <charconv>

namespace gossip {

namespace {

constexpr std::size_t kLongestWord = 40;

/// The scenario as one line of ASCII that means the same in JSON, XML and HTML.
std::string plainText(const std::string& json)
{
    const std::string line = nlohmann::ordered_json::parse(json).dump(-1, ' ', true);
    std::string plain;
    plain.reserve(line.size());
    for (const char c : line) {  // these stand in texts only, where JSON lets them be written like this
        plain += c == '<' ? "\\u003c" : c == '>' ? "\\u003e" : c == '&' ? "\\u0026" : std::string(1, c);
    }
    return plain;
}

std::string seal(std::string_view version, std::string_view scenario)
{
    return checksumText(checksum(scenario, checksum(version)));
}

/// Takes the document apart without building anything: what is inside is left to parseScenario(), which trusts nobody.
class Cursor {
public:
    explicit Cursor(std::string_view text) : m_left(text) {}

    Cursor& sign(char c)
    {
        skipBlanks();
        m_ok = m_ok && m_left.starts_with(c);
        m_left.remove_prefix(m_ok ? 1 : 0);
        return *this;
    }
    std::string word()
    {
        sign('"');
        const std::size_t end = std::min(m_left.find('"'), m_left.size());
        const std::string found(m_left.substr(0, std::min(end, kLongestWord)));
        m_left.remove_prefix(end);
        sign('"');
        m_ok = m_ok && end <= kLongestWord;
        return found;
    }
    std::string valueOf(std::string_view key)
    {
        m_ok = word() == key && m_ok;
        return sign(':').word();
    }
    /// All that is left but the document's last bracket.
    std::string_view rest()
    {
        skipBlanks();
        const std::size_t end = m_left.rfind('}');
        m_ok = m_ok && end != std::string_view::npos;
        return m_left.substr(0, m_ok ? end : 0);
    }
    [[nodiscard]] bool ok() const { return m_ok; }

private:
    void skipBlanks() { m_left.remove_prefix(std::min(m_left.find_first_not_of(" \t\r\n"), m_left.size())); }
    std::string_view m_left;
    bool m_ok = true;
};

/// "0.2.0" as numbers; what is none counts as 0.
std::array<int, 3> numbersOf(std::string_view version)
{
    std::array<int, 3> numbers{};
    for (int& number : numbers) {
        std::from_chars(version.data(), version.data() + version.size(), number);
        version.remove_prefix(std::min(version.find('.'), version.size()));
        version.remove_prefix(version.empty() ? 0 : 1);
    }
    return numbers;
}

}  // namespace

std::string provenanceJson(const Scenario& resolved, const std::string& folder)
{
    const std::string scenario = plainText(toPortableJson(resolved, folder.empty() ? "." : folder));
    return "{\"" + std::string(kProvenanceName) + "\":\"" + programVersion() + "\",\"checksum\":\"" +
           seal(programVersion(), scenario) + "\",\"scenario\":" + scenario + "}";
}

std::string provenanceXmp(std::string_view document)
{
    return R"(<?xpacket begin="" id="W5M0MpCehiHzreSzNTczkc9d"?>)"
           R"(<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">)"
           R"(<rdf:Description rdf:about="" xmlns:lab="urn:gossiplab:"><lab:gossiplab>)" +
           std::string(document) + R"(</lab:gossiplab></rdf:Description></rdf:RDF></x:xmpmeta><?xpacket end="w"?>)";
}

Result<Provenance> readProvenance(std::string_view document, const std::string& folder)
{
    Cursor in(document);
    Provenance found;
    found.version = in.sign('{').valueOf(kProvenanceName);
    const std::string written = in.sign(',').valueOf("checksum");
    const bool leadsToScenario = in.sign(',').word() == "scenario";
    const std::string_view text = in.sign(':').rest();
    if (!in.ok() || !leadsToScenario) {
        return error(GOSSIP_TEXT("What it says of its scenario was changed and cannot be read any more."));
    }
    const bool isNewer = numbersOf(found.version) > numbersOf(programVersion());
    Result<Scenario> scenario = parseScenario(text);
    if (!scenario && isNewer) {
        return error(GOSSIP_TEXT("It comes from Gossip Lab %1, which is newer than this one (%2): %3"),
                     {shortened(found.version, kLongestWord), programVersion(), scenario.error().str()});
    }
    if (!scenario) {
        return error(GOSSIP_TEXT("Its scenario cannot be read: %1"), {scenario.error().str()});
    }
    found.scenario = std::move(*scenario);
    makePathAbsolute(found.scenario.dataset, folder);
    using State = Provenance::State;
    found.state = written != seal(found.version, text) ? State::changed
                  : isNewer                            ? State::ofNewerVersion
                                                       : State::unchanged;
    return found;
}

std::optional<Message> provenanceWarning(const Provenance& provenance)
{
    switch (provenance.state) {
    case Provenance::State::unchanged:
        break;
    case Provenance::State::changed:
        return Message{GOSSIP_TEXT("The scenario in this file was changed after Gossip Lab had written it."), {}};
    case Provenance::State::ofNewerVersion:
        return Message{GOSSIP_TEXT("This file comes from Gossip Lab %1, which is newer than this one (%2)."),
                       {shortened(provenance.version, kLongestWord), programVersion()}};
    }
    return std::nullopt;
}

}  // namespace gossip
