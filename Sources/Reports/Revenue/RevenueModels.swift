import APIModels
import Routing
import Wire

/// A `RevenueReport` with the names that it needs, so that a worker can build its model.
package struct NamedRevenue: Sendable {
    fileprivate let report: RevenueReport
    fileprivate let project: ProjectID
    fileprivate var types: [ProjectID: OutcomeTypes] = [:]
    fileprivate let links: [API.Named?]
    fileprivate let agents: [API.Named?]

    /// Nil if the project has no outcome types and the report has no outcomes or ad spend.
    package init?(_ report: RevenueReport, of project: ProjectID, in state: RoutingState) {
        for id in [project] + report.typeIDs.map(\.project) {
            types[id] = state.outcomeTypes(of: id)
        }
        let hasFigures = report.total.all.count > 0 || !report.total.all.spend.isEmpty
        guard hasFigures || types[project]?.types.isEmpty == false else { return nil }
        (self.report, self.project) = (report, project)
        links = report.links.map { row in
            guard let link = row.key.flatMap(state.link) else { return nil }
            let name = link.settings.name.string
            return API.Named(id: "\(link.id)", name: name, lifecycle: link.lifecycle)
        }
        agents = report.agents.map { $0.key.map { state.named($0) } }
    }

    /// The project's rates. Without any, a row's spend can still be compared with revenue in its
    /// own currency. Nil if the report has neither rates nor spend.
    fileprivate func rates(for row: RevenueRow) -> ExchangeRates? {
        types[project]?.exchange
            ?? (row.all.spendCurrency ?? report.total.all.spendCurrency).map { .init(to: $0) }
    }

    /// Types of different projects, and a removed type and its successor, are merged by key.
    fileprivate func type(_ id: RevenueSums.TypeID) -> OutcomeType {
        types[id.project]?.type(number: id.number)
            ?? OutcomeType(key: "(removed)", name: "(removed)", kind: id.kind)
    }

    /// The project's types, followed by the others that the report counts.
    fileprivate var listedTypes: [OutcomeType] {
        let counted = report.typeIDs
            .sorted { ($0.project, $1.number) < ($1.project, $0.number) }.map(type)
        var keys: Set<Text> = []
        return ((types[project]?.types ?? []) + counted).filter { keys.insert($0.key).inserted }
    }
}

extension RevenueReport {
    fileprivate var typeIDs: Set<RevenueSums.TypeID> {
        Set(total.all.counts.keys).union(customers.keys)
    }
}

extension API {
    /// The outcomes and revenue in a link report.
    struct RevenueSection: Encodable {
        struct TypeView: Encodable {
            var key: String
            var name: String
            var kind: String
        }
        struct Amounts: Encodable {
            var currency: String
            var gross: String
            var refunds: String
            var net: String
        }
        struct Figures: Encodable {
            /// By the key of the type, without zeros.
            var counts: [String: Int] = [:]
            var revenue: [Amounts] = []
            /// Absent if there is none.
            var spend: [SpendTotal]?
            /// Absent if the project has no reporting currency and the report no ad spend.
            var returns: Returns?
        }
        struct OfLink: Encodable {
            @Null var link: Named?
            var figures: Figures
        }
        struct OfAgent: Encodable {
            @Null var agent: Named?
            var figures: Figures
        }
        struct OfValue: Encodable {
            var value: String
            var figures: Figures
        }
        struct OfDay: Encodable {
            var day: String
            var figures: Figures
        }
        struct OfWeek: Encodable {
            var week: String
            var figures: Figures
        }
        struct OfMonth: Encodable {
            var month: String
            var figures: Figures
        }
        /// A step of the funnel.
        struct Step: Encodable {
            var type: String
            var customers: Int
            var unidentified: Int
        }

        var touch: String
        var types: [TypeView]
        var currencies: [String]
        var total: Figures
        var attributed: Figures
        var links: [OfLink]
        var groups: [OfValue]
        var agents: [OfAgent]
        var days: [OfDay]
        var weeks: [OfWeek]
        var months: [OfMonth]
        /// Absent if the report has no ad spend.
        var paid: Figures?
        var funnel: [Step]

        init(_ named: NamedRevenue) {
            let report = named.report
            var keys: [RevenueSums.TypeID: String] = [:]
            for id in report.total.all.counts.keys { keys[id] = named.type(id).key.string }
            func figures(_ row: RevenueRow) -> Figures {
                let sums = row.all
                var figures = Figures()
                for (id, count) in sums.counts {
                    figures.counts[keys[id] ?? "", default: 0] += count
                }
                for currency in report.currencies {
                    guard let amounts = sums.amounts[currency] else { continue }
                    figures.revenue.append(
                        Amounts(
                            currency: currency.code.string, gross: currency.decimal(amounts.gross),
                            refunds: currency.decimal(amounts.refunds),
                            net: currency.decimal(amounts.net)))
                }
                figures.spend = sums.spend.isEmpty ? nil : SpendTotal.all(sums.spend)
                figures.returns = named.rates(for: row).map { Returns(row, $0) }
                return figures
            }
            touch = report.touch.rawValue
            types = named.listedTypes.map {
                TypeView(key: $0.key.string, name: $0.name.string, kind: $0.kind.word)
            }
            currencies = report.currencies.map(\.code.string)
            (total, attributed) = (figures(report.total), figures(report.attributed))
            links = zip(named.links, report.links).map {
                OfLink(link: $0, figures: figures($1.value))
            }
            groups = report.groups.map { OfValue(value: $0.key, figures: figures($0.value)) }
            agents = zip(named.agents, report.agents).map {
                OfAgent(agent: $0, figures: figures($1.value))
            }
            days = report.days.map { OfDay(day: $0.key, figures: figures($0.value)) }
            weeks = report.weeks.map { OfWeek(week: $0.key, figures: figures($0.value)) }
            months = report.months.map { OfMonth(month: $0.key, figures: figures($0.value)) }
            paid = report.total.all.spend.isEmpty ? nil : figures(RevenueRow(report.total.paid))
            funnel = named.listedTypes.filter { $0.kind != .refund }.map { type in
                let parts = report.customers.filter { named.type($0.key).key == type.key }.values
                let unidentified = parts.reduce(0) { $0 + $1.unidentified }
                return Step(
                    type: type.key.string,
                    customers: Set(parts.flatMap(\.known)).count + unidentified,
                    unidentified: unidentified)
            }
        }
    }
}

// MARK: CSV

extension API.RevenueSection {
    private static let netPrefix = "net."

    /// Whether a column's numbers can be negative.
    static func isSigned(column: String) -> Bool {
        column.hasPrefix(netPrefix) || Returns.signedColumns.contains(column)
    }

    private var spendCurrencies: [String] { (total.spend ?? []).map(\.currency) }

    var columns: [String] {
        let revenue = currencies.flatMap { ["gross.\($0)", "refunds.\($0)", Self.netPrefix + $0] }
        let spend = spendCurrencies.map { "spend.\($0)" }
        return types.map { "count.\($0.key)" } + revenue + spend
            + (total.returns == nil ? [] : Returns.columns)
    }

    func cells(_ figures: Figures) -> [String] {
        var amounts: [String: [String]] = [:]
        for each in figures.revenue {
            amounts[each.currency] = [each.gross, each.refunds, each.net]
        }
        let revenue = currencies.flatMap { amounts[$0] ?? ["0", "0", "0"] }
        let spend = spendCurrencies.map { code in
            figures.spend?.first { $0.currency == code }?.amount ?? ""
        }
        let blanks = total.returns == nil ? [] : Returns.columns.map { _ in "" }
        return types.map { "\(figures.counts[$0.key] ?? 0)" } + revenue + spend
            + (figures.returns?.cells ?? blanks)
    }
}

extension API.RevenueSection? {
    var rowsByLink: [[String]] {
        rows(["link", "name"]) {
            $0.links.map {
                ([$0.link?.id ?? "", $0.link?.name ?? RevenueReport.unattributed], $0.figures)
            }
        }
    }

    var rowsByValue: [[String]] { rows(["value"]) { $0.groups.map { ([$0.value], $0.figures) } } }

    var rowsByDay: [[String]] { rows(["day"]) { $0.days.map { ([$0.day], $0.figures) } } }

    var rowsByWeek: [[String]] { rows(["week"]) { $0.weeks.map { ([$0.week], $0.figures) } } }

    var rowsByMonth: [[String]] { rows(["month"]) { $0.months.map { ([$0.month], $0.figures) } } }

    var rowsByAgent: [[String]] {
        rows(["agent", "name"]) {
            $0.agents.map {
                ([$0.agent?.id ?? "", $0.agent?.name ?? RevenueReport.unattributed], $0.figures)
            }
        }
    }

    /// Only the header if the report has no such section.
    private func rows(
        _ head: [String], _ labelled: (Wrapped) -> [(labels: [String], figures: Wrapped.Figures)]
    ) -> [[String]] {
        guard let self else { return [head] }
        return [head + self.columns] + labelled(self).map { $0.labels + self.cells($0.figures) }
    }
}
