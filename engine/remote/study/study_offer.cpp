// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/study/study_offer.h"

#include "engine/core/archive.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/model_files/trained_model.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/study/folds.h"

#include <set>

namespace gossip {
namespace {

/// The parts of a ConsentText that depend on the kind of data.
struct ConsentWording {
    const char* title;
    const char* stays;
    const char* isSent;
};

constexpr ConsentWording kTableWording{
    .title = GOSSIP_TEXT("%1 asks for a study on your table"),
    .stays = GOSSIP_TEXT("The rows, the file names and the scores."),
    .isSent = GOSSIP_TEXT("Models, class and column names, the categories of text columns, counts and sums, all "
                          "encrypted.")};

constexpr ConsentWording kImageWording{.title = GOSSIP_TEXT("%1 asks for a study on your images"),
                                       .stays = GOSSIP_TEXT("The images, their file names, scores and heat maps."),
                                       .isSent = GOSSIP_TEXT("Models, class names, counts and sums, all encrypted.")};

/// Lists the sites other than \p self. A consent must name all of them, however many there are.
std::string partnerNames(const StudyOffer& offer, const std::string& self)
{
    std::vector<std::string> names;
    for (const transport::Member& member : offer.members) {
        if (member.name == self) {
            continue;
        }
        names.push_back(member.name);
    }
    return commaSeparated(names);
}

/// Returns the number of parts that the site trains on in \p fold. With a good class, only good parts count.
std::size_t countTrainingParts(const study::Folds& folds, int fold)
{
    const std::optional<int> goodClass = folds.description().goodClass;
    std::set<std::uint64_t> parts;
    for (const study::Folds::Member& member : folds.site(0).members) {
        const bool counts = !goodClass || member.partLabel == *goodClass;
        if (member.fold != fold && counts) {
            parts.insert(member.part);
        }
    }
    return parts.size();
}

}  // namespace

Result<StudyRecipe> recipeOf(const Scenario& proposal)
{
    const ModelSpec& model = proposal.model;
    const std::map<std::string, StudyRecipe> byModel{{kPatchHead, StudyRecipe::pretrained},
                                                     {"compact-cnn", StudyRecipe::fromScratch},
                                                     {kTableModel, StudyRecipe::linearTable},
                                                     {"mlp", StudyRecipe::neuralTable}};
    if (!byModel.contains(model.id) || !model.layers.empty() || !model.init.empty()) {
        return error(GOSSIP_TEXT("A study on several PCs trains only the models that Gossip Lab proposes."));
    }
    return byModel.at(model.id);
}

Scenario withDataOnly(const Scenario& scenario)
{
    Scenario own;
    own.name = scenario.name;
    own.dataset = scenario.dataset;
    own.dataset.partition = {};
    return own;
}

Result<void> checkHasEnoughParts(const Scenario& scenario, const DatasetPtr& data, const std::string& self)
{
    constexpr std::size_t kMinParts = 5;
    GOSSIP_TRY_ASSIGN(const study::Folds folds, study::Folds::make(withDataOnly(scenario), data));
    for (int fold = 0; fold < folds.description().folds; ++fold) {
        // The limit applies to what remains without the tested fold, so the message asks for more than kMinParts.
        if (countTrainingParts(folds, fold) < kMinParts) {
            return error(GOSSIP_TEXT("%1 has too few good parts to take part without revealing them. It needs at least "
                                     "ten different ones."),
                         {self});
        }
    }
    return {};
}

std::vector<transport::Member> StudyOffer::sitesWithout(const std::vector<std::string>& leftOut) const
{
    std::vector<transport::Member> sites = members;
    std::erase_if(sites, [&](const transport::Member& site) { return std::ranges::count(leftOut, site.name) > 0; });
    return sites;
}

void StudyOffer::serialize(Archive& archive)
{
    archive(id, members);
    archive.enumeration(recipe, StudyRecipe::neuralTable);
    archive.bounded(falseAlarmRate, kFalseAlarmRates.front(), kFalseAlarmRates.back());
    archive.require(id != 0 && members.size() > 1 && transport::isValidMemberList(members));
}

ConsentText describeConsent(const StudyOffer& offer, const std::string& self)
{
    const ConsentWording& wording = offer.isOfTables() ? kTableWording : kImageWording;
    ConsentText text;
    text.title = {wording.title, {offer.members.front().name}};
    text.sections = {
        {.heading = {GOSSIP_TEXT("Stays on this PC"), {}}, .text = {wording.stays, {}}},
        {.heading = {GOSSIP_TEXT("Is sent to %1"), {partnerNames(offer, self)}}, .text = {wording.isSent, {}}},
        {.heading = {GOSSIP_TEXT("Your risk"), {}}, .text = {kRemainingRisk, {}}},
        {.heading = {GOSSIP_TEXT("If a PC fails"), {}},
         .text = {GOSSIP_TEXT("The study waits for it. It can go on with fewer partners under this consent, and any of "
                              "them can lead it if %1 stays away."),
                  {offer.members.front().name}}}};
    if (offer.needsBackbone()) {
        LocalizedText& stays = text.sections.front().text;
        stays = {GOSSIP_TEXT("%1 %2"), {stays, LocalizedText{kHoldsAveragesNote, {}}}};
    }
    text.secondTest = {GOSSIP_TEXT("Also test our model on their defects, and theirs on ours"), {}};
    return text;
}

}  // namespace gossip
