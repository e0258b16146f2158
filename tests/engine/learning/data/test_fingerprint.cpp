// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/data/fingerprint.h"

#include <QTest>

namespace test_fingerprint {

using namespace gossip;

namespace {

std::string testSamplesOf(const Dataset& dataset)
{
    return data::DatasetFingerprint::testSamplesIn(data::DatasetFingerprint(dataset).str());
}

}  // namespace

class TestFingerprint : public QObject {
    Q_OBJECT
private Q_SLOTS:
    /// A comparison decides by this part whether its variants were tested on the same data.
    void onlyTheTestSamplesDecideTheirPart()
    {
        Dataset original;
        original.train.labels = original.validation.labels = original.test.labels = {0, 1};
        original.train.values = original.validation.values = original.test.values = {1.0F, 2.0F};

        Dataset otherValidation = original;
        otherValidation.validation.values.front() = 3.0F;
        QCOMPARE(testSamplesOf(otherValidation), testSamplesOf(original));

        Dataset otherTest = original;
        otherTest.test.values.front() = 3.0F;
        QVERIFY(testSamplesOf(otherTest) != testSamplesOf(original));
        QCOMPARE(data::DatasetFingerprint::testSamplesIn(""), std::string());
    }
};

QTEST_GUILESS_MAIN(TestFingerprint)

}  // namespace test_fingerprint

#include "test_fingerprint.moc"
