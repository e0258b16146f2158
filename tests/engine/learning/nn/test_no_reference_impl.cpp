// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: differential
#include "engine/learning/nn/descriptors.h"
#include "tests/support/nn_fixtures.h"

#include <QTest>

#include <algorithm>

namespace test_no_reference_impl {

using namespace gossip;

/// Tests that oneDNN never falls back to a reference implementation, which is correct but up to a thousand times
/// slower.
class TestNoReferenceImpl : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { nn::useOneThread(); }
    void productsOfNamedModelsAreOptimised_data();
    void productsOfNamedModelsAreOptimised();
    void userImagesOfAnySizeAreOptimised_data();
    void userImagesOfAnySizeAreOptimised();
    void referenceNamesAreRecognised();

private:
    static void expectOptimised(const char* id, const ImageShape& input, int batch);
};

void TestNoReferenceImpl::productsOfNamedModelsAreOptimised_data()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<int>("batch");
    for (const ModelInfo& model : models()) {
        if (model.id == kPatchHead) {
            continue;  // It has its own kernels.
        }
        for (const int batch : {8, 32, 64}) {
            QTest::newRow(qPrintable(QString("%1 %2").arg(model.id.c_str()).arg(batch)))
                << QString::fromStdString(model.id) << batch;
        }
    }
}

void TestNoReferenceImpl::productsOfNamedModelsAreOptimised()
{
    QFETCH(QString, id);
    QFETCH(int, batch);
    for (const ImageShape input : {ImageShape{1, 28, 28}, ImageShape{3, 28, 28}}) {
        expectOptimised(qPrintable(id), input, batch);
    }
}

void TestNoReferenceImpl::userImagesOfAnySizeAreOptimised_data()
{
    QTest::addColumn<int>("channels");
    QTest::addColumn<int>("side");
    for (const int side : {16, 45, 64, 100, 224}) {
        for (const int channels : {1, 3}) {
            QTest::newRow(qPrintable(QString("%1 pixels, %2 channels").arg(side).arg(channels))) << channels << side;
        }
    }
}

void TestNoReferenceImpl::userImagesOfAnySizeAreOptimised()
{
    QFETCH(int, channels);
    QFETCH(int, side);
    expectOptimised("small-cnn", {channels, side, side}, 32);
    expectOptimised("compact-cnn", {channels, side, side}, 16);
}

void TestNoReferenceImpl::expectOptimised(const char* id, const ImageShape& input, int batch)
{
    ModelSpec model;
    model.id = id;
    const auto layers = *resolveModel(model, input, 10);
    const auto net = *nn::Net::compile({layers, input, batch, 250});
    const auto products =
        std::ranges::count_if(net->parameters(), [](const nn::ParameterView& view) { return view.dims.size() > 1; });
    // Forward, backward by weights and inference for each, backward by data for all but the first.
    QCOMPARE(std::ptrdiff_t(net->implementations().size()), 4 * products - 1);
    for (const std::string& implementation : net->implementations()) {
        QVERIFY2(!nn::isReference(implementation), implementation.c_str());
    }
}

void TestNoReferenceImpl::referenceNamesAreRecognised()
{
    QVERIFY(nn::isReference("ref:any"));
    QVERIFY(nn::isReference("gemm:ref"));  // a plain-C++ matrix product: what remains without vector instructions
    QVERIFY(!nn::isReference("jit:avx2"));
    QVERIFY(!nn::isReference("x64:gemm:jit"));
}

QTEST_GUILESS_MAIN(TestNoReferenceImpl)

}  // namespace test_no_reference_impl

#include "test_no_reference_impl.moc"
