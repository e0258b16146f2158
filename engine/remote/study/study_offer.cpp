// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/study/study_offer.h"

#include "engine/core/archive.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/study/study.h"

namespace gossip {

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

void StudyOffer::serialize(Archive& archive)
{
    archive(id, members);
    archive.enumeration(recipe, StudyRecipe::neuralTable);
    archive.bounded(falseAlarmRate, kFalseAlarmStops.front(), kFalseAlarmStops.back());
    archive.require(id != 0 && members.size() > 1 && transport::isValidMemberList(members));
}

ConsentText describeConsent(const StudyOffer& offer, const std::string& self)
{
    std::string partners;  // All are named, however many there are.
    for (const transport::Member& member : offer.members) {
        partners += member.name == self ? "" : (partners.empty() ? "" : ", ") + member.name;
    }
    const bool isTable = offer.isOfTables();
    return {
        {isTable ? GOSSIP_TEXT("%1 asks for a study on your table") : GOSSIP_TEXT("%1 asks for a study on your images"),
         {offer.members.front().name}},
        {{{GOSSIP_TEXT("Stays on this PC"), {}},
          {isTable ? GOSSIP_TEXT("The rows, the file names and the scores.")
                   : GOSSIP_TEXT("The images, their file names, scores and heat maps."),
           {}}},
         {{GOSSIP_TEXT("Is sent to %1"), {partners}},
          {isTable ? GOSSIP_TEXT("Models, class and column names, the categories of text columns, counts and sums, all "
                                 "encrypted.")
                   : GOSSIP_TEXT("Models, class names, counts and sums, all encrypted."),
           {}}},
         {{GOSSIP_TEXT("Your risk"), {}}, {kRemainingRisk, {}}}},
        {GOSSIP_TEXT("Also test our model on their defects, and theirs on ours"), {}}};
}

}  // namespace gossip
