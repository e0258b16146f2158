// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/backbone/pretrained.h"
#include "tests/support/programs.h"

#include <QCryptographicHash>
#include <QDir>
#include <QTemporaryDir>

namespace gossip::test {

/// Runs model_server.py, which lists its behaviors, on this PC.
class ModelServer {
public:
    /// \param certificate  A PEM file with a key and a certificate, for HTTPS.
    explicit ModelServer(const QByteArray& weights = smallWeights(), const QString& certificate = {})
    {
        QFile file(weightsFile());
        if (!file.open(QIODevice::WriteOnly) || file.write(weights) != weights.size() || !file.flush()) {
            qFatal("The weights cannot be written");
        }
        QStringList arguments{"-B", GOSSIP_SOURCE_DIR "/tests/support/model_server.py", weightsFile(),
                              m_folder.filePath("log")};
        m_process.start("python3", certificate.isEmpty() ? arguments : arguments << certificate);
        while (!m_process.canReadLine() && m_process.waitForReadyRead(kPatienceMs)) {}
        m_address = "127.0.0.1:" + m_process.readLine().trimmed();
    }
    ~ModelServer()
    {
        m_process.closeWriteChannel();
        m_process.waitForFinished();
    }

    static QByteArray smallWeights() { return QByteArray("weights ").repeated(50000); }
    static PretrainedBackbone smallBackbone()
    {
        const QByteArray checksum = QCryptographicHash::hash(smallWeights(), QCryptographicHash::Sha256).toHex();
        return {"small", "Small", "lab/small", "c0ffee", std::uint64_t(smallWeights().size()), checksum.toStdString(),
                "Free."};
    }

    [[nodiscard]] QByteArray address() const { return m_address; }
    [[nodiscard]] QByteArray endpoint(const QByteArray& behavior) const
    {
        return "http://" + m_address + "/" + behavior;
    }
    [[nodiscard]] QString weightsFile() const { return m_folder.filePath("model.safetensors"); }
    [[nodiscard]] QByteArray requests() const { return contentOf(m_folder.filePath("log")); }

private:
    QTemporaryDir m_folder;
    QProcess m_process;
    QByteArray m_address;
};

/// Gives this process empty data folders below \p folder, and removes the variables that affect a download.
inline void isolateDownloads(const QTemporaryDir& folder)
{
    qputenv("XDG_DATA_HOME", folder.filePath("user").toUtf8());
    qputenv("XDG_DATA_DIRS", folder.filePath("system").toUtf8());
    for (const char* name : {"HF_ENDPOINT", "HF_HUB_DOWNLOAD_TIMEOUT", "http_proxy", "HTTP_PROXY", "https_proxy",
                             "HTTPS_PROXY", "all_proxy", "ALL_PROXY", "no_proxy", "NO_PROXY", "SSL_CERT_FILE",
                             "SSL_CERT_DIR", "CURL_CA_BUNDLE", "REQUESTS_CA_BUNDLE"}) {
        qunsetenv(name);
    }
}

}  // namespace gossip::test
