// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/documents/recovery.h"

#include <gossip/scenario/parser.h>

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QGuiApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSaveFile>
#include <QSettings>
#include <QUuid>

namespace gossip::ui {

namespace {

constexpr int kRecoverySaveDelayMs = 1000;
constexpr qint64 kMaxRecoveryFileBytes = 4 << 20;

QString recoveryFolder()
{
    return QFileInfo(QSettings().fileName()).absolutePath() + QLatin1String("/recovery");
}

QString recoveryLockPath(const QString& file)
{
    return file + QLatin1String(".lock");
}

std::unique_ptr<QLockFile> tryLockRecoveryFile(const QString& file)
{
    auto lock = std::make_unique<QLockFile>(recoveryLockPath(file));
    lock->setStaleLockTime(0);  // The lock never expires while its process is alive.
    return lock->tryLock(0) ? std::move(lock) : nullptr;
}

std::optional<RecoveryData> readRecoveryFile(const QString& path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return std::nullopt;
    }
    const QJsonObject all = QJsonDocument::fromJson(file.read(kMaxRecoveryFileBytes)).object();
    RecoveryData recovered;
    recovered.scenarioPath = all.value(QLatin1String("path")).toString();
    const QByteArray json = all.value(QLatin1String("scenario")).toString().toUtf8();
    if (const auto scenario = gossip::parseScenario({json.constData(), std::size_t(json.size())});
        scenario && !json.isEmpty()) {
        recovered.edited = *scenario;
    }
    const QString folder = all.value(QLatin1String("run")).toString();
    if (wasInterrupted(runFolderState(folder))) {
        recovered.runFolder = folder;
    }
    return recovered.edited || !recovered.runFolder.isEmpty() ? std::optional(recovered) : std::nullopt;
}

}  // namespace

gossip::RunFolderState runFolderState(const QString& folder)
{
    return folder.isEmpty() ? gossip::RunFolderState::none
                            : gossip::runFolderState(QDir::toNativeSeparators(folder).toStdString());
}

bool wasInterrupted(gossip::RunFolderState state)
{
    return state == gossip::RunFolderState::interrupted || state == gossip::RunFolderState::unsaved;
}

Recovery::Recovery(Workspace* workspace, QObject* parent) : QObject(parent), m_workspace(workspace)
{
    QDir().mkpath(recoveryFolder());
    m_file = recoveryFolder() + QLatin1Char('/') + QUuid::createUuid().toString(QUuid::WithoutBraces) +
             QLatin1String(".json");
    m_lock = tryLockRecoveryFile(m_file);
    m_saveTimer.setSingleShot(true);
    m_saveTimer.setInterval(kRecoverySaveDelayMs);
    connect(&m_saveTimer, &QTimer::timeout, this, &Recovery::save);
    connect(m_workspace->document(), &ScenarioDocument::changed, &m_saveTimer, qOverload<>(&QTimer::start));
    connect(m_workspace->document(), &ScenarioDocument::saved, &m_saveTimer, qOverload<>(&QTimer::start));
    connect(m_workspace->run(), &RunSession::phaseChanged, &m_saveTimer, qOverload<>(&QTimer::start));
    connect(qGuiApp, &QGuiApplication::commitDataRequest, this, &Recovery::save, Qt::DirectConnection);
}

Recovery::~Recovery()
{
    if (!m_keepFile) {
        QFile::remove(m_file);
    }
}

void Recovery::keepOnExit()
{
    m_keepFile = true;
    save();
}

void Recovery::save()
{
    QJsonObject all;
    if (m_workspace->document()->isModified()) {
        all[QLatin1String("path")] = m_workspace->document()->path();
        all[QLatin1String("scenario")] = QString::fromStdString(gossip::toJson(m_workspace->document()->scenario()));
    }
    if (m_workspace->run()->isActive()) {
        all[QLatin1String("run")] = m_workspace->run()->folder();
    }
    if (all.isEmpty()) {
        QFile::remove(m_file);
        return;
    }
    QSaveFile file(m_file);
    if (file.open(QIODevice::WriteOnly)) {  // Best effort: a failure only disables recovery.
        file.write(QJsonDocument(all).toJson());
        file.commit();
    }
}

std::optional<RecoveryData> Recovery::find() const
{
    const QDir folder(recoveryFolder());
    for (const QFileInfo& info : folder.entryInfoList({QStringLiteral("*.json")}, QDir::Files, QDir::Time)) {
        const QString file = info.absoluteFilePath();
        if (file == m_file || !tryLockRecoveryFile(file)) {  // The file's window is still open.
            continue;
        }
        if (std::optional<RecoveryData> recovered = readRecoveryFile(file)) {
            recovered->file = file;
            return recovered;
        }
        QFile::remove(file);
    }
    return std::nullopt;
}

void Recovery::discard(const RecoveryData& recovered)
{
    QFile::remove(recovered.file);
}

}  // namespace gossip::ui
