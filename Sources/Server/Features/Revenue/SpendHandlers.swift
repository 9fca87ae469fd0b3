import APIModels
import Base
import Bots
import CSVImport
import HTTP
import NodeRuntime
import Reports
import Routing
import Wire

/// A project's ad spend, for its managers.
struct SpendHandlers: Handlers {
    let context: APIContext
    let fileSender: FileSender

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/spend", scope: .read, list)
        routes.api(.post, "/projects/*/spend", scope: .manage, set)
        routes.api(.get, "/projects/*/spend/campaigns", scope: .read, listCampaigns)
        routes.api(.post, "/projects/*/spend/campaigns", scope: .manage, dryRun: true, mapCampaigns)
        routes.api(.post, "/projects/*/spend/import", scope: .manage, upload: admit) {
            call throws(Problem) in try call.withBodyHash(importFile)
        }
    }

    private var today: Int64 { Zone.utc.day(of: logTime.milliseconds) }

    private func links(of project: ProjectID) -> [LinkID: Link] {
        let links = state.links.filter { $0.settings.project == project }
        return Dictionary(uniqueKeysWithValues: links.map { ($0.id, $0) })
    }

    /// The link in the query, if there is one.
    private func link(_ call: APICall, of project: ProjectID) throws(Problem) -> LinkID? {
        guard let id: LinkID = try call.id(named: "link") else { return nil }
        guard state.link(id)?.settings.project == project else {
            throw .invalidParameter("link", .reference, "must be a link of this project.")
        }
        return id
    }

    private func list(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        func day(_ name: Text) throws(Problem) -> Int64? {
            guard let text = call.parameter(name) else { return nil }
            if let day = RFC3339.day(text) { return day }
            throw .invalidParameter("\(name)", .format, "must be a date such as 2026-03-01.")
        }
        let named = try call.calendarRange(at: logTime, insteadOf: ["firstDay", "lastDay"])?.days
        let first = try day("firstDay") ?? named?.first ?? .min
        let last = try day("lastDay") ?? named?.last ?? .max
        guard first <= last else {
            throw .invalidParameter("firstDay", .order, "must not be after the parameter lastDay.")
        }
        let (link, form) = (try link(call, of: project), try call.csv)
        let limit = try call.number("limit", default: 100, in: 1...APICall.maxThings)
        let cursor = try call.cursor(of: 2, separator: "-")
        try call.hold(quotas.reports)
        let (spend, links) = (state.adSpend(of: project), links(of: project))
        let newestFirst: @Sendable () -> [SpendEntry] = {
            spend.entries(on: first...last, of: link).sorted {
                ($1.day, $0.link) < ($0.day, $1.link)
            }
        }
        if let form {
            return call.respondLarge(contentType: CSV.contentType) {
                form.prefix + API.SpendView.csv(newestFirst(), links)
            }
        }
        call.offLoop { () -> [SpendEntry] in
            let rest = newestFirst().drop { entry in
                cursor.map { ($0[0], entry.link.rawValue) <= (entry.day, $0[1]) } ?? false
            }
            return Array(rest.prefix(limit + 1))
        } completion: { found in
            let page = Array(found.prefix(limit))
            let next = found.count > limit ? page.last.map { "\($0.day)-\($0.link)" } : nil
            call.respond(items: page, next: next) { API.SpendView($0, links) }
        }
    }

    private func set(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        let entries = try call.body(API.SpendBody.self)
            .entries(of: project, lastDay: SpendImport.lastDay(today: today), in: state)
        submit(entries, of: project, call) { API.SpendResult(entries, changed: $0) }
    }

    private func listCampaigns(_ call: APICall) throws(Problem) {
        let campaigns = state.campaignLinks(of: try call.managedProject().id)
        call.respond(items: campaigns, next: nil) { API.Campaign($0) }
    }

    private func mapCampaigns(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        let (body, known) = (
            try call.body(API.CampaignsBody.self), state.campaignLinks(of: project)
        )
        let usable = Set(links(of: project).keys.filter { state.canHaveCampaigns($0, in: project) })
        call.offLoop(in: workers.reports) { () -> Result<[CampaignLink], Problem> in
            Result { () throws(Problem) in try body.changes(to: known, links: usable) }
        } completion: { changes throws(Problem) in
            call.perform(
                .adSpend(.mapCampaigns(project, by: call.caller.agent, try changes.get(), [])),
                refused: Self.problem)
        }
    }

    private func admit(_ byteCount: Int, _ call: APICall) throws(Problem) -> UploadShare {
        _ = try call.managedProject()
        guard byteCount <= SpendImport.maxBytes else { throw Self.tooLarge }
        guard let share = fileSender.room.share(of: byteCount, for: call.caller.agent) else {
            throw .noRoomForFiles
        }
        return share
    }

    private func importFile(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        let file = call.exchange.request.body
        guard file.count <= SpendImport.maxBytes else { throw Self.tooLarge }
        try call.allowParameters([
            "preview", "mapping", "campaignLinks", "link", "currency", "dateOrder", "decimalMark",
            "unknownLinks", "possibleTotals", "skipLines", "countLines", "roundAmounts",
        ])
        let options = try importOptions(call, of: project)
        let isPreview = try call.number("preview", default: 0, in: 0...1) == 1
        try call.hold(quotas.reports)
        let (links, today) = (links(of: project), today)
        call.offLoop(in: workers.reports) { () -> Result<SpendImport, Problem> in
            Result { () throws(Problem) in
                try SpendImport(file, links: Array(links.values), today: today, options)
            }
        } completion: { result throws(Problem) in
            let read = try result.get()
            guard isPreview else {
                try read.possibleTotals.checkDecided()
                return submit(read.entries, read.newCampaigns, of: project, call) {
                    API.SpendResult(read, changed: $0, links)
                }
            }
            let spend = state.adSpend(of: project)
            let changed = read.entries.count { spend.amount(of: $0.link, on: $0.day) != $0.amount }
            call.respond(API.SpendResult(read, changed: changed, links))
        }
    }

    private func importOptions(_ call: APICall, of project: ProjectID) throws(Problem)
        -> SpendImport.Options
    {
        var options = SpendImport.Options()
        options.link = try link(call, of: project)
        if let code = call.parameter("currency") {
            options.currency = try API.checkedCurrency(code, "currency")
        }
        options.dateOrder = try call.choice("dateOrder", of: WrittenDay.Order.allCases, \.rawValue)
        options.decimalMark = try call.choice(
            "decimalMark", of: WrittenAmount.Mark.allCases, \.rawValue)
        options.skipsUnknownLinks =
            try call.choice("unknownLinks", of: ["refuse", "skip"], { $0 }) == "skip"
        options.roundsAmounts = try call.number("roundAmounts", default: 0, in: 0...1) == 1
        options.mapping = try call.object("mapping", of: "strings", \.string)
        options.possibleTotals.rule =
            try call.choice("possibleTotals", of: PossibleTotals.Rule.allCases, \.rawValue) ?? .ask
        options.possibleTotals.byLine = try lineDecisions(call)
        options.remembered = state.campaignLinks(of: project)
        options.stored = state.adSpend(of: project)
        let chosen = try call.object("campaignLinks", of: "strings", \.string)
        guard chosen.count <= CampaignLink.maxChanges else {
            throw .invalidParameter(
                "campaignLinks", .count, "can have at most \(CampaignLink.maxChanges) campaigns.")
        }
        for (name, id) in chosen {
            let link = Int64(id).map { LinkID($0) }
            guard link.map({ state.canHaveCampaigns($0, in: project) }) ?? id.isEmpty else {
                throw .invalidParameter(
                    "campaignLinks", .reference, "must have the IDs of links of this project.")
            }
            options.campaigns.updateValue(link, forKey: name)
        }
        return options
    }

    private func lineDecisions(_ call: APICall) throws(Problem) -> [Int: PossibleTotals.Decision] {
        var decisions: [Int: PossibleTotals.Decision] = [:]
        for decision in [PossibleTotals.Decision.skip, .count] {
            let name = "\(decision.rawValue)Lines"
            for word in call.parameter(Text(name))?.split(separator: ",") ?? [] {
                guard let line = Int(word.unpadded), line > 0 else {
                    throw .invalidParameter(name, .format, "must be line numbers such as 4,7.")
                }
                guard decisions.updateValue(decision, forKey: line) ?? decision == decision else {
                    throw .invalidParameter(name, .conflict, "has line \(line) of skipLines.")
                }
            }
        }
        return decisions
    }

    private func submit(
        _ entries: [SpendEntry], _ campaigns: [CampaignLink] = [], of project: ProjectID,
        _ call: APICall,
        result: @escaping (_ changed: Int) -> API.SpendResult
    ) {
        let by = call.caller.agent
        let command: SpendCommand =
            campaigns.isEmpty
            ? .set(project, by: by, entries) : .mapCampaigns(project, by: by, campaigns, entries)
        call.submit(
            .adSpend(command), refused: Self.problem, done: { call.respond(result(Int($0))) })
    }

    private static func problem(_ refusal: Refusal) -> Problem? {
        if refusal == .invalid(SpendCommand.full) { return full }
        guard refusal == .invalid(SpendCommand.tooManyCampaigns) else { return nil }
        return .invalid(
            "A project can remember at most \(CampaignLink.maxCount) campaigns.", .limit,
            field: "campaigns", hint: "Remove campaigns that have ended.")
    }

    private static let full = Problem.invalid(
        "A project can have at most \(AdSpend.maxEntries) entries of ad spend.", .limit,
        field: "items", hint: "Remove old entries by setting their amounts to 0.")
    private static let tooLarge = Problem(
        413, "too_large", "File too large",
        detail: "A file of ad spend can be at most \(SpendImport.maxBytes >> 20) MiB.",
        hint: "Split it by date, or remove the columns that are not imported.")
}
