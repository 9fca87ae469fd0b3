import Replica
import Routing
import Wire

/// Business accounts and client groups: their clients, their staff, and the manager who approves
/// them. Every step starts from any node's possibly stale view.
extension Workload {
    /// The texts of the project's automatic messages begin with one of these.
    static let automaticOpenings: [Text] = ["Welcome", "About"]
    /// They also have private chats.
    static let clients = [TelegramID(1), TelegramID(2), TelegramID(3), forgettable]
    private static let team = [TelegramID(201), TelegramID(202)]

    /// One step.
    func actInChats(_ project: ProjectID) throws {
        guard let state = view?.state,
            let settings = state.project(project)?.settings
        else { return }
        if !(settings.chats.business && settings.chats.groups),
            cluster.chance.happens(permille: 300)
        {
            return try switchChats(business: true, groups: true, project, state)
        }
        // Storms are short, so a request rarely waits.
        if let request = state.connectedChatIDs(nil, .requested, in: project).first,
            cluster.chance.happens(permille: 200)
        {
            return try submit(.chat(.decide(request, by: agents[0], .approve(someOptions))))
        }
        let recent = cluster.clientChats.recent
        switch cluster.chance.number(0...199) {
        case 0..<56: try writeAsClient(at: somePlace, project)
        case 56..<76: try writeAsStaff(project)
        case 76..<88 where !recent.isEmpty: try change(cluster.chance.pick(recent), project)
        case 88..<98 where !recent.isEmpty: try ingest(cluster.chance.pick(recent), project)
        case 76..<118: try decide(project, state)
        case 118..<128: try changeSite(project, state)
        case 128..<152: try work(project, state)
        case 152..<164: for _ in 0..<quorum { try send() }
        case 164..<170: try changeTeam(project)
        case 170..<174: try blockInChats(project, state)
        case 174..<186: try eraseInChats(project)
        case 186..<190: try evict(project)
        case 190..<195: try expire(project)
        case 195..<199: try misdirect(project, state)
        default:
            let business = cluster.chance.happens(permille: 500)
            try switchChats(business: business, groups: !business, project, state)
        }
    }

    // MARK: In Telegram

    private var somePlace: ClientChats.Place {
        let sites = cluster.clientChats.sites
        var place = ClientChats.Place(site: cluster.chance.pick(Array(sites.indices)))
        if sites[place.site].kind == .business { place.person = cluster.chance.pick(Self.clients) }
        if sites[place.site].isForum { place.topic = cluster.chance.pick([0, 7, 8]) }
        return place
    }

    /// A client writes in the conversation that has this customer number.
    func writeAsClient(to customer: Chat) throws {
        guard let place = cluster.clientChats.places[customer.user] else { return }
        try writeAsClient(at: place, customer.project)
    }

    private func writeAsClient(at place: ClientChats.Place, _ project: ProjectID) throws {
        // In a private chat, most of these would be for the menu or the program.
        let text = cluster.chance.pick([
            "hello", "/start", "/order", "/agent", "/stop", Self.keyword,
        ])
        let client = place.person ?? cluster.chance.pick(Self.clients)
        try post(text, by: .client(client), at: place, project)
    }

    private func writeAsStaff(_ project: ProjectID) throws {
        let last = cluster.clientChats.recent.last?.place
        let place = cluster.chance.pick([last, last, nil]) ?? somePlace
        let writers: [ClientChats.Writer] =
            place.person == nil
            ? Self.team.map { .teamMember($0) } + [.anonymousAdministrator, .channel, .otherBot]
            : [.owner, .owner, .greeting]
        try post("we are on it", by: cluster.chance.pick(writers), at: place, project)
    }

    private func post(
        _ text: Text, by writer: ClientChats.Writer, at place: ClientChats.Place,
        _ project: ProjectID
    ) throws {
        let site = cluster.clientChats.sites[place.site]
        guard site.membership != .removed, site.connection?.isEnabled != false else { return }
        let messageID = nextMessageID
        var post = ClientChats.Post(
            updateID: newUpdateID(), act: .write, place: place, writer: writer, siteID: site.id,
            connection: site.connection?.id, messageID: messageID, text: text)
        post.kind = cluster.chance.pick(["text", "text", "text", "voice", "sticker", "hologram"])
        post.hasMention = cluster.chance.happens(permille: 500)
        cluster.clientChats.add(post)
        // Otherwise it arrives when Telegram repeats it, behind later ones.
        if cluster.chance.happens(permille: 900) { try ingest(post, project) }
    }

    /// A message is edited or, in a Business chat, deleted.
    private func change(_ earlier: ClientChats.Post, _ project: ProjectID) throws {
        var post = earlier
        post.updateID = newUpdateID()
        post.act = post.connection != nil && cluster.chance.happens(permille: 500) ? .delete : .edit
        cluster.clientChats.add(post)
        try ingest(post, project)
    }

    /// A connection, the bot's membership or a topic changes, or a group is upgraded. The update
    /// that says so can be lost.
    private func changeSite(_ project: ProjectID, _ state: RoutingState) throws {
        let (place, updateID) = (somePlace, newUpdateID())
        var site = cluster.clientChats.sites[place.site]
        let isOpen = cluster.chance.happens(permille: 700)
        var command: ChatCommand?
        if var connection = site.connection {
            if isOpen {
                connection.date += 1
                connection.id = Text("\(site.id)-\(connection.date)")
            }
            connection.isEnabled = isOpen
            connection.rights = cluster.chance.happens(permille: 800) ? [.reply, .deleteSent] : []
            site.connection = connection
        } else if site.ids.contains(ClientChats.basicGroup), cluster.chance.happens(permille: 400) {
            site.ids = [ClientChats.basicGroup, ClientChats.supergroup]
            command = .migrate(project, from: ClientChats.basicGroup, to: ClientChats.supergroup)
        } else if site.isForum, cluster.chance.happens(permille: 600),
            let chat = state.connectedChat(telegramID: site.id, in: project),
            let number = state.customer(at: chat.id, topic: place.topic)
        {
            site.closedTopics = isOpen ? [] : [place.topic]
            var facts: [CustomerFact] = [.topic(isOpen ? .open : .closed), .topicName("Billing")]
            facts.append(.staffUsername(cluster.chance.pick(Self.team), "renamed"))
            let customer = Chat(project: project, user: number)
            command = .note(customer, cluster.chance.pick(facts), updateID: updateID)
        } else {
            site.membership =
                isOpen ? cluster.chance.pick([.member, .administrator, .restricted]) : .removed
        }
        cluster.clientChats.sites[place.site] = site
        var seen = sighting(of: site, as: site.id, updateID: updateID)
        if site.kind == .group {
            seen.membership = site.membership
            seen.addedBy = ChatInviter(id: Self.forgettable, name: "Ada", username: "")
        }
        guard cluster.chance.happens(permille: 800) else { return }
        try submit(.chat(command ?? .observe(project, seen)))
    }

    // MARK: The manager

    private func switchChats(
        business: Bool, groups: Bool, _ project: ProjectID, _ state: RoutingState
    ) throws {
        guard var settings = state.project(project)?.settings else { return }
        (settings.chats.business, settings.chats.groups) = (business, groups)
        settings.timers.completeMilliseconds = cluster.chance.pick([nil, 1_000])
        try submit(.updateProject(project, by: agents[0], settings))
        var book = state.deskBook(of: project)
        guard book.welcome.isEmpty else { return }
        (book.welcome, book.nobodyAvailable) = ("Welcome, {customer}", "About {minutes} minutes")
        try submit(.setDeskBook(project, by: agents[0], book))
    }

    private var someOptions: ChatOptions {
        var options = ChatOptions()
        options.automaticMessages = cluster.chance.happens(permille: 400)
        options.signsReplies = cluster.chance.happens(permille: 500)
        options.anonymousAdministrators = cluster.chance.pick([.client, .staff])
        options.answeredBy = cluster.chance.pick([.agents, .both])
        options.mentionsOnly = cluster.chance.happens(permille: 300)
        return options
    }

    private func decide(_ project: ProjectID, _ state: RoutingState) throws {
        let chats = state.connectedChats(in: project)
        // The workload's short retention would end every request before its approval.
        if chats.count < cluster.clientChats.sites.count,
            var settings = state.project(project)?.settings,
            settings.sessionRetentionMilliseconds != nil
        {
            settings.sessionRetentionMilliseconds = nil
            try submit(.updateProject(project, by: agents[0], settings))
        }
        guard !chats.isEmpty else { return }
        let (chat, options) = (cluster.chance.pick(chats), someOptions)
        let decision: ChatDecision
        switch cluster.chance.number(0...9) {
        case 0: decision = .decline
        case 1: decision = .forget
        case _ where chat.status != .approved: decision = .approve(options)
        case 2...4:
            let tags = state.customerSchema(of: project).tags.map(\.number)
            let chosen = tags.filter { _ in cluster.chance.happens(permille: 500) }
            return try submit(.profile(.tagChat(chat.id, by: agents[0], chosen)))
        default: decision = .configure(options)
        }
        try submit(.chat(.decide(chat.id, by: agents[0], decision)))
    }

    /// An agent links or unlinks their account, or the list of colleagues changes.
    private func changeTeam(_ project: ProjectID) throws {
        let agent = somebody
        let account = TelegramAccount(cluster.chance.pick(Self.team), name: "Bo", username: "")
        switch cluster.chance.number(0...5) {
        case 0, 1:
            let redeem = StaffCommand.redeemLink(
                agent, secretHash: "secret", account, in: project, updateID: newUpdateID())
            try submit(.staff(.issueLink(agent, secretHash: "secret"))) { [self] _ in
                try? submit(.staff(redeem))
            }
        case 2: try submit(.staff(.unlink(agent, by: agents[0])))
        case 3, 4:
            let named = cluster.chance.pick([agent, nil])
            try submit(.staff(.listColleague(account, as: named, in: project, by: agents[0])))
        default: try submit(.staff(.removeColleague(account.user, of: project, by: agents[0])))
        }
    }

    /// The customer numbers of all accounts and groups, ascending.
    func chatCustomers(of project: ProjectID, _ state: RoutingState) -> [TelegramID] {
        state.connectedChats(in: project).flatMap { state.customers(of: $0.id) }.sorted()
    }

    /// Somebody treats one of these customers like that of a private chat.
    private func misdirect(_ project: ProjectID, _ state: RoutingState) throws {
        let numbers = chatCustomers(of: project, state)
        guard !numbers.isEmpty else { return }
        let customer = Chat(project: project, user: cluster.chance.pick(numbers))
        let message = BotMessage(.sent, messageID: 1, kind: "text", text: "menu")
        var commands: [Command] = [
            .bot(.handOver(customer, HandoverRequest(.program))),
            .botCall(.record(customer, message)),
        ]
        for broadcast in state.broadcasts(of: project) where !broadcast.state.hasEnded {
            commands += [
                .broadcast(.trial(broadcast.id, by: agents[0], to: customer.user)),
                .broadcast(.queue(broadcast.id, from: broadcast.progress.next, numbers)),
            ]
        }
        try submit(cluster.chance.pick(commands))
    }

    // MARK: Agents

    /// An agent replies to a client whatever stands in the way, or completes their session.
    private func work(_ project: ProjectID, _ state: RoutingState) throws {
        let open = chatCustomers(of: project, state)
            .compactMap { state.latestSession(project: project, user: $0).flatMap(state.session) }
            .filter { $0.state != .completed }
        guard !open.isEmpty else { return }
        let session = cluster.chance.pick(open)
        let agent = session.owner ?? agents[0]
        try submit(
            cluster.chance.happens(permille: 650)
                ? .reply(session.id, by: agent, text: "let me help")
                : .complete(session.id, by: agent, version: session.version))
    }
}
