// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// What moc's output includes, which must have been read before a test's namespace opens (join_tests.cmake).
#include <QtCore/qmetatype.h>
#if __has_include(<QtCore/qtmochelpers.h>)
#include <QtCore/qtmochelpers.h>
#endif
#if __has_include(<QtCore/qxptype_traits.h>)
#include <QtCore/qxptype_traits.h>
#endif

#include <memory>
