// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/programs.h"

#include <QTemporaryDir>

namespace gossip::test {

/// A temporary copy of files that an earlier release wrote; see data/stored/README.md.
class StoredWork {
public:
    /// Unpacks data/stored/<name>.tar.xz.
    explicit StoredWork(const QString& name)
    {
        const QString archive = QStringLiteral(GOSSIP_TEST_DATA "/stored/%1.tar.xz").arg(name);
        const Ended unpacked =
            runProgram(QStringLiteral("tar"), {QStringLiteral("-xf"), archive, QStringLiteral("-C"), m_folder.path()});
        if (unpacked.code != 0) {
            qFatal("%s", qPrintable(unpacked.err));
        }
    }

    QString path(const QString& item) const { return m_folder.filePath(item); }

    /// Runs the command line in the copy, which is also its home, because stored work names its data relative to that.
    Ended cli(const QStringList& arguments, const QStringList& environment = {}) const
    {
        const QStringList inTheCopy{QStringLiteral("-C"), m_folder.path(), QStringLiteral("HOME=") + m_folder.path()};
        return runProgram(QStringLiteral("env"), inTheCopy + environment + QStringList{program()} + arguments);
    }

private:
    QTemporaryDir m_folder;
};

}  // namespace gossip::test
