// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTest>
#include <nlohmann/json.hpp>

/// Lets QCOMPARE print JSON. Otherwise Qt would try each of its implicit conversions, which does not compile on
/// Windows.
template <>
inline char* QTest::toString(const nlohmann::json& value)
{
    return qstrdup(value.dump().c_str());
}
