// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/homework/homework.h"
#include "tests/datasets/support/user_files.h"
#include "tests/fuzz/fuzz_target.h"

using namespace gossip;

namespace {

/// Makes a zip file of lines such as "Ada/rule.lua|x = 1".
QByteArray zipOfLines(const QByteArray& lines)
{
    user_files::Files files;
    for (const QByteArray& line : lines.split('\n')) {
        const QByteArrayList fields = line.split('|');
        files.append({fields.first(), fields.value(1)});
    }
    return user_files::zip(files);
}

}  // namespace

/// An input is either a whole zip file or, since its checksums would stop most mutations, the lines for zipOfLines().
std::vector<QByteArray> fuzz::seeds()
{
    const QByteArray ownZip = zipOfLines("rule.lua|x = 1\n__MACOSX/._rule.lua|junk");
    return {"class/Ada/rule.lua|x = 1\nclass/Bob/old/rule.lua|x = 2\nclass/task.pdf|%PDF\nclass/\x83\x5C.lua|x = 3",
            "Ada_17_assignsubmission_file/a.json|{\"protocol\": {\"id\": \"rule\", \"source\": \"x = 1\"}}\n"
            "group/Ada_18_assignsubmission_file_rule.lua|x = 1\ngroup/",
            "baker_LATE_102_9003_rule-1.lua|x = 1\nHW_aoki_attempt_2027-01-04-10-00-00_rule.lua|x = 2\n"
            "HW_aoki_attempt_2027-01-04-12-00-00.txt|receipt\nlate/chen/rule.lua|x = 3\nlate/doi/rule.lua|x = 4",
            user_files::zip({{"Ada.zip", ownZip}, {"Bob/rule.zip", ownZip}}, {.packed = false})};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const QByteArray input(reinterpret_cast<const char*>(data), qsizetype(size));
    const QByteArray zip = input.startsWith("PK") ? input : zipOfLines(input);
    const std::vector<std::uint8_t> bytes(zip.begin(), zip.end());
    const Result<datasets::Homework> homework = datasets::readHomework({fuzz::written("class.zip", bytes)});
    if (!homework) {
        fuzz::mustBeOneSentence(homework.error().message);
        return 0;
    }
    fuzz::must(!homework->submissions.empty());
    for (const datasets::Submission& submission : homework->submissions) {
        fuzz::must(fuzz::isOneLine(submission.student));
        fuzz::must(submission.ruleFile.empty() == !submission.rule);
        if (!submission.rule) {
            fuzz::mustBeOneSentence(submission.rule.error().message);
        }
    }
    return 0;
}
