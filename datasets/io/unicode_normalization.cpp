// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/unicode_normalization.h"

#include <gossip/core/utf8.h>

#include <algorithm>
#include <optional>
#include <vector>

namespace gossip::datasets {
namespace {

/// A combining mark, its canonical combining class, and its (base, composed) character pairs.
struct CombiningMark {
    char32_t mark;
    int combiningClass;
    std::u32string_view pairs;
};

/// Unicode's canonical compositions, sorted by mark (from UnicodeData.txt; the stability policy rules out additions).
// clang-format off
constexpr CombiningMark kCombiningMarks[] = {
    {0x0300, 230, U"AÀEÈIÌNǸOÒUÙWẀYỲaàeèiìnǹoòuùwẁyỳ¨῭ÂẦÊỀÔỒÜǛâầêềôồüǜĂẰăằĒḔēḕŌṐōṑƠỜơờƯỪưừΑᾺΕῈΗῊΙῚΟῸΥῪΩῺαὰεὲηὴιὶοὸ"
                  U"υὺωὼϊῒϋῢЕЀИЍеѐиѝἀἂἁἃἈἊἉἋἐἒἑἓἘἚἙἛἠἢἡἣἨἪἩἫἰἲἱἳἸἺἹἻὀὂὁὃὈὊὉὋὐὒὑὓὙὛὠὢὡὣὨὪὩὫ᾿῍῾῝"},
    {0x0301, 230, U"AÁCĆEÉGǴIÍKḰLĹMḾNŃOÓPṔRŔSŚUÚWẂYÝZŹaácćeégǵiíkḱlĺmḿnńoópṕrŕsśuúwẃyýzź¨΅ÂẤÅǺÆǼÇḈÊẾÏḮÔỐÕṌØǾÜǗâấåǻ"
                  U"æǽçḉêếïḯôốõṍøǿüǘĂẮăắĒḖēḗŌṒōṓŨṸũṹƠỚơớƯỨưứΑΆΕΈΗΉΙΊΟΌΥΎΩΏαάεέηήιίοόυύωώϊΐϋΰϒϓГЃКЌгѓкќἀἄἁἅἈἌἉἍἐἔἑἕ"
                  U"ἘἜἙἝἠἤἡἥἨἬἩἭἰἴἱἵἸἼἹἽὀὄὁὅὈὌὉὍὐὔὑὕὙὝὠὤὡὥὨὬὩὭ᾿῎῾῞"},
    {0x0302, 230, U"AÂCĈEÊGĜHĤIÎJĴOÔSŜUÛWŴYŶZẐaâcĉeêgĝhĥiîjĵoôsŝuûwŵyŷzẑẠẬạậẸỆẹệỌỘọộ"},
    {0x0303, 230, U"AÃEẼIĨNÑOÕUŨVṼYỸaãeẽiĩnñoõuũvṽyỹÂẪÊỄÔỖâẫêễôỗĂẴăẵƠỠơỡƯỮưữ"},
    {0x0304, 230, U"AĀEĒGḠIĪOŌUŪYȲaāeēgḡiīoōuūyȳÄǞÆǢÕȬÖȪÜǕäǟæǣõȭöȫüǖǪǬǫǭȦǠȧǡȮȰȯȱΑᾹΙῙΥῩαᾱιῑυῡИӢУӮиӣуӯḶḸḷḹṚṜṛṝ"},
    {0x0306, 230, U"AĂEĔGĞIĬOŎUŬaăeĕgğiĭoŏuŭȨḜȩḝΑᾸΙῘΥῨαᾰιῐυῠАӐЕӖЖӁИЙУЎаӑеӗжӂийуўẠẶạặ"},
    {0x0307, 230, U"AȦBḂCĊDḊEĖFḞGĠHḢIİMṀNṄOȮPṖRṘSṠTṪWẆXẊYẎZŻaȧbḃcċdḋeėfḟgġhḣmṁnṅoȯpṗrṙsṡtṫwẇxẋyẏzżŚṤśṥŠṦšṧſẛṢṨṣṩ"},
    {0x0308, 230, U"AÄEËHḦIÏOÖUÜWẄXẌYŸaäeëhḧiïoötẗuüwẅxẍyÿÕṎõṏŪṺūṻΙΪΥΫιϊυϋϒϔІЇАӒЕЁЖӜЗӞИӤОӦУӰЧӴЫӸЭӬаӓеёжӝзӟиӥоӧуӱчӵ"
                  U"ыӹэӭіїӘӚәӛӨӪөӫ"},
    {0x0309, 230, U"AẢEẺIỈOỎUỦYỶaảeẻiỉoỏuủyỷÂẨÊỂÔỔâẩêểôổĂẲăẳƠỞơởƯỬưử"},
    {0x030A, 230, U"AÅUŮaåuůwẘyẙ"},
    {0x030B, 230, U"OŐUŰoőuűУӲуӳ"},
    {0x030C, 230, U"AǍCČDĎEĚGǦHȞIǏKǨLĽNŇOǑRŘSŠTŤUǓZŽaǎcčdďeěgǧhȟiǐjǰkǩlľnňoǒrřsštťuǔzžÜǙüǚƷǮʒǯ"},
    {0x030F, 230, U"AȀEȄIȈOȌRȐUȔaȁeȅiȉoȍrȑuȕѴѶѵѷ"},
    {0x0311, 230, U"AȂEȆIȊOȎRȒUȖaȃeȇiȋoȏrȓuȗ"},
    {0x0313, 230, U"ΑἈΕἘΗἨΙἸΟὈΩὨαἀεἐηἠιἰοὀρῤυὐωὠ"},
    {0x0314, 230, U"ΑἉΕἙΗἩΙἹΟὉΡῬΥὙΩὩαἁεἑηἡιἱοὁρῥυὑωὡ"},
    {0x031B, 216, U"OƠUƯoơuư"},
    {0x0323, 220, U"AẠBḄDḌEẸHḤIỊKḲLḶMṂNṆOỌRṚSṢTṬUỤVṾWẈYỴZẒaạbḅdḍeẹhḥiịkḳlḷmṃnṇoọrṛsṣtṭuụvṿwẉyỵzẓƠỢơợƯỰưự"},
    {0x0324, 220, U"UṲuṳ"},
    {0x0325, 220, U"AḀaḁ"},
    {0x0326, 220, U"SȘTȚsștț"},
    {0x0327, 202, U"CÇDḐEȨGĢHḨKĶLĻNŅRŖSŞTŢcçdḑeȩgģhḩkķlļnņrŗsştţ"},
    {0x0328, 202, U"AĄEĘIĮOǪUŲaąeęiįoǫuų"},
    {0x032D, 220, U"DḒEḘLḼNṊTṰUṶdḓeḙlḽnṋtṱuṷ"},
    {0x032E, 220, U"HḪhḫ"},
    {0x0330, 220, U"EḚIḬUṴeḛiḭuṵ"},
    {0x0331, 220, U"BḆDḎKḴLḺNṈRṞTṮZẔbḇdḏhẖkḵlḻnṉrṟtṯzẕ"},
    {0x0338, 1, U"<≮=≠>≯←↚→↛↔↮⇐⇍⇒⇏⇔⇎∃∄∈∉∋∌∣∤∥∦∼≁≃≄≅≇≈≉≍≭≡≢≤≰≥≱≲≴≳≵≶≸≷≹≺⊀≻⊁≼⋠≽⋡⊂⊄⊃⊅⊆⊈⊇⊉⊑⋢⊒⋣⊢⊬⊨⊭⊩⊮⊫⊯⊲⋪⊳⋫⊴⋬⊵⋭"},
    {0x0342, 230, U"¨῁αᾶηῆιῖυῦωῶϊῗϋῧἀἆἁἇἈἎἉἏἠἦἡἧἨἮἩἯἰἶἱἷἸἾἹἿὐὖὑὗὙὟὠὦὡὧὨὮὩὯ᾿῏῾῟"},
    {0x0345, 240, U"ΑᾼΗῌΩῼάᾴήῄαᾳηῃωῳώῴἀᾀἁᾁἂᾂἃᾃἄᾄἅᾅἆᾆἇᾇἈᾈἉᾉἊᾊἋᾋἌᾌἍᾍἎᾎἏᾏἠᾐἡᾑἢᾒἣᾓἤᾔἥᾕἦᾖἧᾗἨᾘἩᾙἪᾚἫᾛἬᾜἭᾝἮᾞἯᾟὠᾠὡᾡὢᾢὣᾣὤᾤὥᾥ"
                  U"ὦᾦὧᾧὨᾨὩᾩὪᾪὫᾫὬᾬὭᾭὮᾮὯᾯὰᾲὴῂὼῲᾶᾷῆῇῶῷ"},
    {0x0653, 230, U"\u0627\u0622"},
    {0x0654, 230, U"\u0627\u0623\u0648\u0624\u064A\u0626\u06C1\u06C2\u06D2\u06D3\u06D5\u06C0"},
    {0x0655, 220, U"\u0627\u0625"},
    {0x093C, 7, U"\u0928\u0929\u0930\u0931\u0933\u0934"},
    {0x09BE, 0, U"\u09C7\u09CB"},
    {0x09D7, 0, U"\u09C7\u09CC"},
    {0x0B3E, 0, U"\u0B47\u0B4B"},
    {0x0B56, 0, U"\u0B47\u0B48"},
    {0x0B57, 0, U"\u0B47\u0B4C"},
    {0x0BBE, 0, U"\u0BC6\u0BCA\u0BC7\u0BCB"},
    {0x0BD7, 0, U"\u0B92\u0B94\u0BC6\u0BCC"},
    {0x0C56, 91, U"\u0C46\u0C48"},
    {0x0CC2, 0, U"\u0CC6\u0CCA"},
    {0x0CD5, 0, U"\u0CBF\u0CC0\u0CC6\u0CC7\u0CCA\u0CCB"},
    {0x0CD6, 0, U"\u0CC6\u0CC8"},
    {0x0D3E, 0, U"\u0D46\u0D4A\u0D47\u0D4B"},
    {0x0D57, 0, U"\u0D46\u0D4C"},
    {0x0DCA, 9, U"\u0DD9\u0DDA\u0DDC\u0DDD"},
    {0x0DCF, 0, U"\u0DD9\u0DDC"},
    {0x0DDF, 0, U"\u0DD9\u0DDE"},
    {0x102E, 0, U"\u1025\u1026"},
    {0x1B35, 0, U"\u1B05\u1B06\u1B07\u1B08\u1B09\u1B0A\u1B0B\u1B0C\u1B0D\u1B0E\u1B11\u1B12\u1B3A\u1B3B\u1B3C\u1B3D"
                U"\u1B3E\u1B40\u1B3F\u1B41\u1B42\u1B43"},
    {0x3099, 8, U"うゔかがきぎくぐけげこごさざしじすずせぜそぞただちぢつづてでとどはばひびふぶへべほぼゝゞウヴカガキギクグケゲコゴサザシジスズセゼソゾタダチヂツヅテデトドハバヒビフブヘベホボワヷヰヸヱヹヲヺヽヾ"},
    {0x309A, 8, U"はぱひぴふぷへぺほぽハパヒピフプヘペホポ"},
    {0x110BA, 7, U"\U00011099\U0001109A\U0001109B\U0001109C\U000110A5\U000110AB"},
    {0x11127, 0, U"\U00011131\U0001112E\U00011132\U0001112F"},
    {0x1133E, 0, U"\U00011347\U0001134B"},
    {0x11357, 0, U"\U00011347\U0001134C"},
    {0x114B0, 0, U"\U000114B9\U000114BC"},
    {0x114BA, 0, U"\U000114B9\U000114BB"},
    {0x114BD, 0, U"\U000114B9\U000114BE"},
    {0x115AF, 0, U"\U000115B8\U000115BA\U000115B9\U000115BB"},
    {0x11930, 0, U"\U00011935\U00011938"},
};
// clang-format on

/// Hangul syllables: 19 leading consonants × 21 vowels × 28 trailing consonants, in this order.
constexpr char32_t kHangulSyllableBase = 0xAC00;
constexpr char32_t kHangulLeadingBase = 0x1100;
constexpr char32_t kHangulVowelBase = 0x1161;
/// One before the first trailing consonant, because index 0 means none.
constexpr char32_t kHangulTrailingBase = 0x11A7;
constexpr char32_t kHangulLeadingCount = 19;
constexpr char32_t kHangulVowelCount = 21;
constexpr char32_t kHangulTrailingCount = 28;

/// Returns the Hangul syllable that two characters form, or 0 if they form none.
char32_t composeHangul(char32_t first, char32_t second)
{
    if (first - kHangulLeadingBase < kHangulLeadingCount && second - kHangulVowelBase < kHangulVowelCount) {
        return kHangulSyllableBase +
               ((first - kHangulLeadingBase) * kHangulVowelCount + second - kHangulVowelBase) * kHangulTrailingCount;
    }
    const bool open = first - kHangulSyllableBase < kHangulLeadingCount * kHangulVowelCount * kHangulTrailingCount &&
                      (first - kHangulSyllableBase) % kHangulTrailingCount == 0;
    return open && second > kHangulTrailingBase && second - kHangulTrailingBase < kHangulTrailingCount
               ? first + second - kHangulTrailingBase
               : 0;
}

const CombiningMark* findMark(char32_t character)
{
    const auto* const found =
        std::lower_bound(std::begin(kCombiningMarks), std::end(kCombiningMarks), character,
                         [](const CombiningMark& mark, char32_t wanted) { return mark.mark < wanted; });
    return found != std::end(kCombiningMarks) && found->mark == character ? found : nullptr;
}

/// Returns the composition of \p base and \p mark, or 0 if there is none.
char32_t composeWithMark(char32_t base, const CombiningMark& mark)
{
    for (std::size_t i = 0; i < mark.pairs.size(); i += 2) {
        if (mark.pairs[i] == base) {
            return mark.pairs[i + 1];
        }
    }
    return 0;
}

std::string toUtf8(std::u32string_view characters)
{
    std::string text;
    for (const char32_t character : characters) {
        if (character < 0x80) {
            text += static_cast<char>(character);
            continue;
        }
        const int tail = character < 0x800 ? 1 : character < 0x10000 ? 2 : 3;  // Continuation bytes, 6 bits each.
        text += static_cast<char>((0xFF00U >> unsigned(tail + 1)) | (character >> unsigned(6 * tail)));
        for (int k = tail - 1; k >= 0; --k) {
            text += static_cast<char>(0x80U | ((character >> unsigned(6 * k)) & 0x3FU));
        }
    }
    return text;
}

}  // namespace

std::string normalizeNfc(std::string_view utf8)
{
    const bool plain = std::all_of(utf8.begin(), utf8.end(), [](char c) { return static_cast<signed char>(c) >= 0; });
    const std::optional<std::vector<char32_t>> characters = plain ? std::nullopt : decodeUtf8(utf8);
    if (!characters) {
        return std::string(utf8);
    }
    std::u32string out;
    std::size_t base = 0;  // Index of the character that marks combine with.
    int before = 0;        // Combining class of the last uncombined mark after that character.
    for (const char32_t character : *characters) {
        const CombiningMark* const mark = findMark(character);
        const bool adjoining = !out.empty() && out.size() == base + 1;
        char32_t joined = adjoining ? composeHangul(out[base], character) : 0;
        // A mark combines across other marks unless one of the same or a higher class is in between.
        if (joined == 0 && mark != nullptr && !out.empty() && (adjoining || before < mark->combiningClass)) {
            joined = composeWithMark(out[base], *mark);
        }
        if (joined != 0) {
            out[base] = joined;
            continue;
        }
        if (mark != nullptr && mark->combiningClass > 0) {
            before = mark->combiningClass;
        } else {
            base = out.size();
            before = 0;
        }
        out += character;
    }
    return toUtf8(out);
}

}  // namespace gossip::datasets
