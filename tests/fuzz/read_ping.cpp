// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/ping_output.h"
#include "tests/fuzz/fuzz_target.h"

#include <cmath>

using namespace gossip;

std::vector<QByteArray> fuzz::seeds()
{
    QByteArray withDropout;
    for (const int number : {1, 2, 3, 4, 5, 6, 7, 8, 15, 16, 17, 18, 19, 20}) {
        withDropout += "64 bytes from 10.0.0.2: icmp_seq=" + QByteArray::number(number) + " ttl=64 time=61.2 ms\n";
    }
    withDropout += "20 packets transmitted, 14 received, 30% packet loss, time 19020ms\n"
                   "rtt min/avg/max/mdev = 60.112/61.204/70.001/0.902 ms\n";
    return {withDropout,
            "Reply from 10.0.0.2: bytes=32 time=21ms TTL=57\r\nRequest timed out.\r\nRequest timed out.\r\n"
            "Sent = 157, Received = 156, Lost = 1 (0% loss),\r\nMinimum = 21ms, Maximum = 35ms, Average = 24ms",
            "300 packets transmitted, 294 received, +2 errors, 2% packet loss, time 299410ms\n"
            "rtt min/avg/max/mdev = 60,112/61,204/70,001/0,902 ms"};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const Result<PingSummary> summary = readPingOutput(std::string(data, data + size));
    if (!summary) {
        fuzz::mustBeOneSentence(summary.error().message);
        return 0;
    }
    fuzz::must(std::isfinite(summary->roundTripMs));
    fuzz::must(summary->roundTripMs >= 0.0);
    if (summary->counts) {
        fuzz::must(summary->counts->lost >= 0);
        fuzz::must(summary->counts->lost < summary->counts->sent);
    }
    if (summary->dropouts) {
        fuzz::must(summary->dropouts->share > 0.0 && summary->dropouts->share <= 1.0);
        fuzz::must(summary->dropouts->otherLoss >= 0.0 && summary->dropouts->otherLoss <= 1.0);
    }
    return 0;
}
