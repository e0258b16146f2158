// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands_predict.h"

#include "cli/commands.h"
#include "cli/signals.h"
#include "cli/status_line.h"
#include "cli/text.h"
#include "datasets/trial.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace gossip::cli {
namespace {

using datasets::Trial;
using datasets::TriedSample;
using datasets::Verdict;
using Json = nlohmann::ordered_json;

/// Prints answers in one form as they come.
class Answers {
public:
    explicit Answers(const Trial& trial) : m_trial(trial) {}
    virtual ~Answers() = default;
    [[nodiscard]] virtual std::string head() const { return {}; }
    [[nodiscard]] virtual std::string lines(const std::vector<TriedSample>& answers) = 0;
    [[nodiscard]] virtual std::string tail() const { return {}; }

protected:
    [[nodiscard]] const Trial& trial() const { return m_trial; }
    [[nodiscard]] const std::string& nameOf(const Answer& answer) const
    {
        return m_trial.model().classNames()[std::size_t(answer.label)];
    }

private:
    const Trial& m_trial;
};

std::string placeOf(const Trial& trial, const TriedSample& sample)
{
    const std::string& file = trial.fileName(sample.file);
    return sample.row == 0 ? file : file + ", row " + std::to_string(sample.row);
}

/// "NG  scratch    97.3 %  parts/0012.png"; what cannot be read is told on standard error only.
class TextAnswers : public Answers {
public:
    using Answers::Answers;
    [[nodiscard]] std::string lines(const std::vector<TriedSample>& answers) override
    {
        std::string text;
        for (const TriedSample& sample : answers) {
            if (sample.refusal.text.empty()) {
                text += line(sample);
            }
        }
        return text;
    }

private:
    [[nodiscard]] std::string line(const TriedSample& sample) const
    {
        constexpr int kNames = 16;
        const std::string verdict = sample.verdict == Verdict::none   ? ""
                                    : sample.verdict == Verdict::good ? "OK  "
                                                                      : "NG  ";
        const float sure = sample.answer.probabilities[std::size_t(sample.answer.label)];
        return verdict + padded(nameOf(sample.answer), kNames) + "  " + padded(percent(double(sure)), 7, true) + "  " +
               placeOf(trial(), sample) + "\n";
    }
};

class CsvAnswers : public Answers {
public:
    using Answers::Answers;
    [[nodiscard]] std::string head() const override { return csvHeader(trial()); }
    [[nodiscard]] std::string lines(const std::vector<TriedSample>& answers) override
    {
        return csvLines(trial(), answers);
    }
};

/// One document, whose list has a line for each answer.
class JsonAnswers : public Answers {
public:
    using Answers::Answers;
    [[nodiscard]] std::string head() const override
    {
        Json head{{"class_names", trial().model().classNames()}};
        if (!trial().rule().goodClass.empty()) {
            head["good_class"] = trial().rule().goodClass;
            head["threshold"] = trial().rule().threshold;
        }
        std::string text = textOf(head);
        text.pop_back();
        return text + ", \"answers\": [";
    }
    [[nodiscard]] std::string lines(const std::vector<TriedSample>& answers) override
    {
        std::string text;
        for (const TriedSample& sample : answers) {
            text += std::exchange(m_before, ",\n") + textOf(objectOf(sample));
        }
        return text;
    }
    [[nodiscard]] std::string tail() const override { return "\n]}\n"; }

private:
    static std::string textOf(const Json& json) { return json.dump(-1, ' ', false, Json::error_handler_t::replace); }

    [[nodiscard]] Json objectOf(const TriedSample& sample) const
    {
        Json object{{"file", trial().fileName(sample.file)}};
        if (sample.row != 0) {
            object["row"] = sample.row;
        }
        if (!sample.refusal.text.empty()) {
            object["error"] = sample.refusal.str();
            return object;
        }
        object["class"] = nameOf(sample.answer);
        object["probability"] = sample.answer.probabilities[std::size_t(sample.answer.label)];
        if (sample.verdict != Verdict::none) {
            object["verdict"] = sample.verdict == Verdict::good ? "OK" : "NG";
            object["defect_score"] = sample.defectScore;
        }
        object["probabilities"] = sample.answer.probabilities;
        return object;
    }

    const char* m_before = "\n";
};

std::unique_ptr<Answers> answersAs(AnswerForm form, const Trial& trial)
{
    switch (form) {
    case AnswerForm::csv:
        return std::make_unique<CsvAnswers>(trial);
    case AnswerForm::json:
        return std::make_unique<JsonAnswers>(trial);
    case AnswerForm::text:
        break;
    }
    return std::make_unique<TextAnswers>(trial);
}

/// How far it is, on standard error, and what could not be read.
class TrialWatch {
public:
    TrialWatch(const Trial& trial, bool quiet) : m_trial(trial), m_status(progressOnTerminal()), m_quiet(quiet) {}

    void see(const std::vector<TriedSample>& newest, std::size_t done)
    {
        for (const TriedSample& sample : newest) {
            if (!sample.refusal.text.empty()) {
                ++m_unread;
                m_status.clear();
                complain(placeOf(m_trial, sample) + ": " + sample.refusal.str(), kExitFailed);
            }
        }
        if (const std::size_t files = m_trial.fileCount(); !m_quiet && done < files) {
            const std::chrono::duration<double> passed = std::chrono::steady_clock::now() - m_began;
            m_status.show(count(done) + " of " + count(files) + " files, " +
                          duration(passed.count() * double(files - done) / double(done)) + " left");
        }
    }
    void clear() { m_status.clear(); }
    [[nodiscard]] std::size_t unread() const { return m_unread; }

private:
    const Trial& m_trial;
    StatusLine m_status;
    bool m_quiet;
    std::size_t m_unread = 0;
    std::chrono::steady_clock::time_point m_began = std::chrono::steady_clock::now();
};

}  // namespace

int predictCommand(const PredictArguments& arguments)
{
    const Result<ModelFilePtr> model = ModelFile::read(arguments.model);
    if (!model) {
        return complain(model.error().str(), kExitBadInput);
    }
    InspectionRule rule = (*model)->inspection();
    rule.threshold = arguments.threshold.value_or(rule.threshold);
    Trial trial(*model, rule);
    if (arguments.threshold && trial.rule().goodClass.empty()) {
        return complain("--threshold needs a model with a class that is good, and none of this one's is known to be",
                        kExitBadInput);
    }
    catchSignals();
    for (const std::string& path : arguments.files) {
        trial.add(path, [](double) { return !stopRequested(); });
    }
    if (trial.fileCount() == 0) {
        return complain("There is nothing in " + arguments.files.front() + " that this model could take",
                        kExitBadInput);
    }
    const std::unique_ptr<Answers> answers = answersAs(arguments.form, trial);
    TrialWatch watch(trial, arguments.quiet);
    int printed = print(answers->head());
    trial.run([&](const std::vector<TriedSample>& newest, std::size_t done) {
        watch.clear();
        printed = std::max(printed, print(answers->lines(newest)));
        watch.see(newest, done);
        return printed == kExitDone && !stopRequested();
    });
    watch.clear();
    printed = std::max(printed, print(answers->tail()));
    if (watch.unread() > 0) {
        return complain(count(watch.unread()) + " of " + count(trial.fileCount()) + " files could not be read",
                        kExitFailed);
    }
    return stopRequested() ? kExitFailed : printed;
}

}  // namespace gossip::cli
