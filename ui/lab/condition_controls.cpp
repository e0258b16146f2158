// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/condition_controls.h"

#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/worker_sites.h"
#include "engine/scenario/key_labels.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/choice_box.h"
#include "ui/common/intervention_text.h"
#include "ui/lab/session/lab_interventions.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"
#include "ui/lab/sidebar_row.h"
#include "ui/lab/value_slider.h"

#include <QVBoxLayout>

#include <algorithm>

namespace gossip::ui {

ConditionControls::ConditionControls(LabSession& lab, QWidget* parent)
    : QWidget(parent),
      m_lab(lab),
      m_for(new ChoiceBox(nullptr)),
      m_link(new ChoiceBox(nullptr)),
      m_pc(new ChoiceBox(nullptr))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(kSidebarSpacing);

    m_for->setToolTip(tr("The site whose link and PC the controls below change. You can also click it on the map. "
                         "Between two sites, the worse value holds."));
    addChoice(tr("For"), m_for, [this](const QVariant& site) { chooseSite(site.toString().toStdString()); });

    for (const LinkKind& kind : linkKinds()) {
        m_link->addItem(engineText(std::string(kind.label)), m_link->count());
    }
    m_link->setPlaceholderText(tr("Own"));
    addChoice(tr("Link"), m_link, [this](const QVariant& kind) {
        const Link& link = linkKinds().at(kind.toUInt()).typical;
        const Scenario& next = m_lab.settings().scenario();
        const auto hasOwnUpload = [](const auto& site) { return site.second.uploadMbps.has_value(); };
        // The upload is named only if one is set, so that the usual change stays short in charts and reports.
        const bool hasUpload = next.network.uploadMbps > 0.0 || std::ranges::any_of(next.sites, hasOwnUpload);
        set({{.latencyMs = link.latencyMs,
              .bandwidthMbps = link.bandwidthMbps,
              .uploadMbps = hasUpload ? std::optional(link.uploadMbps) : std::nullopt,
              .packetLoss = link.packetLoss,
              .dropouts = link.dropouts}});
    });

    const auto makeSlider = [](const QString& name, std::vector<double> values, QString (*format)(double)) {
        return new ValueSlider(name, std::move(values), format, ValueSlider::Shape::oneLine);
    };
    addSlider({makeSlider(tr("Packet loss"), {0.0, 0.001, 0.002, 0.005, 0.01, 0.02, 0.03, 0.05, 0.07, 0.1},
                          RunTexts::lossShare),
               kPacketLossSliderKey, &SiteConditions::packetLoss},
              &SiteSpec::packetLoss);
    addSlider({makeSlider(tr("Latency"), {0, 1, 5, 10, 15, 20, 30, 50, 100, 200, 500, 1000, 2000}, RunTexts::latency),
               kLatencySliderKey, &SiteConditions::latencyMs},
              &SiteSpec::latencyMs);
    // A bandwidth of 0 is unlimited, so it comes last.
    addSlider({makeSlider(tr("Bandwidth"), {0.1, 0.3, 1, 3, 10, 30, 100, 300, 1000, 0}, RunTexts::bandwidth),
               kBandwidthSliderKey, &SiteConditions::bandwidthMbps},
              &SiteSpec::bandwidthMbps);
    addSlider({makeSlider(tr("Dropouts"), {0.0, 0.01, 0.02, 0.05, 0.1, 0.15, 0.2, 0.3, 0.4, 0.5}, RunTexts::lossShare),
               kDropoutsSliderKey, &SiteConditions::dropouts},
              &SiteSpec::dropouts);

    for (const auto& [kind, name] : EnumNames<PcKind>::kAll) {
        m_pc->addItem(engineText(std::string(pcLabel(kind))), int(kind));
    }
    m_pc->setPlaceholderText(tr("Differs by site"));
    addChoice(tr("PC"), m_pc, [this](const QVariant& kind) {
        SiteSpec values;
        values.pc = PcKind(kind.toInt());
        set(values);
    });
    connect(&lab, &LabSession::pickedWorkerChanged, this, &ConditionControls::refresh);
}

void ConditionControls::addChoice(const QString& name, ChoiceBox* box,
                                  const std::function<void(const QVariant&)>& choose)
{
    connect(box, &ChoiceBox::chosen, this, choose);
    layout()->addWidget(makeSidebarRow(name, box));
}

void ConditionControls::addSlider(const Slider& slider, std::optional<double> SiteSpec::*own)
{
    connect(slider.widget, &ValueSlider::valuePicked, this, [this, key = slider.key, own](double value) {
        if (m_site.empty()) {
            report(m_lab.settings().setField(key, QString::number(value).toStdString()));
            return;
        }
        SiteSpec values;
        values.*own = value;
        set(values);
    });
    layout()->addWidget(slider.widget);
    m_sliders.push_back(slider);
}

void ConditionControls::chooseSite(const std::string& site)
{
    m_site = site;
    const std::vector<int> workers = workersOfSite(m_lab.settings().scenario().workers, site);
    m_lab.pickWorker(workers.empty() ? std::nullopt : std::optional(workers.front()));
}

void ConditionControls::set(const SiteSpec& values)
{
    const RunSession& run = m_lab.control();
    const bool isDuringRun = run.isInProgress() || run.phase() == RunSession::Phase::loading;
    report(m_lab.settings().setConditions(m_site, values, isDuringRun));
}

void ConditionControls::report(const QString& error)
{
    if (!error.isEmpty()) {
        refresh();
        Q_EMIT failed(error);
    }
}

void ConditionControls::refreshSites()
{
    const Scenario& next = m_lab.settings().scenario();
    const Groups sites = allSites(next.workers);
    // Other data can give the same sites other titles.
    if (sites == m_sites && m_for->itemText(1) == titleOfSite(next, sites.front().first)) {
        return;
    }
    m_sites = sites;
    m_for->clear();
    m_for->addItem(tr("All sites"), QString());
    for (const auto& [site, workers] : sites) {
        m_for->addItem(titleOfSite(next, site), QString::fromStdString(site));
    }
}

/// A worker can hold several sites, of which the chosen one stays.
void ConditionControls::followPickedWorker()
{
    const int picked = m_lab.pickedWorker().value_or(kNoReplica);
    const auto holdsPicked = [picked](const Groups::value_type& site) {
        return std::ranges::contains(site.second, picked);
    };
    auto site = std::ranges::find(m_sites, m_site, &Groups::value_type::first);
    if (site == m_sites.end() || !holdsPicked(*site)) {
        site = std::ranges::find_if(m_sites, holdsPicked);
    }
    m_site = site == m_sites.end() ? std::string() : site->first;
    m_for->setCurrentIndex(site == m_sites.end() ? 0 : int(site - m_sites.begin()) + 1);
}

void ConditionControls::refresh()
{
    refreshSites();
    followPickedWorker();
    const auto offer = [this](QWidget* control, const char* key, const QString& help) {
        const QString whyNoEffect = m_lab.settings().whyNoEffect(key);
        control->setEnabled(whyNoEffect.isEmpty());
        control->setToolTip(whyNoEffect.isEmpty() ? help : whyNoEffect);
    };
    offer(m_link, kLatencySliderKey, tr("Sets the four sliders to values that are typical of such a link."));
    for (const Slider& slider : m_sliders) {
        offer(slider.widget, slider.key, engineText(describeKey(slider.key).help));
    }
    offer(m_pc, kPcKindKey, tr("How the PC behaves. How often and for how long is under “All settings…”."));
    const Scenario& next = m_lab.settings().scenario();
    showValues(gossip::conditionsOf(next, m_site));
    const auto isSetAtAnySite = [&](const auto& isSet) {
        return m_site.empty() && std::ranges::any_of(next.sites, [&](const auto& site) { return isSet(site.second); });
    };
    const bool haveOwnLinks = isSetAtAnySite([](const LinkChange& own) { return own != LinkChange(); });
    const bool haveOwnPcs = isSetAtAnySite([](const SiteSpec& own) { return own.pc.has_value(); });
    m_link->setPlaceholderText(haveOwnLinks ? tr("Differs by site") : tr("Own"));
    if (haveOwnLinks) {
        m_link->setCurrentIndex(-1);
    }
    if (haveOwnPcs) {
        m_pc->setCurrentIndex(-1);
    }
}

void ConditionControls::showValuesOf(const ActiveInterventions& run)
{
    const std::optional<int> picked = m_lab.pickedWorker();
    showValues(picked && *picked < run.replicaCount() ? run.conditionsOf(*picked) : run.conditions());
}

void ConditionControls::showValues(const SiteConditions& conditions)
{
    const LinkKind* kind = conditions.uploadMbps > 0.0 ? nullptr : linkKindOf(conditions);
    const auto select = [](QComboBox* box, int row) {
        if (row != box->currentIndex()) {  // Otherwise an open list would lose the item that the user is pointing at.
            box->setCurrentIndex(row);
        }
    };
    select(m_link, kind == nullptr ? -1 : int(kind - linkKinds().data()));
    select(m_pc, m_pc->findData(int(conditions.pc)));
    for (const Slider& slider : m_sliders) {
        slider.widget->showValue(conditions.*slider.value);
    }
}

}  // namespace gossip::ui
