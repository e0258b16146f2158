// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/provenance.h"

#include "engine/core/checksum.h"
#include "engine/core/json/json_document.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/text/utf8.h"
#include "engine/core/version.h"
#include "engine/run/scenario/effective_settings.h"
#include "engine/run/scenario/parser.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <charconv>

namespace gossip {

namespace {

constexpr std::size_t kMaxProvenanceStringLength = 40;

/// Converts \p json to one line of ASCII that needs no further escaping in JSON or XML.
std::string toEmbeddableJson(const std::string& json)
{
    const std::string line = nlohmann::ordered_json::parse(json).dump(-1, ' ', true);
    std::string plain;
    plain.reserve(line.size());
    for (const char c : line) {  // These characters occur only inside strings, where JSON allows such escapes.
        plain += c == '<' ? "\\u003c" : c == '>' ? "\\u003e" : c == '&' ? "\\u0026" : std::string(1, c);
    }
    return plain;
}

std::string provenanceChecksum(std::string_view version, std::string_view scenario)
{
    return formatChecksum(checksum(scenario, checksum(version)));
}

/// Parses a version such as "0.2.0". Missing or non-numeric components count as 0.
std::array<int, 3> parseVersion(std::string_view version)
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
    const std::string scenario = toEmbeddableJson(toPortableJson(resolved, folder.empty() ? "." : folder));
    return "{\"" + std::string(kProvenanceName) + "\":\"" + programVersion() + "\",\"checksum\":\"" +
           provenanceChecksum(programVersion(), scenario) + "\",\"scenario\":" + scenario + "}";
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
    Result<scenario::Json> json = scenario::parseStrictJson(document);
    const auto isShortText = [&json](const char* key) {
        const scenario::Json& value = (*json)[key];
        return value.is_string() && value.get<std::string>().size() <= kMaxProvenanceStringLength;
    };
    if (!json || !json->contains("scenario") || !isShortText(kProvenanceName) || !isShortText("checksum")) {
        return error(GOSSIP_TEXT("Its embedded scenario was modified and can no longer be read."));
    }
    Provenance found;
    found.version = json->at(kProvenanceName).get<std::string>();
    const auto written = json->at("checksum").get<std::string>();
    const std::string text = toEmbeddableJson(json->at("scenario").dump());
    const bool isNewer = parseVersion(found.version) > parseVersion(programVersion());
    Result<Scenario> scenario = parseScenario(text);
    if (!scenario && isNewer) {
        return error(GOSSIP_TEXT("It was created by Gossip Lab %1, which is newer than this version (%2): %3"),
                     {truncateForDisplay(found.version, kMaxProvenanceStringLength), programVersion(),
                      scenario.error().message});
    }
    if (!scenario) {
        return error(GOSSIP_TEXT("Its scenario cannot be read: %1"), {scenario.error().message});
    }
    found.scenario = std::move(*scenario);
    makePathsAbsolute(found.scenario, folder);
    using State = Provenance::State;
    found.state = written != provenanceChecksum(found.version, text) ? State::changed
                  : isNewer                                          ? State::fromNewerVersion
                                                                     : State::unchanged;
    return found;
}

std::optional<LocalizedText> provenanceWarning(const Provenance& provenance)
{
    switch (provenance.state) {
    case Provenance::State::unchanged:
        break;
    case Provenance::State::changed:
        return LocalizedText{GOSSIP_TEXT("The scenario in this file was modified after Gossip Lab wrote it."), {}};
    case Provenance::State::fromNewerVersion:
        return LocalizedText{
            GOSSIP_TEXT("This file was created by Gossip Lab %1, which is newer than this version (%2)."),
            {truncateForDisplay(provenance.version, kMaxProvenanceStringLength), programVersion()}};
    }
    return std::nullopt;
}

}  // namespace gossip
