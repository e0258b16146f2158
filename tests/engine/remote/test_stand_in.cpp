// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/archive.h"
#include "engine/core/platform/files.h"
#include "engine/remote/node/stand_in.h"

#include <QTemporaryDir>
#include <QTest>

namespace test_stand_in {

using namespace gossip;
using namespace gossip::remote;

namespace {

transport::Member siteNamed(char letter)
{
    return {std::string(1, letter), std::string(transport::kKeyBytes, letter)};
}

StudyOffer offerOfFourSites()
{
    return {.id = 7, .members = {siteNamed('A'), siteNamed('B'), siteNamed('C'), siteNamed('D')}};
}

struct RecordOfVersion5 {
    std::uint64_t study = 0;
    transport::Member site;

    void serialize(Archive& archive) { archive(study, site); }
};

}  // namespace

class TestStandIn : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aSiteThatWasLeftOutCannotCallAfterARestart()
    {
        const QTemporaryDir folder;
        const StudyOffer offer = offerOfFourSites();
        const LeaderHeartbeat call{.nodes = {}, .offer = offer, .leftOut = {"A"}};
        StandIn before(folder.path().toStdString());
        before.setConsent(offer);
        QVERIFY(before.follow(siteNamed('C'), {"A"}));
        QVERIFY(before.isCall(call, siteNamed('B')));
        QVERIFY(!before.answerTo(call, siteNamed('B')));
        before.recordLeftOut({.nodes = {}, .offer = offer, .leftOut = {"A", "B"}});

        StandIn after(folder.path().toStdString());
        after.setConsent(offer);
        QVERIFY(!after.isCall(call, siteNamed('B')));
        QVERIFY(after.answerTo(call, siteNamed('B')));
    }

    void theStandInThatVersion5HasStoredIsStillFollowed()
    {
        const QTemporaryDir folder;
        const std::string path = folder.path().toStdString();
        const StudyOffer offer = offerOfFourSites();
        QVERIFY(
            platform::writeFileAtomically(StandIn::pathIn(path), toBytes(RecordOfVersion5{offer.id, siteNamed('C')})));
        StandIn standIn(path);
        standIn.setConsent(offer);
        QCOMPARE(standIn.leaderAmong(offer.members).name, "C");
    }
};

QTEST_GUILESS_MAIN(TestStandIn)

}  // namespace test_stand_in

#include "test_stand_in.moc"
