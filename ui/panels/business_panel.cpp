// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/business_panel.h"

#include "ui/bridge/run_session.h"
#include "ui/look/role.h"
#include "ui/look/theme.h"
#include "ui/models/words.h"

#include <gossip/findings.h>

#include <QEvent>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLocale>
#include <QSettings>

namespace gossip::ui {

namespace {

constexpr double kDearest = 1e9;
constexpr int kLongestCurrency = 8;
constexpr auto kHourKey = "prices/machine hour";
constexpr auto kGigabyteKey = "prices/gigabyte";
constexpr auto kCurrencyKey = "prices/currency";

/// Of one machine or of all together: "24 s", "6.5 min", "3.2 h".
QString machineTimeText(double hours)
{
    const double seconds = 3600.0 * hours;
    return seconds < 60.0 ? BusinessPanel::tr("%1 s").arg(numberText(seconds))
           : hours < 1.0  ? BusinessPanel::tr("%1 min").arg(numberText(60.0 * hours))
                          : BusinessPanel::tr("%1 h").arg(numberText(hours));
}

/// 0 is shown as empty: nobody has said a price.
QDoubleSpinBox* priceBox(const char* name, const char* key, QWidget* parent)
{
    auto* box = new QDoubleSpinBox(parent);
    box->setObjectName(QLatin1String(name));
    box->setRange(0.0, kDearest);
    box->setDecimals(2);
    box->setSpecialValueText(QStringLiteral(" "));
    box->setValue(QSettings().value(QLatin1String(key), 0.0).toDouble());
    return box;
}

}  // namespace

BusinessPanel::BusinessPanel(RunSession* run, QWidget* parent)
    : QFrame(parent),
      m_run(run),
      m_title(new QLabel(this)),
      m_mistakes(new QLabel(this)),
      m_hourLabel(new QLabel(this)),
      m_hour(priceBox("priceHour", kHourKey, this)),
      m_gigabyteLabel(new QLabel(this)),
      m_gigabyte(priceBox("priceGigabyte", kGigabyteKey, this)),
      m_currencyLabel(new QLabel(this)),
      m_currency(new QLineEdit(this))
{
    setRole(this, "panel");
    setRole(m_title, "title");
    m_currency->setObjectName(QStringLiteral("priceCurrency"));
    m_currency->setMaxLength(kLongestCurrency);
    m_currency->setFixedWidth(64);
    makeLayout();
    connect(m_hour, &QDoubleSpinBox::valueChanged, this, &BusinessPanel::keepPrices);
    connect(m_gigabyte, &QDoubleSpinBox::valueChanged, this, &BusinessPanel::keepPrices);
    connect(m_currency, &QLineEdit::textEdited, this, &BusinessPanel::keepPrices);
    connect(m_run, &RunSession::started, this, &BusinessPanel::begin);
    connect(m_run, &RunSession::updated, this, [this](const gossip::RunUpdate& update) {
        for (const gossip::Event& event : update.news.events) {
            m_meter.add(event);
        }
        for (const gossip::Record& record : update.news.records) {
            m_meter.add(record);
        }
        if (!update.news.records.empty()) {
            refresh();
        }
    });
    connect(m_run, &RunSession::ended, this, &BusinessPanel::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &BusinessPanel::retranslate);
    begin();
    retranslate();
}

void BusinessPanel::makeLayout()
{
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(12, 6, 12, 6);
    grid->setHorizontalSpacing(20);
    grid->setVerticalSpacing(2);
    auto* head = new QHBoxLayout;
    head->setSpacing(8);
    head->addWidget(m_title);
    head->addStretch();
    for (QWidget* widget : std::initializer_list<QWidget*>{m_hourLabel, m_hour, m_gigabyteLabel, m_gigabyte,
                                                           m_currencyLabel, m_currency}) {
        head->addWidget(widget);
    }
    grid->addLayout(head, 0, 0, 1, 2);
    m_mistakes->setObjectName(QStringLiteral("costOfMistakes"));
    m_mistakes->setTextFormat(Qt::PlainText);
    m_mistakes->setWordWrap(true);
    m_mistakes->setTextInteractionFlags(Qt::TextSelectableByMouse);
    grid->addWidget(m_mistakes, 1, 0, 1, 2);
    for (int i = 0; i < int(m_lines.size()); ++i) {
        QLabel*& line = m_lines[std::size_t(i)];
        line = new QLabel(this);
        line->setTextFormat(Qt::PlainText);
        line->setTextInteractionFlags(Qt::TextSelectableByMouse);
        grid->addWidget(line, 2 + i / 2, i % 2);
    }
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(1, 1);
    m_hourLabel->setBuddy(m_hour);
    m_gigabyteLabel->setBuddy(m_gigabyte);
    m_currencyLabel->setBuddy(m_currency);
}

gossip::Prices BusinessPanel::prices() const
{
    return {m_hour->value(), m_gigabyte->value(), m_currency->text().toStdString()};
}

void BusinessPanel::setLine(const std::optional<gossip::LineView>& line, const gossip::LineTerms& terms)
{
    m_line = line;
    m_costOfNone = line ? line->defects * terms.missPrice : 0.0;
    refresh();
}

QStringList BusinessPanel::texts() const
{
    QStringList all{m_mistakes->text()};
    for (const QLabel* line : m_lines) {
        all << line->text();
    }
    return all;
}

void BusinessPanel::begin()
{
    m_meter = gossip::BusinessMeter(m_run->scenario());
    refresh();
}

void BusinessPanel::keepPrices()
{
    QSettings settings;
    settings.setValue(QLatin1String(kHourKey), m_hour->value());
    settings.setValue(QLatin1String(kGigabyteKey), m_gigabyte->value());
    settings.setValue(QLatin1String(kCurrencyKey), m_currency->text());
    refresh();
}

QString BusinessPanel::money(double amount) const
{
    return tr("%1 %2", "amount, currency")
        .arg(QLocale().toString(amount, 'f', gossip::decimalsOf(m_currency->text().toStdString())), m_currency->text());
}

/// Of 1,000 pieces; empty where nothing is there to be inspected.
QString BusinessPanel::mistakesText() const
{
    if (!m_line) {
        return m_run->scenario().dataset.path.empty()
                   ? QString()
                   : tr("What mistakes cost stands here once “Good or defective” knows the good class.");
    }
    if (m_line->cost <= 0.0 && m_costOfNone <= 0.0) {
        return tr("Say under “Good or defective” what a mistake costs: then both stand here, mistakes with this model "
                  "and without any inspection.");
    }
    const QString both = tr("Mistakes among 1,000 pieces: %1. Without any inspection: %2.")
                             .arg(money(m_line->cost), money(m_costOfNone));
    return m_line->cost < m_costOfNone
               ? both
               : both + QLatin1Char(' ') + tr("With this threshold the inspection does not pay.");
}

QString BusinessPanel::costText(const gossip::Business& business) const
{
    const QString machines = machineTimeText(business.machineHours);
    if (m_hour->value() <= 0.0 && m_gigabyte->value() <= 0.0) {
        return tr("Machines: %1 together. With your prices above, the cost stands here.").arg(machines);
    }
    const QString cost =
        tr("Cost: %1 (machines, %2 together: %3; data: %4)")
            .arg(money(business.cost()), machines, money(business.machineCost), money(business.trafficCost));
    return business.costToTarget ? cost + tr("; until the goal %1").arg(money(*business.costToTarget)) : cost;
}

void BusinessPanel::refresh()
{
    m_mistakes->setText(mistakesText());
    const bool hasMistakes = !m_mistakes->text().isEmpty();
    m_mistakes->setVisible(hasMistakes);
    for (QLabel* line : m_lines) {  // who learns on a PC of their own rents nothing
        line->setVisible(!hasMistakes || m_hour->value() > 0.0 || m_gigabyte->value() > 0.0);
    }
    const gossip::Prices prices = this->prices();
    const gossip::Business business = gossip::rounded(m_meter.result(prices, m_run->summary()), prices.currency);
    const QString clock = m_run->scenario().clock == gossip::Clock::simulated
                              ? tr("virtual time")
                              : choiceText("clock", gossip::clockName(m_run->scenario().clock));
    if (m_run->summary() == nullptr) {  // whether the goal counts as reached is decided at the end
        m_lines[0]->setText(tr("So far: %1 (%2)").arg(timeText(business.seconds), clock));
    } else {
        const bool hasGoal = gossip::GoalWatch(m_run->scenario()).goal() > 0.0;
        m_lines[0]->setText(business.secondsToTarget
                                ? tr("Goal reached after %1 (%2)").arg(timeText(*business.secondsToTarget), clock)
                            : hasGoal ? tr("Goal not reached in %1 (%2)").arg(timeText(business.seconds), clock)
                                      : tr("Length: %1 (%2)").arg(timeText(business.seconds), clock));
    }
    const QString sent = dataText(std::uint64_t(business.gigabytes * 1e9 + 0.5));
    m_lines[1]->setText(business.gigabytesToTarget
                            ? tr("Data sent: %1, until the goal %2")
                                  .arg(sent, dataText(std::uint64_t(*business.gigabytesToTarget * 1e9 + 0.5)))
                            : tr("Data sent: %1").arg(sent));
    m_lines[2]->setText(costText(business));
    QString outages = business.outageSeconds > 0.0
                          ? tr("Outages: %1 with machines or lines down; machines stood still for %2")
                                .arg(timeText(business.outageSeconds), machineTimeText(business.idleMachineHours))
                          : tr("Outages: none");
    if (business.idleCost > 0.0) {
        outages += tr(" (%1)", "money").arg(money(business.idleCost));
    }
    m_lines[3]->setText(outages);
}

void BusinessPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
    }
    QFrame::changeEvent(event);
}

void BusinessPanel::retranslate()
{
    m_title->setText(tr("What it would cost"));
    m_hourLabel->setText(tr("A rented machine for an hour"));
    m_gigabyteLabel->setText(tr("A gigabyte sent"));
    m_currencyLabel->setText(tr("Currency"));
    m_currency->setText(QSettings()
                            .value(QLatin1String(kCurrencyKey), tr("USD", "usual currency of this language's readers"))
                            .toString());
    m_hour->setAccessibleName(m_hourLabel->text());
    m_gigabyte->setAccessibleName(m_gigabyteLabel->text());
    m_currency->setAccessibleName(m_currencyLabel->text());
    refresh();
}

}  // namespace gossip::ui
