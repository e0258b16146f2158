// SPDX-License-Identifier: GPL-3.0-or-later
// test_cli_init compares imported weights with PyTorch itself.
#include "engine/learning/nn/shapes.h"
#include "engine/learning/nn/weights.h"
#include "tests/engine/learning/nn/safetensors_file.h"

#include <QTest>

#include <cmath>
#include <limits>

namespace test_weights {

using namespace gossip;
using namespace std::string_literals;
using test::safetensorsFile;

namespace {

using Tensors = std::map<std::string, nn::StoredTensor>;
using Floats = std::vector<float>;

std::string entry(const std::string& dtype, const std::string& shape, const std::string& offsets)
{
    return "{\"dtype\":\"" + dtype + "\",\"shape\":" + shape + ",\"data_offsets\":" + offsets + "}";
}

const std::vector<LayerSpec> kLayers{{.kind = LayerKind::convolution, .filters = 1, .kernel = 1},
                                     {.kind = LayerKind::frozenBatchNorm},
                                     {.kind = LayerKind::flatten},
                                     {.kind = LayerKind::linear, .units = 2}};

/// Returns the tensors of kLayers, without the convolution's bias and the normalization.
Tensors plainTensors(const std::string& first = "0", const std::string& last = "3")
{
    return {{first + ".weight", {{1, 1, 1, 1}, {2}}},
            {last + ".weight", {{2, 1}, {3, 4}}},
            {last + ".bias", {{2}, {5, 6}}}};
}

Tensors normalizedTensors()
{
    Tensors tensors = plainTensors();
    tensors.insert({{"0.bias", {{1}, {7}}},
                    {"1.weight", {{1}, {6}}},
                    {"1.bias", {{1}, {1}}},
                    {"1.running_mean", {{1}, {5}}},
                    {"1.running_var", {{1}, {4 - 1e-5F}}}});
    return tensors;
}

Result<Floats> imported(const Tensors& tensors)
{
    return nn::importWeights({tensors, {}}, kLayers, *nn::layerShapes(kLayers, {1, 1, 1}), "w");
}

}  // namespace

class TestWeights : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void decodesEveryFloatingPointType()
    {
        const std::string header = R"({"__metadata__":{"k":"v"},"half":)" + entry("F16", "[4]", "[0,8]") +
                                   R"(,"brain":)" + entry("BF16", "[1,1]", "[8,10]") + R"(,"single":)" +
                                   entry("F32", "[]", "[10,14]") + R"(,"double":)" + entry("F64", "[1]", "[14,22]") +
                                   R"(,"empty":)" + entry("F32", "[0,3]", "[14,14]") + R"(,"count":)" +
                                   entry("I8", "[]", "[22,23]") + "}";
        const auto stored = nn::parseSafetensors(
            safetensorsFile(header,
                            "\x00\xC1\x01\x00\xFF\x7B\x00\x7C\xC0\x3F\x00\x00\x80\xBE\0\0\0\0\0\0\x08\x40\x07"s),
            "w");
        QVERIFY(stored);
        QCOMPARE(stored->tensors.at("half").values,
                 (Floats{-2.5F, 0x1p-24F, 65504.0F, std::numeric_limits<float>::infinity()}));
        QCOMPARE(stored->tensors.at("brain").values, Floats{1.5F});
        QCOMPARE(stored->tensors.at("brain").dims, (std::vector{1, 1}));
        QCOMPARE(stored->tensors.at("single").values, Floats{-0.25F});
        QCOMPARE(stored->tensors.at("double").values, Floats{3.0F});
        QCOMPARE(stored->tensors.size(), std::size_t{5});
        QCOMPARE(stored->metadata.at("k"), "v"s);
    }

    void refusesHostileFiles_data()
    {
        QTest::addColumn<std::string>("bytes");
        const auto header = [](const char* name, const std::string& json) {
            QTest::newRow(name) << safetensorsFile(json, std::string(16, '\0'));
        };
        const auto tensor = [&](const char* name, const std::string& shape, const std::string& offsets) {
            header(name, R"({"a":)" + entry("F32", shape, offsets) + "}");
        };
        QTest::newRow("empty") << ""s;
        QTest::newRow("length that wraps around") << "\xF8\xFF\xFF\xFF\xFF\xFF\xFF\xFF{}"s;
        QTest::newRow("truncated header") << safetensorsFile("{}   ", "").substr(0, 11);
        header("not JSON", "{");
        header("not an object", "[]");
        header("deeply nested", R"({"a":)" + std::string(200'000, '[') + std::string(200'000, ']') + "}");
        header("metadata is not text", R"({"__metadata__":{"a":[1]}})");
        header("no shape", R"({"a":{"dtype":"F32"}})");
        header("overlap", R"({"a":)" + entry("F32", "[2]", "[0,8]") + R"(,"b":)" + entry("F32", "[2]", "[4,12]") + "}");
        header("same bytes",
               R"({"a":)" + entry("F32", "[2]", "[0,8]") + R"(,"b":)" + entry("F16", "[4]", "[0,8]") + "}");
        tensor("beyond the end", "[5]", "[0,20]");
        tensor("backward", "[1]", "[8,4]");
        tensor("too few bytes", "[3]", "[0,8]");
        tensor("three offsets", "[1]", "[0,4,8]");
        tensor("negative sides", "[-1,-1]", "[0,4]");
        tensor("fractional side", "[1.5]", "[0,4]");
        tensor("side that wraps around", "[4294967297]", "[0,4]");
        tensor("size that wraps around", "[1073741824,1073741824,4]", "[0,0]");
    }
    void refusesHostileFiles()
    {
        QFETCH(std::string, bytes);
        const auto stored = nn::parseSafetensors(bytes, "w");
        QVERIFY(!stored);
        QVERIFY(stored.error().str().starts_with("w is not a safetensors file"));
    }

    void namesAnUnsupportedType()
    {
        const auto stored =
            nn::parseSafetensors(safetensorsFile(R"({"a":)" + entry("F8_E4M3", "[1]", "[0,1]") + "}", "x"), "w");
        QVERIFY(!stored);
        QVERIFY(stored.error().str().starts_with("w: the tensor a has the unsupported type F8_E4M3."));
    }

    void findsLayersByIndexWithOrWithoutFlatten()
    {
        for (const Tensors& tensors : {plainTensors(), plainTensors("layer0", "layer3"), plainTensors("0", "2")}) {
            QCOMPARE(*imported(tensors), (Floats{2, 0, 3, 4, 5, 6}));
            QCOMPARE(nn::storedOutputCount({tensors, {}}, kLayers), 2);
        }
    }

    void dropsOnlyAPrefixThatAllLayersShare()
    {
        const auto namesAfterParsing = [](const std::vector<std::string>& names) {
            Tensors tensors;
            for (const std::string& name : names) {
                tensors[name] = {{1}, {1}};
            }
            const auto stored = nn::parseSafetensors(safetensorsFile(tensors), "w");
            std::string parsed;
            for (const auto& tensor : stored->tensors) {
                parsed += tensor.first + " ";
            }
            return parsed;
        };
        QCOMPARE(namesAfterParsing({"module.1.bias", "module.1.weight"}), "1.bias 1.weight "s);
        QCOMPARE(namesAfterParsing({"_orig_mod.module.1.weight", "_orig_mod.module.10.weight"}),
                 "1.weight 10.weight "s);
        QCOMPARE(namesAfterParsing({"1.bias", "1.weight"}), "1.bias 1.weight "s);
        QCOMPARE(namesAfterParsing({"a.0.weight", "b.0.weight"}), "a.0.weight b.0.weight "s);
        QCOMPARE(namesAfterParsing({"a.0.weight", "scale"}), "a.0.weight scale "s);
    }

    void aLinearLayerNeedsNoBias()
    {
        Tensors tensors = plainTensors();
        tensors.erase("3.bias");
        const Result<Floats> parameters = imported(tensors);
        QVERIFY(parameters);
        QCOMPARE(*parameters, (Floats{2, 0, 3, 4, 0, 0}));
    }

    void foldsBatchNormalization()
    {
        // The scale is 6 / √4 = 3, so the weight becomes 3 · 2 and the bias 1 + 3 · (7 − 5).
        const Floats folded = *imported(normalizedTensors());
        QCOMPARE(folded[0], 6.0F);
        QCOMPARE(folded[1], 7.0F);
    }

    void errorsNameTheTensor()
    {
        const auto refusal = [](const std::string& name, const std::optional<nn::StoredTensor>& tensor) {
            Tensors tensors = normalizedTensors();
            tensors.erase(name);
            if (tensor) {
                tensors[name] = *tensor;
            }
            const Result<Floats> result = imported(tensors);
            return QString::fromStdString(result ? "" : result.error().str());
        };
        QVERIFY(refusal("3.weight", {}).contains("no tensor 3.weight, which the model needs with the shape [2, 1]"));
        QVERIFY(refusal("1.running_var", {}).contains("no tensor 1.running_var"));
        QVERIFY(refusal("3.weight", {{{1, 2}, {1, 2}}})
                    .contains("3.weight has the shape [1, 2], but the model needs [2, 1]"));
        QVERIFY(refusal("4.weight", {{{1}, {1}}}).contains("4.weight belongs to no layer"));
        QVERIFY(refusal("0.bias", {{{1}, {std::nanf("")}}}).contains("0.bias has invalid values"));
        QVERIFY(refusal("1.running_var", {{{1}, {-1}}}).contains("1.running_var has invalid values"));
    }
};

QTEST_GUILESS_MAIN(TestWeights)

}  // namespace test_weights

#include "test_weights.moc"
