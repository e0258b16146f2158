// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/models.h"
#include "cli/commands.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/common/terminal_format.h"
#include "cli/json.h"
#include "cli/shared_options.h"
#include "cli/status_line.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/backbone/pretrained.h"

#include <CLI/CLI.hpp>

#include <iostream>
#include <memory>
#include <string>

namespace gossip::cli {
namespace {

/// Arguments of the `models` command.
struct ModelsArguments {
    std::string action = "list";  ///< Or "download" or "install".
    std::string backbone = kDefaultBackbone;
    std::string file;
    bool yes = false;
    bool quiet = false;
    bool json = false;
};

constexpr int kBackboneDetailIndent = 12;

/// Formats a detail that is not wrapped, so that it can be copied.
std::string backboneDetailLine(const std::string& label, const std::string& text)
{
    return padded("  " + label, kBackboneDetailIndent) + text + "\n";
}

/// Formats what the user must see before downloading.
std::string backboneText(const PretrainedBackbone& backbone)
{
    return backbone.id + " (" + backbone.label + ")\n" +
           backboneDetailLine("Size", formatBytes(double(backbone.bytes))) +
           backboneDetailLine("Source", downloadUrl(backbone)) +
           labeledText("  License", backbone.licenseNote, kBackboneDetailIndent);
}

std::string installationStatus(const PretrainedBackbone& backbone)
{
    if (installedPath(backbone).empty()) {
        return "not installed";
    }
    return isInstalledIntact(backbone) ? "installed" : "damaged";
}

std::string backboneListJson()
{
    Json list = Json::array();
    for (const PretrainedBackbone& backbone : pretrainedBackbones()) {
        const std::string path = installedPath(backbone);
        list.push_back({{"id", backbone.id},
                        {"label", backbone.label},
                        {"bytes", backbone.bytes},
                        {"source", downloadUrl(backbone)},
                        {"sha256", backbone.checksum},
                        {"license", backbone.licenseNote},
                        {"status", installationStatus(backbone)},
                        {"path", path.empty() ? Json() : Json(path)}});
    }
    return list.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string backboneListText()
{
    std::string text;
    for (const PretrainedBackbone& backbone : pretrainedBackbones()) {
        std::string status = installationStatus(backbone);
        if (status != "installed") {
            status += "; run gossiplab-cli models download " + backbone.id;
        }
        text += backboneText(backbone) + backboneDetailLine("Status", status);
        if (const std::string path = installedPath(backbone); !path.empty()) {
            text += backboneDetailLine("File", path);
        }
    }
    return text;
}

bool userConfirmsDownload()
{
    std::cerr << "Download it? [y/N] " << std::flush;
    const std::string answer = toLowerAscii(readAnswer().value_or(""));
    return answer == "y" || answer == "yes";
}

int printInstalled(const PretrainedBackbone& backbone)
{
    return printOutput(backbone.id + " is installed: " + installedPath(backbone) + "\n");
}

int downloadModel(
    const PretrainedBackbone& backbone, const ModelsArguments& arguments,
    const std::function<void(double)>& onProgress = [](double) {})
{
    if (isInstalledIntact(backbone)) {
        return printInstalled(backbone);
    }
    std::cerr << backboneText(backbone);
    if (const std::string damaged = installedPath(backbone); !damaged.empty()) {
        std::cerr << damaged << " is damaged and must be downloaded again.\n";
    }
    // A script cannot answer, and its author has asked for the download.
    if (!arguments.yes && canAskUser() && !userConfirmsDownload()) {
        return printDiagnostic("Nothing was downloaded", kExitFailed);
    }
    installSignalHandlers();
    StatusLine status(arguments.quiet);
    const auto total = double(backbone.bytes);
    const Result<void> downloaded = downloadBackbone(backbone, [&](double share) {
        status.show("Downloading: " + formatBytesIn(share * total, byteUnit(total)) + " of " + formatBytes(total));
        onProgress(share);
        return !stopRequested();
    });
    status.clear();
    if (downloaded) {
        return printInstalled(backbone);
    }
    printDiagnostic(downloaded.error().str(), kExitFailed);
    if (!stopRequested()) {
        std::cerr << "If this PC has no internet access, download the source above on another PC, copy it here and "
                     "run:\n  gossiplab-cli models install "
                  << backbone.id << " model.safetensors\n";
    }
    return kExitFailed;
}

int installModel(const PretrainedBackbone& backbone, const std::string& file)
{
    std::cerr << backboneText(backbone);
    const Result<void> installed = installBackbone(backbone, file);
    if (!installed) {
        return printDiagnostic(installed.error().str(), kExitFailed);
    }
    return printInstalled(backbone);
}

/// Lists, downloads or installs pretrained backbones. Returns the exit code.
Result<int> modelsCommand(const CLI::App& command, const ModelsArguments& arguments)
{
    if (arguments.action != "download") {
        GOSSIP_TRY(refuseOptions(command, {"--yes"}, "applies only to models download"));
    }
    if (arguments.action == "list") {
        GOSSIP_TRY(refuseOptions(command, {"BACKBONE"}, "applies only to models download and models install"));
        return printOutput(arguments.json ? backboneListJson() : backboneListText());
    }
    GOSSIP_TRY(refuseOptions(command, {"--json"}, "applies only to the list of backbones"));
    const PretrainedBackbone* backbone = findPretrainedBackbone(arguments.backbone);
    if (backbone == nullptr) {
        return printDiagnostic(
            "There is no pretrained backbone named \"" + arguments.backbone +
                "\"; name one that gossiplab-cli models lists, as in: gossiplab-cli models install dinov2-small FILE",
            kExitBadInput);
    }
    if (arguments.action == "download") {
        if (!arguments.file.empty()) {
            return printDiagnostic("download takes no file; use models install", kExitBadInput);
        }
        return downloadModel(*backbone, arguments);
    }
    if (arguments.file.empty()) {
        return printDiagnostic("Give the downloaded file: gossiplab-cli models install " + backbone->id + " FILE",
                               kExitBadInput);
    }
    return installModel(*backbone, arguments.file);
}

}  // namespace

bool offerBackboneDownload(const std::function<void(double share)>& onProgress)
{
    return downloadModel(*findPretrainedBackbone(kDefaultBackbone), {}, onProgress) == kExitDone;
}

void addModelsCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<ModelsArguments>();
    CLI::App* models = app.add_subcommand("models", "List, download or install pretrained backbones");
    models
        ->add_option("ACTION", arguments->action,
                     "list (the default), download, or install (from a file, for a PC without internet access)")
        ->type_name("")
        ->check(CLI::IsMember({"list", "download", "install"}).description(""));
    models->add_option("BACKBONE", arguments->backbone, "The backbone's name (default: " + arguments->backbone + ")");
    models->add_option("FILE", arguments->file, "install: the file that was downloaded on another PC");
    models->add_flag("-y,--yes", arguments->yes, "Download without asking, as when there is no terminal");
    addQuietFlag(*models, arguments->quiet);
    models->add_flag("--json", arguments->json, "Print the list as JSON");
    models->footer("A backbone (model.backbone) is a pretrained network that lets you train with few images. For the "
                   "architectures that you can train (model.id), see gossiplab-cli list models.\n\n"
                   "Only the download uses the internet. It honors HF_ENDPOINT, HTTPS_PROXY, NO_PROXY "
                   "and SSL_CERT_FILE.\n\n"
                   "Examples:\n  gossiplab-cli models\n  gossiplab-cli models download dinov2-small\n"
                   "  gossiplab-cli models install dinov2-small /media/usb/model.safetensors");
    models->callback([models, arguments, &exitCode] { exitCode = exitCodeOf(modelsCommand(*models, *arguments)); });
}

}  // namespace gossip::cli
