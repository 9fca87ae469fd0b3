import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import Raft
import Routing
import Telegram
import Transport
import Wire

/// A link that can be clicked, with everything of the answer that is the same for each click.
struct PreparedLink {
    /// Which link.
    let id: LinkID
    /// Where it leads to without a rule.
    let project: ProjectID
    /// Its own pool, of that project.
    let pool: PoolID?
    /// From then on it answers no more.
    let expires: LogTime?
    /// The redirect up to the token.
    let redirect: PreparedResponse
    /// Where a click with a parameter is sent to instead, and what else the rule says.
    let rules: [(rule: LinkTerms.Rule, redirect: PreparedResponse)]
    /// What the link does with a click besides.
    let terms: LinkTerms
    /// The `clickIdParameter` of each project that the link leads to and that keeps click IDs.
    var clickIDParameters: [ProjectID: Text] = [:]
    /// The query parameters that the link reads besides the UTM values.
    var parameterNames: [Text] = ["lang"]

    /// The rule that decides on a click with this query; nil: none does.
    func rule(for query: [UInt8]?) -> (rule: LinkTerms.Rule, redirect: PreparedResponse)? {
        guard !rules.isEmpty, let query else { return nil }
        var items = URLEncoding.items(query)
        let repaired = ForwardedQuery.repaired(query, names: parameterNames)
        if repaired != query { items += URLEncoding.items(repaired) }
        // Punctuation after the link is ignored unless a rule names the value with it.
        if let last = items.last, ForwardedQuery.mayBeAltered(query),
            !rules.contains(where: { $0.rule.matches(name: last.name, value: last.value) })
        {
            items.append((last.name, Text(ForwardedQuery.withoutTrailer(last.value.string))))
        }
        return rules.first { each in
            items.contains { each.rule.matches(name: $0.name, value: $0.value) }
        }
    }
}

extension LinkTerms {
    /// The query with the link's UTM values where it has none.
    func completed(_ query: [UInt8]) -> [UInt8] {
        guard utm.contains(where: { !$0.isEmpty }) else { return query }
        let present = URLEncoding.items(query).map(\.name)
        var completed = query
        for (name, value) in zip(LinkTerms.utmNames, utm)
        where !value.isEmpty && !present.contains(name) {
            if !completed.isEmpty { completed.append(UInt8(ascii: "&")) }
            completed += name.utf8 + [UInt8(ascii: "=")] + URLEncoding.encode(value.utf8)
        }
        return completed
    }
}

/// `GET /{code}`: a click on a magic link. Answered by this node alone, also without a leader: the
/// click is kept in the spool and the visitor is sent to the bot with a token.
final class ClickHandler {
    /// Links prepared before all are forgotten. They are forgotten as well whenever any changes.
    private static let maxPreparedLinks = 4096
    /// The longest path under which a prepared link is kept, in bytes.
    private static let maxPreparedPathBytes = 256

    private let node: NodeHandle
    private let nodeID: NodeID
    private let loop: EventLoop
    private let intake: ClickIntake
    private let linkURL: String
    /// The proxies whose `X-Forwarded-For` names the visitor.
    private let proxies: [IPRange]
    private var budget: ClickBudget
    private var flags = ClickFlags()
    /// `Keyring.signers` for start tokens.
    private var tokenKeys: [(key: HMACKey, until: LogTime)] = []
    /// Makes fingerprints of visitors.
    private var visitorKey = HMACKey([])
    /// Links clicked lately, by path.
    private var preparedLinks: [[UInt8]: PreparedLink] = [:]
    /// Each link as it was at its last event.
    private var seenLinks: [LinkID: Link] = [:]

    init(node: NodeHandle, services: NodeServices) {
        self.node = node
        (nodeID, loop, intake) = (services.configuration.node, services.loop, services.clicks)
        linkURL = services.configuration.telegram.linkURL
        proxies = services.configuration.trustedProxies + services.configuration.clickProxies
        budget = ClickBudget(bytesPerDay: services.configuration.limits.clickDetailKiBPerDay << 10)
    }

    private var state: RoutingState { _read { yield node.state } }

    /// Every click and every `/start` changes a link's counts, which no redirect depends on.
    func linkChanged(_ id: LinkID) {
        let (old, new) = (seenLinks[id], node.read { $0.link(id) })
        if let old, let new, old.lifecycle == new.lifecycle, old.settings == new.settings,
            old.terms == new.terms
        {
            return
        }
        seenLinks[id] = new
        preparedLinks = [:]
    }

    func projectChanged() { preparedLinks = [:] }

    func keysChanged() {
        tokenKeys = node.secrets.signers.map { (HMACKey($0.key.tokenKey), $0.until) }
        visitorKey = HMACKey(node.secrets.active.visitorKey)
    }

    func retire() { (preparedLinks, seenLinks) = ([:], [:]) }

    /// Answers a click on a link that was clicked before; false leaves the request to the router.
    func clickPrepared(_ exchange: Exchange) -> Bool {
        guard !preparedLinks.isEmpty, let link = preparedLinks[exchange.request.path] else {
            return false
        }
        switch exchange.request.method {
        case .get, .head: break
        default: return false
        }
        if let expires = link.expires, expires <= clickTime { return false }
        keepClick(exchange, on: link, query: exchange.request.query)
        return true
    }

    /// Answers a request for a path that no route has: a click, or else an error.
    func click(_ exchange: Exchange, path segments: [Text]) throws(Problem) {
        let shared = SharedPath(segments)
        if let page = shared.passwordPage { return exchange.respond(Self.redirect(to: page)) }
        guard let link = state.link(sharedAs: shared.code) else {
            guard segments.count == 1 else { throw .notFound }
            return exchange.respond(Self.linkPage(404, "This link does not exist."))
        }
        guard state.effectiveLifecycle(of: link) == .active else {
            return exchange.respond(Self.linkPage(410, "This link is no longer available."))
        }
        guard link.settings.isEnabled, let project = state.project(link.settings.project) else {
            return exchange.respond(Self.linkPage(410, "This link is disabled."))
        }
        if let expires = link.settings.expires, expires <= clickTime {
            return exchange.respond(Self.linkPage(410, "This link has expired."))
        }
        var prepared = PreparedLink(
            id: link.id, project: project.id, pool: link.settings.pool,
            expires: link.settings.expires,
            redirect: redirect(to: project, opensApp: link.settings.opensApp),
            rules: link.terms.rules.compactMap { rule in
                guard let target = state.project(rule.project), target.lifecycle == .active else {
                    return nil
                }
                return (rule, redirect(to: target, opensApp: link.settings.opensApp))
            }, terms: link.terms)
        for id in [project.id] + link.terms.rules.map(\.project) where state.keepsClickIDs(of: id) {
            prepared.clickIDParameters[id] = state.project(id)?.settings.clickIDParameter
        }
        let customNames: [Text] = Array(prepared.clickIDParameters.values)
        let ruleNames: [Text] = prepared.rules.map { $0.rule.name }
        prepared.parameterNames += ClickIDs.names + customNames + ruleNames
        if preparedLinks.count >= Self.maxPreparedLinks { preparedLinks = [:] }
        let path = exchange.request.path
        if path.count <= Self.maxPreparedPathBytes, shared.query == nil {
            preparedLinks[path] = prepared
        }
        let query = exchange.request.query
        let joined = shared.query.map { $0 + (query.map { [UInt8(ascii: "&")] + $0 } ?? []) }
        keepClick(exchange, on: prepared, query: joined ?? query)
    }

    private static func redirect(to page: String) -> HTTPResponse {
        var response = linkPage(302, "This link opens in the console.")
        response.headers.append("Location", page)
        response.headers.append("Referrer-Policy", "no-referrer")
        return response
    }

    /// By which links expire: log time, as this node can tell it. That is the newest entry's and
    /// what has passed here since, so it goes on where a node is cut off from the others.
    private var clickTime: LogTime { node.logTime }

    /// The redirect to a project's bot, up to the token.
    private func redirect(to project: Project, opensApp: Bool) -> PreparedResponse {
        let bot = project.settings.botUsername
        let target =
            opensApp
            ? StartLink.app(bot: bot, payload: "")
            : StartLink.web(base: linkURL, bot: bot, payload: "")
        return PreparedResponse(
            status: 302, headers: ["Cache-Control": "no-store", "Referrer-Policy": "no-referrer"],
            open: "Location", value: target.utf8)
    }

    private func keepClick(_ exchange: Exchange, on link: PreparedLink, query: [UInt8]?) {
        let now = node.clusterTime
        let request = exchange.request
        func kept(_ name: String) -> Text {
            let bytes = request.headers.withField(named: name) { value in
                Array(value.prefix(ClickIntake.Limits.textBytes))
            }
            return Text(bytes ?? [])
        }
        let repaired = ForwardedQuery.repaired(query ?? [], names: link.parameterNames)
        let isPrivate = request.header("Sec-GPC") == "1"
        let address = exchange.clientAddress(behind: proxies)
        let userAgent = kept("User-Agent")
        var click = Click(
            key: intake.nextKey(), link: link.id, at: now, node: nodeID.rawValue,
            flag: flags.flag(of: request, agent: userAgent.utf8),
            address: isPrivate ? "" : VisitorAddress.kept(address, link.terms.addresses),
            userAgent: userAgent, referrer: kept("Referer"),
            language: kept("Accept-Language"),
            query: Text(
                link.terms.completed(
                    ClickQuery.stored(repaired, limit: ClickIntake.Limits.textBytes)))
        )
        // Without an address it would tell models of telephones apart and not people.
        if !click.address.isEmpty {
            click.fingerprint = fingerprint(of: [click.address, click.userAgent, click.language])
        }
        let led = link.rule(for: query)
        if !link.clickIDParameters.isEmpty,
            let custom = link.clickIDParameters[led?.rule.project ?? link.project]
        {
            click.tracking =
                isPrivate
                ? ClickTracking(hasOptedOut: true) : ClickIDs.tracking(of: repaired, custom: custom)
        }
        if !budget.covers(click, from: ClientNetwork(address), now: loop.now) {
            click = ClickBudget.withoutDetail(click)
            node.metrics.count(.clicksWithoutDetail)
        }
        let token = token(for: click, on: link, led?.rule, language(in: repaired, led?.rule))
        intake.keep(
            click,
            .init(
                answering: exchange.answering, redirect: led?.redirect ?? link.redirect,
                token: token))
    }

    /// What comes back with `/start`. What holds at the click is in it, as what the link says may
    /// change until then.
    private func token(
        for click: Click, on link: PreparedLink, _ rule: LinkTerms.Rule?, _ language: Text
    ) -> [UInt8] {
        let project = rule?.project ?? link.project
        var token = StartToken(
            link: link.id, key: click.key, at: click.at, language: language,
            pool: rule?.pool ?? (project == link.project ? link.pool : nil), project: project)
        if let rule, rule.headStartSeconds > 0 {
            token.rule = link.terms.rules.firstIndex(of: rule)
        }
        return token.text(key: tokenKeys[0].key)
    }

    /// A token has no room for a rule's head start, so it is read from the link as that is now.
    private func headStart(of token: StartToken) -> UInt32 {
        guard let position = token.rule, let rules = state.link(token.link)?.terms.rules,
            position < rules.count, rules[position].project == token.project
        else { return 0 }
        return rules[position].headStartSeconds
    }

    /// What `/start` carried: a token of ours is verified here, once, at the node that took it.
    func start(_ payload: Text, from user: Int64, in project: ProjectID) -> Start {
        if payload.isEmpty { return .plain }
        // A customer may paste the command, with whatever surrounded it.
        let value =
            StartLink.isValidPayload(payload) ? payload.utf8 : Array(payload.string.bare.utf8)
        for (key, until) in tokenKeys {
            guard let token = StartToken(value, key: key, projects: mayLeadTo),
                token.at <= until
            else { continue }
            return .click(
                link: token.link, key: token.key, clickedAt: token.at, language: token.language,
                pool: token.pool, project: token.project, headStartSeconds: headStart(of: token))
        }
        guard StartLink.isValidPayload(Text(value)),
            let (link, suffix) = state.link(startValue: Text(value), in: project, at: node.logTime)
        else { return .text(payload) }
        let clickID: Text = ClickTracking.isPlaceholder(suffix.utf8) ? "" : suffix
        let visitor = [Text("\(project)"), Text("\(user)")]
        var start = CodeStart(
            link: link.id, value: payload, clickID: clickID, query: Text(link.terms.completed([])),
            fingerprint: link.terms.addresses == .dropped ? 0 : fingerprint(of: visitor))
        if !clickID.isEmpty {
            // It uses no cluster key, so that it outlasts a rotation. Stored keys are signed.
            let hash = SHA256.hash(Array("\(project) \(link.id) \(clickID)".utf8))
            start.clickHash = hash.prefix(8).reduce(UInt64(0)) { $0 << 8 | UInt64($1) } >> 1
        }
        return .code(start)
    }

    /// The projects to whose bots a token of a link may lead: those that the link names first.
    private func mayLeadTo(_ link: LinkID) -> [ProjectID] {
        let (link, active) = node.read { ($0.link(link), $0.activeProjectIDs) }
        let named = link.map { [$0.settings.project] + $0.terms.rules.map(\.project) }
        return Array(((named ?? []) + active).prefix(StartToken.maxProjects))
    }

    /// What tells a visitor from another, of no more than is kept anyway.
    private func fingerprint(of texts: [Text]) -> UInt64 {
        var writer = ByteWriter(capacity: 256)
        for text in texts { writer.text(text) }
        let hash: UInt64 = visitorKey.mac(writer.bytes).prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
        return max(1, hash)
    }

    /// The language that a parameter rule says, or else what the parameter `lang` asks for; fixed
    /// at the click.
    private func language(in query: [UInt8], _ rule: LinkTerms.Rule?) -> Text {
        if let rule, !rule.language.isEmpty { return rule.language }
        guard !query.isEmpty else { return "" }
        return URLEncoding.items(query).first { $0.name == "lang" }?.value ?? ""
    }

    /// Answers the visitors whose clicks were kept, or could not be.
    func answerClicks(_ visitors: [ClickIntake.Visitor], areSafe: Bool) {
        node.metrics.countRequest(route: "/*", status: areSafe ? 302 : 503, by: visitors.count)
        guard areSafe else {
            let page = Self.linkPage(
                503, "This link is temporarily unavailable. Try again in a moment.")
            for visitor in visitors { visitor.answering.respond(page) }
            return
        }
        node.metrics.count(.clicksAccepted, by: visitors.count)
        for visitor in visitors {
            visitor.answering.respond(visitor.redirect, ending: visitor.token)
        }
    }

    private static func linkPage(_ status: Int, _ text: String) -> HTTPResponse {
        let page =
            "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><title>\(text)</title>"
            + "<p>\(text)</p></html>\n"
        var response = HTTPResponse(
            status: status, contentType: "text/html; charset=utf-8", body: Array(page.utf8))
        response.headers.append("Cache-Control", "no-store")
        return response
    }
}
