import Wire

/// The numbers of direct commands in the log. A number is never used for another meaning.
enum CommandTag: UInt8, CaseIterable {
    case advance = 1
    case bootstrap = 2
    case createAgent = 3
    case updateAgent = 4
    case signIn = 5
    case signOut = 6
    case createProject = 7
    case updateProject = 8
    case setMembers = 9
    case createLink = 10
    case updateLink = 11
    case update = 12
    case clicks = 13
    case renewLeases = 14
    case closeConnections = 15
    case setAway = 16
    case reply = 17
    case claim = 18
    case transfer = 19
    case giveBack = 20
    case complete = 21
    case reopen = 22
    case beginEpoch = 23
    case startSending = 24
    case finishSending = 25
    case resend = 26
    case raiseLevel = 27
    case forceOffline = 28
    case createPool = 29
    case updatePool = 30
    case removePool = 31
    case setMembersHandingOver = 32
    case takeOver = 33
    case bar = 34
    case resolveHours = 35
    case resolveHoursWithEdition = 180
    case createToken = 70
    case revokeToken = 71
    case addNote = 60
    case addRemark = 61
    case setTags = 62
    case setDeskBook = 63
    case setDeskBookWithExtras = 154
    case makeLink = 50
    case editLink = 51
    case clicksWithFingerprints = 52
    case through = 88
    case tellURL = 105
    case pointWebhook = 106
    case revise = 121
    case reviseQueued = 122
    case ifUnchanged = 130
    case moveSignIn = 131
    case signInFromNetwork = 132
    case createAgentWithKey = 133
    case forgetFiles = 141
    case barSeen = 190
    case renewHiddenLeases = 191
    case renewTouchedLeases = 195
    case resetTime = 210
    case reportIntake = 211
    case send = 170
}

extension ByteWriter {
    /// A command: its tag, then its fields in order.
    @inline(__always)
    mutating func put<each Field: Coded>(_ tag: CommandTag, _ field: repeat each Field) {
        u8(tag.rawValue)
        repeat put(each field)
    }
}

extension Command {
    /// Appends the command as it stands in the log: a tag and the fields in order.
    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .family(let command): command.base.encode(into: &writer)
        case .advance: writer.put(.advance)
        case .resetTime: writer.put(.resetTime)
        case .bootstrap(let login, let name, let hash): writer.put(.bootstrap, login, name, hash)
        case .createAgent(let by, let login, let name, let hash, let isAdmin, let key):
            let tag: CommandTag = key == nil ? .createAgent : .createAgentWithKey
            writer.put(tag, by, login, name, hash, isAdmin)
            if let key { writer.put(key) }
        case .updateAgent(let id, let by, let change): writer.put(.updateAgent, id, by, change)
        case .signIn(let id, let hash, let idle, let end, let details):
            writer.put(details == nil ? .signIn : .signInFromNetwork, id, Text(hash), idle, end)
            if let details { writer.put(details) }
        case .signOut(let id, let hash): writer.put(.signOut, id, Text(hash))
        case .createProject(let by, let settings): writer.put(.createProject, by, settings)
        case .updateProject(let id, let by, let new): writer.put(.updateProject, id, by, new)
        case .setMembers(let id, let by, let all, nil): writer.put(.setMembers, id, by, all)
        case .setMembers(let id, let by, let members, let successor?):
            writer.put(.setMembersHandingOver, id, by, members, successor)
        case .createLink(let by, let settings): writer.put(.createLink, by, settings)
        case .updateLink(let id, let by, let settings): writer.put(.updateLink, id, by, settings)
        case .update(let update):
            writer.u8(CommandTag.update.rawValue)
            writer.put(update)
        case .clicks(let clicks) where clicks.haveFingerprints:
            writer.u8(CommandTag.clicksWithFingerprints.rawValue)
            writer.varint(UInt64(clicks.count))
            for click in clicks { writer.put(FingerprintedClick(click)) }
        case .clicks(let clicks): writer.put(.clicks, clicks)
        case .renewLeases(let node, let incarnation, let leases) where leases.reportTouches:
            writer.put(.renewTouchedLeases, node, incarnation, leases)
            for lease in leases {
                writer.put(lease.hiddenMilliseconds)
                writer.put(lease.touchedMillisecondsAgo)
            }
        case .renewLeases(let node, let incarnation, let leases) where leases.tellHiddenTimes:
            writer.put(.renewHiddenLeases, node, incarnation, leases)
            for lease in leases { writer.put(lease.hiddenMilliseconds) }
        case .renewLeases(let node, let incarnation, let leases):
            writer.put(.renewLeases, node, incarnation, leases)
        case .bar(let user, let id, let by, let isBarred, nil):
            writer.put(.bar, user, id, by, isBarred)
        case .bar(let user, let id, let by, let isBarred, let version?):
            writer.put(.barSeen, user, id, by, isBarred, version)
        case .closeConnections(let node, let incarnation, let numbers):
            writer.put(.closeConnections, node, incarnation, numbers)
        case .setAway(let id, let isAway): writer.put(.setAway, id, isAway)
        case .send(let message): writer.put(.send, message)
        case .reply(let id, let by, let text): writer.put(.reply, id, by, text)
        case .claim(let id, let by, let version): writer.put(.claim, id, by, version)
        case .transfer(let id, let by, let to, let version, let remark, let confirmed):
            writer.put(.transfer, id, by, to, version, remark, confirmed)
        case .giveBack(let id, let by, let version): writer.put(.giveBack, id, by, version)
        case .complete(let id, let by, let version): writer.put(.complete, id, by, version)
        case .reopen(let id, let by, let version): writer.put(.reopen, id, by, version)
        case .takeOver(let id, let by, let version): writer.put(.takeOver, id, by, version)
        case .beginEpoch(let epoch): writer.put(.beginEpoch, epoch)
        case .startSending(let ids, let epoch): writer.put(.startSending, ids, epoch)
        case .finishSending(let id, let epoch, let result):
            writer.put(.finishSending, id, epoch, result)
        case .resend(let id, let by): writer.put(.resend, id, by)
        case .raiseLevel(let target): writer.put(.raiseLevel, target)
        case .forceOffline(let id, let by): writer.put(.forceOffline, id, by)
        case .createPool(let by, let id, let new): writer.put(.createPool, by, id, new)
        case .updatePool(let id, let by, let new): writer.put(.updatePool, id, by, new)
        case .removePool(let id, let by): writer.put(.removePool, id, by)
        case .resolveHours(let id, let hours, let times):
            let tag: CommandTag = times.edition == nil ? .resolveHours : .resolveHoursWithEdition
            writer.put(tag, id, hours, times)
        case .createToken(let by, let name, let agent, let hash, let scopes, let ends):
            writer.put(.createToken, by, name, agent, Text(hash))
            writer.u8(scopes.rawValue, isLonger: ends != nil)
            if let ends { writer.put(ends) }
        case .revokeToken(let id, let by): writer.put(.revokeToken, id, by)
        case .addNote(let id, let by, let text): writer.put(.addNote, id, by, text)
        case .addRemark(let id, let by, let text): writer.put(.addRemark, id, by, text)
        case .setTags(let id, let by, let add, let remove):
            writer.put(.setTags, id, by, add, remove)
        case .setDeskBook(let id, let by, let book) where book.hasExtras:
            writer.put(.setDeskBookWithExtras, id, by, book)
            DeskBook.extras.encode(book, into: &writer)
        case .setDeskBook(let id, let by, let book): writer.put(.setDeskBook, id, by, book)
        case .revise(let id, let by, let target, let revision, let verdict):
            writer.put(.revise, id, by, target, revision, verdict)
        case .reviseQueued(let id, let by, let revision, let verdict):
            writer.put(.reviseQueued, id, by, revision, verdict)
        case .forgetFiles(let holder, let incarnation):
            writer.put(.forgetFiles, holder, incarnation)
        case .makeLink(let by, let settings, let terms):
            writer.put(.makeLink, by, settings, terms)
        case .editLink(let id, let by, let version, let settings, let terms):
            writer.put(.editLink, id, by, version, settings, terms)
        case .tellURL(let node, let url): writer.put(.tellURL, node, url)
        case .reportIntake(let id, let report): writer.put(.reportIntake, id, report)
        case .pointWebhook(let id, let point): writer.put(.pointWebhook, id, point)
        case .through(let token, let command):
            writer.put(.through, token)
            command.encode(into: &writer)
        case .ifUnchanged(let since, let command):
            writer.put(.ifUnchanged, since)
            command.encode(into: &writer)
        case .moveSignIn(let old, let new): writer.put(.moveSignIn, Text(old), Text(new))
        }
    }

    /// Reads one command; the caller checks that nothing follows.
    ///
    /// An unknown tag is an error: a node that can't apply an entry must not go on.
    public static func decode(_ reader: inout ByteReader) throws(WireError) -> Command {
        try Command(from: &reader)
    }
}

extension Command: Coded {
    package init(from r: inout ByteReader) throws(WireError) {
        let start = r.offset
        let number = try r.u8()
        guard let tag = CommandTag(rawValue: number) else {
            self = try Command(familyTag: number, at: start, from: &r)
            return
        }
        switch tag {
        case .advance: self = .advance
        case .resetTime: self = .resetTime
        case .bootstrap:
            self = .bootstrap(login: try r.take(), name: try r.take(), passwordHash: try r.take())
        case .createAgent, .createAgentWithKey:
            self = .createAgent(
                by: try r.take(), login: try r.take(), name: try r.take(),
                passwordHash: try r.take(), isAdmin: try r.take(),
                loginKey: tag == .createAgent ? nil : try UInt64(from: &r))
        case .updateAgent: self = .updateAgent(try r.take(), by: try r.take(), try r.take())
        case .signIn, .signInFromNetwork: self = try Command(signIn: tag, from: &r)
        case .signOut: self = .signOut(try r.take(), tokenHash: try r.blob())
        case .createProject: self = .createProject(by: try r.take(), try r.take())
        case .updateProject: self = .updateProject(try r.take(), by: try r.take(), try r.take())
        case .setMembers: self = .setMembers(try r.take(), by: try r.take(), try r.take())
        case .createLink: self = .createLink(by: try r.take(), try r.take())
        case .updateLink: self = .updateLink(try r.take(), by: try r.take(), try r.take())
        case .update: self = .update(try r.take())
        case .clicks: self = .clicks(try r.take())
        case .closeConnections:
            self = .closeConnections(node: try r.take(), incarnation: try r.take(), try r.take())
        case .setAway: self = .setAway(try r.take(), try r.take())
        case .send: self = .send(try r.take())
        case .reply: self = .reply(try r.take(), by: try r.take(), text: try r.take())
        case .claim: self = .claim(try r.take(), by: try r.take(), version: try r.take())
        case .transfer:
            self = .transfer(
                try r.take(), by: try r.take(), to: try r.take(), version: try r.take(),
                remark: try r.take(), confirmed: try r.take())
        case .giveBack: self = .giveBack(try r.take(), by: try r.take(), version: try r.take())
        case .complete: self = .complete(try r.take(), by: try r.take(), version: try r.take())
        case .reopen: self = .reopen(try r.take(), by: try r.take(), version: try r.take())
        case .takeOver: self = .takeOver(try r.take(), by: try r.take(), version: try r.take())
        case .beginEpoch: self = .beginEpoch(try r.take())
        case .startSending: self = .startSending(try r.take(), epoch: try r.take())
        case .finishSending: self = .finishSending(try r.take(), epoch: try r.take(), try r.take())
        case .resend: self = .resend(try r.take(), by: try r.take())
        case .raiseLevel: self = .raiseLevel(to: try r.take())
        case .forceOffline: self = .forceOffline(try r.take(), by: try r.take())
        case .createPool: self = .createPool(by: try r.take(), try r.take(), try r.take())
        case .updatePool: self = .updatePool(try r.take(), by: try r.take(), try r.take())
        case .removePool: self = .removePool(try r.take(), by: try r.take())
        case .setMembersHandingOver: self = try Command(handingOverFrom: &r)
        case .renewLeases, .renewHiddenLeases, .renewTouchedLeases:
            self = try Command(leases: tag, from: &r)
        case .bar, .barSeen:
            self = .bar(
                try r.take(), of: try r.take(), by: try r.take(), try r.take(),
                version: tag == .bar ? nil : try UInt64(from: &r))
        case .resolveHours, .resolveHoursWithEdition:
            let (id, hours): (ProjectID, Hours) = (try r.take(), try r.take())
            var times = try OpenTimes(from: &r)
            if tag == .resolveHoursWithEdition { times.edition = try ZoneEdition(from: &r) }
            self = .resolveHours(id, hours, times)
        case .createToken: self = try Command(tokenFrom: &r)
        case .revokeToken: self = .revokeToken(try r.take(), by: try r.take())
        case .addNote: self = .addNote(try r.take(), by: try r.take(), text: try r.take())
        case .addRemark: self = .addRemark(try r.take(), by: try r.take(), text: try r.take())
        case .setTags:
            self = .setTags(
                try r.take(), by: try r.take(), add: try r.take(), remove: try r.take())
        case .setDeskBookWithExtras:
            let (id, by): (ProjectID, AgentID?) = (try r.take(), try r.take())
            var book: DeskBook = try r.take()
            try DeskBook.extras.decode(into: &book, from: &r)
            guard book.hasExtras else { throw WireError(.badValue("desk"), offset: r.offset) }
            self = .setDeskBook(id, by: by, book)
        case .setDeskBook: self = .setDeskBook(try r.take(), by: try r.take(), try r.take())
        case .revise:
            self = .revise(
                try r.take(), by: try r.take(), try r.take(), try r.take(), try r.take())
        case .reviseQueued:
            self = .reviseQueued(try r.take(), by: try r.take(), try r.take(), try r.take())
        case .forgetFiles: self = .forgetFiles(holder: try r.take(), but: try r.take())
        case .makeLink: self = .makeLink(by: try r.take(), try r.take(), try r.take())
        case .editLink:
            self = .editLink(
                try r.take(), by: try r.take(), version: try r.take(), try r.take(), try r.take())
        case .clicksWithFingerprints: self = try Command(fingerprintedClicksFrom: &r)
        case .tellURL: self = .tellURL(node: try r.take(), try r.take())
        case .reportIntake: self = .reportIntake(try r.take(), try r.take())
        case .pointWebhook: self = .pointWebhook(try r.take(), try r.take())
        case .through: self = try Command(throughFrom: &r)
        case .ifUnchanged: self = try Command(ifUnchangedFrom: &r)
        case .moveSignIn: self = .moveSignIn(from: try r.blob(), to: try r.blob())
        }
    }

    /// What is no configuration, and what is given through a token already, is not read.
    private init(throughFrom r: inout ByteReader) throws(WireError) {
        let token: APITokenID = try r.take()
        let start = r.offset
        let refusal = WireError(.badValue("command through a token"), offset: start)
        // Looked at before it is read: nothing nests deeper than once.
        var ahead = r
        if try ahead.u8() == CommandTag.through.rawValue { throw refusal }
        let command = try Command(from: &r)
        guard command.mayGoThrough else { throw refusal }
        self = .through(token, command)
    }

    private init(signIn tag: CommandTag, from r: inout ByteReader) throws(WireError) {
        self = .signIn(
            try r.take(), tokenHash: try r.blob(), idleMilliseconds: try r.take(),
            absoluteMilliseconds: try r.take(),
            details: tag == .signInFromNetwork ? try SignInDetails(from: &r) : nil)
    }

    private init(fingerprintedClicksFrom r: inout ByteReader) throws(WireError) {
        let start = r.offset
        let count = try r.count(limit: r.remaining)
        var clicks: [Click] = []
        clicks.reserveCapacity(count)
        for _ in 0..<count { clicks.append(try FingerprintedClick(from: &r).click) }
        guard clicks.haveFingerprints else { throw WireError(.badValue("clicks"), offset: start) }
        self = .clicks(clicks)
    }

    private init(leases tag: CommandTag, from r: inout ByteReader) throws(WireError) {
        let (node, incarnation): (UInt64, UInt64) = (try r.take(), try r.take())
        let start = r.offset
        var leases: [Lease] = try r.take()
        for index in leases.indices where tag != .renewLeases {
            leases[index].hiddenMilliseconds = try r.take()
            if tag == .renewTouchedLeases { leases[index].touchedMillisecondsAgo = try r.take() }
        }
        let expected: CommandTag =
            leases.reportTouches
            ? .renewTouchedLeases : leases.tellHiddenTimes ? .renewHiddenLeases : .renewLeases
        guard tag == expected else { throw WireError(.badValue("leases"), offset: start) }
        self = .renewLeases(node: node, incarnation: incarnation, leases)
    }

    private init(handingOverFrom r: inout ByteReader) throws(WireError) {
        self = .setMembers(
            try r.take(), by: try r.take(), try r.take(), handOver: try AgentID(from: &r))
    }

    private init(tokenFrom r: inout ByteReader) throws(WireError) {
        let (by, name): (AgentID?, Text) = (try r.take(), try r.take())
        let (agent, hash): (AgentID, [UInt8]) = (try r.take(), try r.blob())
        let (scopes, isLonger) = try r.u8OrLonger()
        self = .createToken(
            by: by, name: name, for: agent, tokenHash: hash, scopes: TokenScopes(rawValue: scopes),
            ends: isLonger ? try LogTime(from: &r) : nil)
    }
}
