// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/bundled_files.h"

#include "engine/core/platform/process.h"

#include <QFile>

namespace gossip::ui {

QString bundledPath(const QString& name)
{
    return QFile::decodeName(gossip::resourceFolder().c_str()) + QLatin1Char('/') + name;
}

bool isBundled(const QString& path)
{
    return path.startsWith(bundledPath(QString()));
}

}  // namespace gossip::ui
