// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/trial.h"

#include "datasets/own/csv_cell.h"
#include "datasets/own/decode_crew.h"
#include "datasets/own/file_names.h"
#include "datasets/own/file_tree.h"
#include "datasets/own/table_values.h"
#include "datasets/preprocessing.h"

#include <gossip/mutex.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <span>
#include <system_error>
#include <utility>

namespace gossip::datasets {

namespace fs = std::filesystem;

using Bytes = std::vector<std::uint8_t>;

namespace {

/// A file that was named by itself.
Result<Bytes> bytesOfFile(const std::string& path)
{
    std::error_code unknown;
    if (fs::is_other(path, unknown)) {  // whoever opens a pipe may wait for ever
        return error(GOSSIP_TEXT("it is not a file"));
    }
    return readWhole(path);
}

/// One test picture, or row of a table, by itself.
LabelledImages testSample(const Dataset& data, std::size_t number)
{
    const std::size_t size = data.shape.size();
    const auto part = [&](const auto& all, auto& one) {
        if (!all.empty()) {
            one.assign(all.begin() + std::ptrdiff_t(number * size), all.begin() + std::ptrdiff_t((number + 1) * size));
        }
    };
    LabelledImages sample;
    part(data.test.pixels, sample.pixels);
    part(data.test.values, sample.values);
    sample.labels = {data.test.labels[number]};
    return sample;
}

/// Whether a path is a folder or an archive with files to try.
bool isContainer(const std::string& path)
{
    std::error_code unreadable;
    if (fs::is_directory(path, unreadable)) {
        return true;
    }
    const std::string name = fs::path(path).filename().string();
    if (looksLikePicture(name) || looksLikeTable(name) || !fs::is_regular_file(path, unreadable)) {
        return false;
    }
    std::array<char, 512> head{};
    std::ifstream(path, std::ios::binary).read(head.data(), head.size());
    const std::span bytes(reinterpret_cast<const std::uint8_t*>(head.data()), head.size());
    return kZip.recognise(path, bytes) || kTar.recognise(path, bytes);
}

/// Whether samples are what the model takes; a file may claim to come from another preparation.
bool fits(const LabelledImages& samples, const ModelFile& model)
{
    const std::size_t values = samples.count() * model.shape().size();
    return (model.isForTables() ? samples.values.size() : samples.pixels.size()) == values;
}

/// Answers that threads have found, until it is their turn.
class Finished {
public:
    void put(std::size_t file, std::vector<TriedSample> answers)
    {
        const Lock lock(m_mutex);
        m_answers.emplace(file, std::move(answers));
    }
    /// Those that follow on what was taken before, as far as they are there.
    std::vector<TriedSample> take()
    {
        const Lock lock(m_mutex);
        std::vector<TriedSample> next;
        while (!m_answers.empty() && m_answers.begin()->first == m_taken) {
            std::vector<TriedSample>& first = m_answers.begin()->second;
            std::move(first.begin(), first.end(), std::back_inserter(next));
            m_answers.erase(m_answers.begin());
            ++m_taken;
        }
        return next;
    }
    [[nodiscard]] std::size_t taken() const { return m_taken; }  ///< files; of the thread that takes

private:
    Mutex m_mutex;
    std::map<std::size_t, std::vector<TriedSample>> m_answers GUARDED_BY(m_mutex);
    std::size_t m_taken = 0;
};

/// The shortest text that reads back exactly.
std::string shortest(float value)
{
    std::array<char, 32> digits{};
    return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr};
}

}  // namespace

/// A folder, an archive, a file by itself, or a test picture.
struct Trial::Source {
    std::string path;
    DatasetPtr data;                        ///< of a test picture; else null
    std::unique_ptr<FileTree> tree;         ///< null: a file, or what could not be opened
    Message refusal;                        ///< why it could not
    std::vector<std::size_t> wanted = {0};  ///< numbers in `tree`, ascending

    [[nodiscard]] Result<void> visit(std::span<const std::size_t> numbers, const PictureFiles::Visitor& visitor) const
    {
        if (tree) {
            return tree->visit(numbers, visitor);
        }
        visitor(0, refusal.text.empty() ? bytesOfFile(path) : Result<Bytes>(Error{refusal}));
        return {};
    }
};

Trial::Trial(ModelFilePtr model, const InspectionRule& rule) : m_model(std::move(model)), m_rule(rule)
{
    const std::vector<std::string>& names = m_model->classNames();
    m_goodClass = findGoodClass(names, rule.goodClass).value_or(-1);
    m_rule.goodClass = m_goodClass < 0 ? std::string() : names[std::size_t(m_goodClass)];
}

Trial::~Trial() = default;

void Trial::add(const std::string& path, const LoadProgress& progress)
{
    auto source = std::make_unique<Source>();
    source->path = path;
    if (isContainer(path)) {
        if (auto opened = openTree(path, progress)) {
            source->tree = std::move(*opened);
        } else {
            source->refusal = opened.error().message;
        }
    }
    if (source->tree) {
        const std::vector<TreeFile>& files = source->tree->listing().files;
        source->wanted.clear();
        for (std::size_t number = 0; number < files.size(); ++number) {
            const std::string& name = files[number].name;
            if (m_model->isForTables() ? looksLikeTable(name) : looksLikePicture(name)) {
                source->wanted.push_back(number);
                m_files.push_back({m_sources.size(), number, (fs::path(path) / name).string()});
            }
        }
    } else {
        m_files.push_back({m_sources.size(), 0, path});
    }
    m_sources.push_back(std::move(source));
}

void Trial::addTestPicture(DatasetPtr data, std::size_t number, const std::string& name)
{
    auto source = std::make_unique<Source>();
    source->data = std::move(data);
    source->wanted = {number};
    m_files.push_back({m_sources.size(), number, name});
    m_sources.push_back(std::move(source));
}

const std::string& Trial::fileName(std::size_t file) const
{
    return m_files[file].name;
}

Result<Trial::Samples> Trial::samplesIn(const Bytes& content, const std::string& name) const
{
    const std::string& known = m_model->preprocessing();
    Samples samples;
    if (m_model->isForTables()) {
        Result<PreparedRows> rows = applyTablePreprocessing(known, content, name);
        if (!rows) {
            return rows.error();
        }
        samples = {std::move(rows->samples), std::move(rows->numbers)};
    } else {
        Result<Bytes> pixels = applyPreprocessing(known.empty() ? preprocessingFor(m_model->shape()) : known, content);
        if (!pixels) {
            return pixels.error();
        }
        samples.images.pixels = std::move(*pixels);
        samples.images.labels = {0};
        samples.rows = {0};
    }
    if (!fits(samples.images, *m_model) || samples.rows.size() != samples.images.count()) {
        return error(GOSSIP_TEXT("the model does not say truly how its samples were prepared"));
    }
    return samples;
}

std::vector<TriedSample> Trial::answersTo(std::size_t file, const Result<Samples>& samples) const
{
    if (!samples) {
        return {{.file = file, .refusal = samples.error().message}};
    }
    std::vector<TriedSample> answers(samples->images.count());
    for (std::size_t number = 0; number < answers.size(); ++number) {
        TriedSample& tried = answers[number];
        tried.file = file;
        tried.row = samples->rows[number];
        tried.answer = m_model->answer(samples->images, number);
        if (m_goodClass >= 0) {
            tried.defectScore = defectScore(tried.answer.probabilities, m_goodClass);
            tried.verdict = tried.defectScore >= m_rule.threshold ? Verdict::defect : Verdict::good;
        }
    }
    return answers;
}

void Trial::run(const Visitor& visitor) const
{
    Finished finished;
    const auto refuse = [&](std::size_t file, const Error& why) {
        finished.put(file, {{.file = file, .refusal = why.message}});
    };
    const auto tell = [&] {
        const std::vector<TriedSample> newest = finished.take();
        return newest.empty() || visitor(newest, finished.taken());
    };
    Crew crew([&](std::size_t file, const Bytes& content) {
        finished.put(file, answersTo(file, samplesIn(content, fileName(file))));
    });
    std::size_t first = 0;  // file of a source
    for (const std::unique_ptr<Source>& source : m_sources) {
        const std::vector<std::size_t>& wanted = source->wanted;
        if (source->data) {
            finished.put(first, answersTo(first, Samples{testSample(*source->data, wanted.front()), {0}}));
            ++first;
            continue;
        }
        std::vector<bool> isRead(wanted.size());
        bool goesOn = true;
        const Result<void> visited = source->visit(wanted, [&](std::size_t number, Result<Bytes> content) {
            const auto place = std::size_t(std::lower_bound(wanted.begin(), wanted.end(), number) - wanted.begin());
            isRead[place] = true;
            if (content) {
                crew.add(first + place, std::move(*content));
            } else {
                refuse(first + place, content.error());
            }
            goesOn = tell();
            return goesOn;
        });
        if (!goesOn) {
            return;
        }
        for (std::size_t place = 0; place < wanted.size() && !visited; ++place) {
            if (!isRead[place]) {
                refuse(first + place, visited.error());
            }
        }
        first += wanted.size();
    }
    crew.finish();
    tell();
}

Result<LabelledImages> Trial::samplesOf(std::size_t file) const
{
    const File& wanted = m_files[file];
    const Source& source = *m_sources[wanted.source];
    if (source.data) {
        return testSample(*source.data, wanted.number);
    }
    Result<Bytes> content = error(GOSSIP_TEXT("it is not there any more"));
    const Result<void> visited = source.visit(std::array{wanted.number}, [&](std::size_t, Result<Bytes> bytes) {
        content = std::move(bytes);
        return false;
    });
    if (!visited || !content) {
        return visited ? content.error() : visited.error();
    }
    Result<Samples> samples = samplesIn(*content, wanted.name);
    return samples ? Result<LabelledImages>(std::move(samples->images)) : samples.error();
}

std::string csvHeader(const Trial& trial)
{
    std::string line(kCsvStart);
    line += "file,row,class,probability,verdict,error";
    for (const std::string& name : trial.model().classNames()) {
        line += ',' + csvCell("p(" + name + ")");
    }
    return line + '\n';
}

std::string csvLines(const Trial& trial, const std::vector<TriedSample>& answers)
{
    const std::vector<std::string>& names = trial.model().classNames();
    std::string text;
    for (const TriedSample& tried : answers) {
        const auto label = std::size_t(tried.answer.label);
        text += csvCell(trial.fileName(tried.file)) + ',' + (tried.row == 0 ? "" : std::to_string(tried.row)) + ',';
        if (!tried.refusal.text.empty()) {
            text += ",,," + csvCell(tried.refusal.str()) + std::string(names.size(), ',') + '\n';
            continue;
        }
        text += csvCell(names[label]) + ',' + shortest(tried.answer.probabilities[label]) + ',';
        text += tried.verdict == Verdict::none ? "," : tried.verdict == Verdict::good ? "OK," : "NG,";
        for (const float probability : tried.answer.probabilities) {
            text += ',' + shortest(probability);
        }
        text += '\n';
    }
    return text;
}

}  // namespace gossip::datasets
