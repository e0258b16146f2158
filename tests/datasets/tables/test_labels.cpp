// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/common/label_names.h"
#include "engine/core/text/class_names.h"
#include "engine/learning/scores/inspection.h"

#include <QtTest>

namespace test_labels {

using namespace gossip;
using namespace gossip::datasets;

/// Tests the rules for the names of classes, sites and splits.
class TestLabels : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void spellingsHaveOneKey()
    {
        const std::vector<std::vector<std::string>> groups{{"OK", "ok", "ＯＫ", " O K", "ok\u3000", "O\u200BK"},
                                                           {"1", "1.0", "01", "１", "+1", "1."},
                                                           {"0", "-0.0", "00"},
                                                           {"キズ", "ｷｽﾞ"},
                                                           {"Öl", "öl"},
                                                           {"○", "〇", "◯"},
                                                           {"×", "✕"},
                                                           {"10"},
                                                           {"1 0"},
                                                           {"-1"},
                                                           {"0.1", ".10"},
                                                           {"\xFF"}};
        for (const auto& one : groups) {
            for (const auto& other : groups) {
                for (const std::string& name : other) {
                    QVERIFY2((classKey(one.front()) == classKey(name)) == (&one == &other), name.c_str());
                }
            }
        }
    }

    void theGoodClassIsRecognized()
    {
        for (const char* name :
             {"ＯＫ",         "0_OK",     "ok_front", "MT_Free",  "No-Anomaly", "defect_free", "non_defective",
              "NonDefective", "nodefect", "良品",     "正常",     "合格",       "合",          "PASS",
              "OK品",         "01_良",    "キズなし", "異常無し", "良品画像",   "GoodParts",   "undamaged",
              "No1_OK",       "none",     "○",        "◯",        "i.O."}) {
            QVERIFY2(findGoodClass({name}, "").has_value(), name);
        }
        for (const char* name : {"not_ok",     "NotOK",       "NOK",     "不良品",          "不良",
                                 "不合格",     "abnormal",    "no_good", "NoGood",          "nonconforming",
                                 "ＮＧ",       "def_front",   "broken",  "token",           "bypass",
                                 "fine_crack", "normal_wear", "No1_NG",  "not_defect_free", "良品以外",
                                 "改良",       "stainless",   "0",       "n.i.O.",          ""}) {
            QVERIFY2(!findGoodClass({name}, "").has_value(), name);
        }
        QCOMPARE(findGoodClass({"ok_reworked", "OK", "NG"}, ""), std::optional(1));
        QCOMPARE(findGoodClass({"1.0", "0.0"}, "0"), std::optional(1));
    }

    void namesAreCleanedAndSorted()
    {
        QCOMPARE(cleanName(" Osaka\u3000"), std::string("Osaka"));
        for (const char* blank : {" ", "N/A", "-", "?"}) {
            QVERIFY2(cleanName(blank).empty(), blank);
        }
        std::vector<std::string> names{"b", "10", "a", "2"};
        sortNames(names);
        QCOMPARE(names, (std::vector<std::string>{"2", "10", "a", "b"}));
    }

    void splitsAreRecognized()
    {
        QVERIFY(splitFromName("Train_data") == Split::training);
        QVERIFY(splitFromName("検証用データ") == Split::validation);
        QVERIFY(splitFromName("test set") == Split::test);
        QVERIFY(!splitFromName("contest"));
        QVERIFY(!splitFromName("data"));
    }

    void theMostFrequentSpellingWins()
    {
        Manifest manifest{{{"1", "ok", "Osaka"}, {"2", "OK", "OSAKA"}, {"3", "OK", "Osaka"}, {"4", "ＯＫ", "Osaka"}}};
        unifySpellings(manifest);
        for (const Sample& sample : manifest.samples) {
            QVERIFY(sample.foundClass == "OK");
            QVERIFY(sample.site == "Osaka");
        }
        QCOMPARE(manifest.warnings.size(), std::size_t(1));
    }
};

QTEST_GUILESS_MAIN(TestLabels)

}  // namespace test_labels

#include "test_labels.moc"
