import APIModels
import HTTP
import HTTPService
import Jobs
import NodeRuntime
import Routing
import Telegram
import Transport

/// Constructs the HTTP handlers of one node, and passes requests and the node's events on to them.
/// Loop's thread only.
package final class APIServer: NodeDelegate {
    private let node: NodeHandle
    private let context: APIContext
    private let routes: Routes
    private let passwords: Passwords
    private let moderation: TextModeration
    private let clicks: ClickHandler
    private let updates: UpdatePipeline
    private let botAPI: BotAPIHandler
    private let monitoring: MonitoringHandlers

    /// The handlers of a node that is starting.
    package init(node: NodeHandle, services: NodeServices) {
        self.node = node
        context = APIContext(node: node, services: services)
        routes = Routes(context: context)
        passwords = Passwords(context: context, decoyHash: services.decoyHash)
        moderation = TextModeration(node: node)
        clicks = ClickHandler(node: node, services: services)
        updates = UpdatePipeline(
            node: node, services: services, clicks: clicks,
            features: [
                moderation, BroadcastUpdates(node: node), MenuUpdates(node: node),
                RatingUpdates(node: node), PaymentUpdates(node: node), ProgramUpdates(node: node),
            ])
        botAPI = BotAPIHandler(
            context: context, calls: services.programCalls, files: services.botFiles)
        monitoring = MonitoringHandlers(
            context: context, stalls: services.stalls,
            operators: OperatorHandlers(context: context, passwords: passwords), routes: routes)
        keysChanged()
        addRoutes(services)
    }

    private func addRoutes(_ services: NodeServices) {
        let replies = ReplyHandlers(context: context, moderation: moderation)
        let codeCheck = CodeCheck(context: context)
        let signIns = SignInHandlers(context: context, passwords: passwords, codeCheck: codeCheck)
        let passwordLinks = PasswordLinkHandlers(
            context: context, passwords: passwords, codeCheck: codeCheck, signIns: signIns)
        let twoFactor = TwoFactorHandlers(
            context: context, passwords: passwords, codeCheck: codeCheck)
        let ssoFlow = SSOFlow(context: context, client: services.openID)
        let ssoSettings = SSOSettingsHandlers(context: context, flow: ssoFlow)
        let account = OwnAccountHandlers(context: context)
        let agents = AgentHandlers(context: context, passwords: passwords)
        let projects = ProjectHandlers(
            context: context, hours: services.hours,
            verifier: BotVerifier(context: context, botInquiries: services.botInquiries))
        let intake = IntakeHandlers(
            context: context, webhooks: services.webhooks, frontDoor: services.frontDoor,
            intake: services.intake)
        let segments = SegmentHandlers(context: context)
        let links = LinkHandlers(context: context)
        let profiles = ProfileHandlers(context: context, moderation: moderation)
        // The router tries routes in this order, so the most frequent come first.
        let all: [any Handlers] = [
            replies,
            SessionHandlers(context: context),
            SessionActionHandlers(context: context),
            SessionListHandlers(context: context),
            TypingHandlers(context: context, indicator: services.typing),
            ReadMarkHandlers(context: context, marks: services.readMarks),
            MessageHandlers(context: context, moderation: moderation),
            FileHandlers(context: context, botFiles: services.botFiles),
            UploadHandlers(
                context: context, replies: replies, fileSender: services.fileSender,
                incarnation: services.incarnation),
            DeskHandlers(context: context, moderation: moderation),
            MentionHandlers(context: context),
            NoteChangeHandlers(context: context),
            NoticeHandlers(context: context, moderation: moderation),
            SuggestionHandlers(context: context),
            SearchHandlers(context: context),
            LiveHandlers(context: context, live: services.live),
            account, signIns, agents, projects, intake, segments, links, profiles, monitoring,
            MoveHandlers(context: context, signIns: signIns),
            SignInListHandlers(context: context),
            passwordLinks, twoFactor, ssoSettings,
            SSOSignInHandlers(
                context: context, flow: ssoFlow,
                accounts: SSOAccounts(context: context, passwords: passwords), signIns: signIns,
                links: passwordLinks, twoFactor: twoFactor),
            TokenHandlers(context: context),
            StaffHandlers(context: context),
            PersonalReplyHandlers(context: context),
            LifecycleHandlers(context: context, projects: projects, links: links, agents: agents),
            BotCheckHandlers(context: context, botInquiries: services.botInquiries),
            BotTestHandlers(context: context, watch: services.botTestWatch),
            PoolHandlers(context: context),
            StoredFileHandlers(context: context, fileSender: services.fileSender),
            DataLossHandlers(context: context),
            CustomerHandlers(context: context),
            CustomerListHandlers(context: context, segments: segments),
            CustomerImportHandlers(context: context, fileSender: services.fileSender),
            ClusterHandlers(context: context),
            CancelHandlers(context: context),
            DryRunHandlers(context: context, routes: routes),
            BroadcastHandlers(
                context: context, moderation: moderation, audiences: services.audiences),
            SubscriptionHandlers(context: context, profiles: profiles),
            CustomerActionHandlers(context: context, segments: segments),
            ChatTagHandlers(context: context),
            ConversionHandlers(context: context),
            ConnectedChatHandlers(context: context),
            HookHandlers(context: context),
            LinkReportHandlers(context: context),
            MenuHandlers(context: context, moderation: moderation),
            ModerationHandlers(context: context),
            OutcomeHandlers(context: context, profiles: profiles),
            PhoneHandlers(context: context, account: account),
            ProgramStatusHandlers(context: context, intake: intake),
            PushHandlers(context: context),
            RatingHandlers(context: context),
            SpendHandlers(context: context, fileSender: services.fileSender),
            TranslationHandlers(context: context, translator: services.translator),
            AssignmentHandlers(context: context),
            AuditHandlers(context: context),
            BoardHandlers(context: context),
            CheckupHandlers(context: context, botInquiries: services.botInquiries, intake: intake),
            ExportHandlers(context: context),
            StatisticsHandlers(context: context),
            WhatIfHandlers(context: context),
            AssetHandlers(context: context),
        ]
        for handlers in all { handlers.addRoutes(to: routes) }
    }

    // MARK: Requests

    package func route(_ exchange: Exchange) {
        let request = exchange.request
        if request.isBotAPICall { return botAPI.serveProgram(exchange) }
        guard node.isServing || !needsWholeState(request) else {
            if !context.admitGuest(exchange) { context.refuse(exchange, .joining) }
            return
        }
        if request.hasPathPrefix(WebhookAuthenticator.pathPrefix) {
            return updates.authenticate(exchange)
        }
        if clicks.clickPrepared(exchange) || context.admitGuest(exchange) { return }
        let segments = request.routeSegments
        let method = request.method == .head ? HTTPMethod.get : request.method
        switch routes.router.match(method, segments) {
        case .found(let handler, let name, let parts):
            exchange.onStatus { [node, started = context.loop.now] status in
                node.metrics.countResponse(
                    method: method.name, route: name, status: status,
                    seconds: Double(EventLoop.clock() - started) / 1e9)
            }
            handler(exchange, parts)
        case .methodNotAllowed(let allowed): refuseMethod(exchange, allowed)
        case .notFound:
            do throws(Problem) {
                guard method == .get, let first = segments.first, first != "api" else {
                    throw .notFound
                }
                if try context.manual.serve(exchange, path: segments) { return }
                try clicks.click(exchange, path: segments)
            } catch {
                context.refuse(exchange, error)
            }
        }
    }

    /// Whether the answer can be wrong at a node that does not have everything yet: it would call
    /// a project or a link unknown and a signed-in agent a stranger.
    private func needsWholeState(_ request: HTTPRequest) -> Bool {
        switch routes.router.match(.get, request.routeSegments) {
        case .found(_, let name, _): return name.hasPrefix("/api/")
        case .methodNotAllowed, .notFound: return true
        }
    }

    private func refuseMethod(_ exchange: Exchange, _ allowed: [HTTPMethod]) {
        var response = Problem(
            405, "method_not_allowed", "Method not allowed",
            detail: "This endpoint does not support \(exchange.request.method.name).",
            hint: "Use one of the methods in the Allow header."
        ).response
        response.headers.append("Allow", allowed.map(\.name).joined(separator: ", "))
        context.send(response, to: exchange)
    }

    package func consider(_ body: LargeBody) {
        body.head.request.isBotAPICall ? botAPI.considerProgramBody(body) : routes.consider(body)
    }

    package func routeOperations(_ exchange: Exchange) { monitoring.routeOperations(exchange) }

    package var waitingStrangers: Int { context.quotas.anonymousWaits.used }

    package func answerClicks(_ visitors: [ClickIntake.Visitor], areSafe: Bool) {
        clicks.answerClicks(visitors, areSafe: areSafe)
    }

    package func receive(
        _ update: Update, body: [UInt8], of project: ProjectID, completion: @escaping (Bool) -> Void
    ) {
        updates.admit(IncomingUpdate(update, body: body, of: project, from: .polling(completion)))
    }

    package func deliver(_ parked: ParkedUpdate, completion: @escaping (Bool) -> Void) {
        updates.decode(parked.body, of: parked.chat.project, from: .parked(completion))
    }

    package func runMethod(
        in response: HTTPResponse, of project: ProjectID, completion: @escaping () -> Void
    ) {
        botAPI.runMethod(in: response, of: project, completion: completion)
    }

    // MARK: Changes in the node

    package var subscriptions: Set<EventKind> { [.project, .link, .program] }

    package func applied(_ event: Event) {
        if case .programChanged(let id, _) = event { return botAPI.polls.programChanged(id) }
        if case .linkChanged(let id) = event { return clicks.linkChanged(id) }
        guard case .projectChanged(let id) = event else { return }
        clicks.projectChanged()
        updates.projectChanged(id)
        moderation.projectChanged(id)
        botAPI.gate.forgetTokens()
    }

    package func keysChanged() {
        context.keysChanged()
        clicks.keysChanged()
        updates.authenticator.keysChanged()
        botAPI.gate.forgetTokens()
        monitoring.operators.keysChanged()
    }

    package func membersChanged(count: Int) { passwords.gate.share(among: count) }

    package func retire() {
        clicks.retire()
        moderation.retire()
    }
}
