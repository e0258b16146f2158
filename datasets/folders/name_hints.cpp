// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/name_hints.h"

#include "datasets/io/ascii.h"
#include "datasets/io/file_names.h"

#include <gossip/core/class_names.h>

#include <algorithm>
#include <string>
#include <vector>

namespace gossip::datasets {
namespace {

/// A name, prepared for looking up keywords.
class NameWords {
public:
    explicit NameWords(std::string_view name)
    {
        for (std::size_t i = 0; i < name.size(); ++i) {
            // A capital begins a word in "plantA" and in "JPEGImages".
            const bool precedesLower = i + 1 < name.size() && isAsciiLower(name[i + 1]);
            const bool beginsWord = i > 0 && isAsciiUpper(name[i]) && (isAsciiLower(name[i - 1]) || precedesLower);
            m_text.append(beginsWord ? " " : "").push_back(name[i]);
        }
        m_text = foldCaseAndWidth(m_text);
        m_words = runsOf(isAsciiLower);
        m_numbers = runsOf(isAsciiDigit);
    }

    /// Returns true if the name has one of the \p keywords, which are separated by slashes. An ASCII keyword must be a
    /// whole word, in the singular or plural. Others may be anywhere, because Japanese has no spaces.
    [[nodiscard]] bool has(std::string_view keywords) const
    {
        return std::ranges::any_of(pathComponents(keywords), [this](std::string_view keyword) {
            return std::ranges::all_of(keyword, isAscii)
                       ? std::ranges::any_of(m_words, [keyword](const auto& word) { return matches(word, keyword); })
                       : m_text.find(keyword) != std::string::npos;
        });
    }

    /// Returns true if the name consists of \p keywords and separators only.
    [[nodiscard]] bool hasOnly(std::string_view keywords) const
    {
        const std::vector<std::string_view> all = pathComponents(keywords);
        if (!std::ranges::all_of(m_text, isAscii)) {
            return std::ranges::count(all, m_text) > 0;
        }
        return !m_words.empty() && m_numbers.empty() && std::ranges::all_of(m_words, [&all](const auto& word) {
            return std::ranges::any_of(all, [&word](std::string_view keyword) { return matches(word, keyword); });
        });
    }

    [[nodiscard]] bool hasNumber(std::size_t minDigits) const
    {
        return std::ranges::any_of(m_numbers, [minDigits](const auto& number) { return number.size() >= minDigits; });
    }

    /// Recognizes 20240105, 240105, 2024-01, 05.01.2024 and 2024, also within a longer name.
    [[nodiscard]] bool hasDate() const
    {
        return std::ranges::any_of(m_numbers, [](std::string_view number) {
            const auto isIn = [number](std::size_t at, std::string_view low, std::string_view high) {
                return number.substr(at, low.size()) >= low && number.substr(at, low.size()) <= high;
            };
            return (number.size() >= 4 && number.size() % 2 == 0 && isIn(0, "199", "206")) ||
                   (number.size() == 6 && isIn(0, "10", "39") && isIn(2, "01", "12") && isIn(4, "01", "31"));
        });
    }

private:
    [[nodiscard]] std::vector<std::string> runsOf(bool (*belongs)(char)) const
    {
        std::vector<std::string> runs;
        for (auto end = m_text.begin(); end != m_text.end();) {
            const auto begin = std::find_if(end, m_text.end(), belongs);
            end = std::find_if_not(begin, m_text.end(), belongs);
            if (begin != end) {
                runs.emplace_back(begin, end);
            }
        }
        return runs;
    }

    static bool matches(std::string_view word, std::string_view keyword)
    {
        return word.starts_with(keyword) && (word.size() == keyword.size() || word.substr(keyword.size()) == "s");
    }

    std::string m_text;
    std::vector<std::string> m_words;  ///< The runs of ASCII letters, in lower case.
    std::vector<std::string> m_numbers;
};

}  // namespace

bool suggests(std::string_view name, NameHint hint)
{
    const NameWords words(name);
    switch (hint) {
    case NameHint::verdict:
        return meaningOfClassName(name) != ClassMeaning::unknown;
    case NameHint::className:
        return words.has("class/type/kind/grade/scratch/scratches/dent/crack/stain/rust/burr/chip/hole/blowhole/pit/"
                         "broken/bent/dirt/contamination/クラス/キズ/きず/傷/汚れ/打痕/へこみ/凹み/欠け/割れ/ひび/"
                         "異物/バリ/錆");
    case NameHint::site:
        return words.has("site/plant/factory/line/fab/werk/machine/station/client/hospital/工場/拠点/ライン/号機/"
                         "事業所/製作所/工厂");
    case NameHint::view:
        return words.has("cam/camera/view/angle/light/front/back/top/bottom/side/left/right/カメラ/照明/表面/裏面/"
                         "上面/下面/側面/正面");
    case NameHint::lot:
        return words.hasDate() ||
               (words.hasNumber(1) &&
                words.has("lot/batch/part/piece/sample/sn/serial/wafer/day/week/shift/run/session/patient/ロット/"
                          "部品/ワーク/個体/年/月/日"));
    case NameHint::serial:
        return words.hasNumber(3);
    case NameHint::container:
        return words.hasOnly("image/img/picture/pic/jpeg/jpg/png/bmp/data/dataset/dsc/dscn/dscf/dcim/pxl/画像/写真/"
                             "データ/画像データ");
    case NameHint::mask:
        return words.has("mask/gt/truth/groundtruth/label/annotation/seg/segmentation/trimap/マスク/正解/ラベル/"
                         "アノテーション");
    case NameHint::thumbnail:
        return words.has("thumb/thumbnail/preview/サムネイル/サムネ");
    case NameHint::overlay:
        return words.has("result/overlay/annotated/marked/heatmap/bbox/vis/visualization/結果/オーバーレイ/"
                         "ヒートマップ/マーキング");
    case NameHint::unlabeled:
        return words.has("unlabeled/unlabelled/unsorted/unclassified/pred/predict/prediction/inference/未分類/未判定/"
                         "未ラベル/ラベルなし/ラベル無/未仕分/推論");
    case NameHint::unknown:
        return words.hasOnly("unknown/thumb/thumbnail/preview/不明/保留/サムネイル");
    }
    return false;
}

std::optional<Split> splitFromFolderName(std::string_view name)
{
    if (const std::optional<Split> exact = splitFromName(name)) {
        return exact;
    }
    const NameWords words(name);
    const bool training = words.has("train/training/trainval/trainset/trainingset/traindata/trainingdata/"
                                    "trainingsdaten/learn/learning/entrainement/entraînement/apprentissage/"
                                    "entrenamiento/treino/学習/訓練/教師/トレーニング/训练/학습/훈련");
    const bool test = words.has("test/testing/testset/testdata/testdaten/eval/evaluation/holdout/prueba/teste/評価/"
                                "テスト/試験/测试/測試/테스트/평가");
    const bool validation = words.has("val/valid/validate/validation/valset/valdata/validierung/validacion/validación/"
                                      "検証/バリデーション/验证/驗證/검증");
    if (int(training) + int(test) + int(validation) != 1) {
        return std::nullopt;
    }
    return training ? Split::training : test ? Split::test : Split::validation;
}

}  // namespace gossip::datasets
