// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/provenance.h"

#include "engine/core/json/json_document.h"
#include "engine/core/version.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/parser.h"

#include <nlohmann/json.hpp>

namespace gossip {

namespace {

/// Converts \p json to one line of ASCII that needs no further escaping in JSON or XML.
std::string toEmbeddableJson(const std::string& json)
{
    const std::string line = nlohmann::ordered_json::parse(json).dump(-1, ' ', true);
    std::string plain;
    plain.reserve(line.size());
    for (const char c : line) {  // These characters occur only inside strings, where JSON allows such escapes.
        if (c == '<') {
            plain += "\\u003c";
        } else if (c == '>') {
            plain += "\\u003e";
        } else if (c == '&') {
            plain += "\\u0026";
        } else {
            plain += c;
        }
    }
    return plain;
}

}  // namespace

std::string provenanceJson(const Scenario& resolved, const std::string& folder)
{
    const std::string scenario = toEmbeddableJson(toPortableJson(resolved, folder.empty() ? "." : folder));
    return "{\"" + std::string(kProvenanceName) + "\":\"" + programVersion() + "\",\"scenario\":" + scenario + "}";
}

std::string provenanceXmp(std::string_view document)
{
    // The id is the constant that the XMP specification prescribes for every packet.
    return R"(<?xpacket begin="" id="W5M0MpCehiHzreSzNTczkc9d"?>)"
           R"(<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">)"
           R"(<rdf:Description rdf:about="" xmlns:lab="urn:gossiplab:"><lab:gossiplab>)" +
           std::string(document) + R"(</lab:gossiplab></rdf:Description></rdf:RDF></x:xmpmeta><?xpacket end="w"?>)";
}

std::optional<Scenario> scenarioInProvenance(std::string_view document)
{
    const Result<Json> json = parseStrictJson(document);
    if (!json || !json->contains("scenario")) {
        return std::nullopt;
    }
    const Result<Scenario> parsed = parseScenario(json->at("scenario").dump());
    if (!parsed) {
        return std::nullopt;
    }
    return *parsed;
}

}  // namespace gossip
