import Base
import HTTP
import Transport
import Wire

/// A listener that speaks HTTP/1.1: takes requests, one at a time per connection, and hands each
/// to `onRequest` with the way to answer it. Loop's thread only.
package final class HTTPFront {
    /// Called with every request. Each must be answered once, now or later.
    package var onRequest: ((Exchange) -> Void)?
    /// Asked before a body that is larger than the ordinary bound is read; must say once, now or
    /// later, what becomes of it. Without it such a body is refused.
    package var onLargeBody: ((LargeBody) -> Void)?
    /// Supplies `Exchange.startIndex`.
    package var appliedIndex: (() -> UInt64?)?
    /// Formats the protocol errors of bot programs' calls.
    package var programError: ((HTTPError) -> HTTPResponse)?
    /// Where it listens.
    var address: SocketAddress { listener.address }
    /// Open connections.
    package var openConnections: Int { listener.openConnections }
    /// Connections refused because of a limit or for want of a file descriptor.
    package var refusedConnections: UInt64 {
        listener.refusedOverLimit + listener.refusedWithoutDescriptor
    }

    /// A larger body is sent in parts of this size, each once the client has taken the one before.
    package static let partBytes = 128 << 10
    /// While unfinished responses hold more memory than this, further large ones are refused.
    fileprivate static let maxHeldBytes = 256 << 20
    /// The same limit for the responses to one account.
    fileprivate static let maxHeldBytesPerAccount = 160 << 20
    /// The longest request line: a caption of 1,024 emoji, percent-encoded, fits.
    private static let maxRequestLineBytes = 14 << 10
    /// The largest body of a bot program's call: Telegram's 50 MB for a file, and the other fields.
    package static let maxProgramBodyBytes = 64 << 20
    /// Its longest request line: a text of 4,096 emoji, percent-encoded, fits.
    private static let maxProgramLineBytes = 64 << 10
    /// The answer to a body that is larger than anybody's may be here.
    package static var tooLarge: HTTPResponse { HTTPError(413, "the body is too large").response }

    fileprivate let loop: EventLoop
    fileprivate let limits: HTTPLimits
    fileprivate let requestTime: Duration
    fileprivate let idleTime: Duration
    fileprivate let trustedProxies: [IPRange]
    fileprivate var date = Text("")
    /// The memory that unfinished responses hold.
    fileprivate private(set) var heldBytes = 0
    /// The part of it that each account's responses hold.
    fileprivate private(set) var heldByAccount: [Requester: Int] = [:]
    /// The memory of request bodies, except uploads, which have a budget of their own.
    fileprivate let bodyBytes = Quota("request bytes", each: 96 << 20, total: 192 << 20)
    /// Requests are counted in units of this size, of which the first is free.
    fileprivate static let bodyUnit = 16 << 10
    private let listener: Listener
    private var isClosing = false
    /// When false, every response carries `Connection: close`.
    package var allowsKeepAlive = true
    /// Connections with a request that is being received or a response that is being sent.
    fileprivate var busyConnections = 0
    /// When a connection last became idle, on the loop's clock.
    fileprivate var lastIdleAt: Int64 = 0

    /// A front on this address; `tls` makes it HTTPS.
    package init(
        loop: EventLoop, listen: SocketAddress, tls: TLSServerContext?, bounds: NodeLimits,
        trustedProxies: [IPRange]
    ) throws(TransportError) {
        self.loop = loop
        limits = HTTPFront.limits(bounds)
        requestTime = .seconds(bounds.requestSeconds)
        idleTime = .seconds(bounds.idleSeconds)
        self.trustedProxies = trustedProxies
        var listening = ListenerLimits()
        listening.maxConnections = bounds.connections
        listening.connection.idleTimeout = idleTime
        listening.connection.writeTimeout = .seconds(bounds.writeSeconds)
        listener = try Listener(
            loop: loop, host: listen.ip, port: listen.port, limits: listening, tls: tls)
        let quota = Quota("connections", each: bounds.connectionsOfOneAddress)
        listener.reserveSlot = { address in
            // A proxy carries many clients, so its connections count as zero. Unless the limit was
            // set explicitly, any private address may be a proxy.
            let ip = address.ip
            let isProxy =
                trustedProxies.covers(address)
                || (bounds.connectionsPerAddress == nil && !address.isPublic)
            return quota.take(isProxy ? 0 : 1, for: .client(at: Text(ip)))
        }
        listener.onAccept = { [unowned self] connection in
            HTTPSession(connection, front: self).start()
        }
        refreshDate()
    }

    /// Accepts no more; open connections finish what they do.
    package func close() {
        guard !isClosing else { return }
        (isClosing, allowsKeepAlive, lastIdleAt) = (true, false, loop.now)
        listener.finish()
    }

    /// While this is false, new connections wait in the kernel's queue.
    package func setAccepting(_ isAccepting: Bool) { listener.setAccepting(isAccepting) }

    /// Whether no request is in progress, and every open connection has been idle for this long.
    /// A connection that was upgraded to a WebSocket counts as idle.
    package func isQuiet(for time: Duration) -> Bool {
        openConnections == 0
            || (busyConnections == 0 && .nanoseconds(loop.now - lastIdleAt) >= time)
    }

    private static func limits(_ bounds: NodeLimits) -> HTTPLimits {
        var limits = HTTPLimits(
            maxBodyBytes: bounds.bodyBytes,
            bodyLimits: [
                HTTPLimits.BodyLimit(
                    pathPrefix: "/telegram/", maxBodyBytes: bounds.webhookBodyBytes)
            ])
        limits.maxHeadBytes = bounds.headBytes
        limits.maxRequestLineBytes = min(HTTPFront.maxRequestLineBytes, bounds.headBytes)
        limits.asksForLargeBodies = true
        limits.uploads = HTTPLimits.Uploads(pathSuffix: "/files", maxUnaskedBytes: bodyUnit)
        limits.relay = HTTPLimits.Relay(
            maxRequestLineBytes: maxProgramLineBytes, maxBodyBytes: maxProgramBodyBytes)
        return limits
    }

    fileprivate func changeHeldBytes(by change: Int, of account: Requester?) {
        heldBytes += change
        guard change != 0, let account else { return }
        let held = heldByAccount[account, default: 0] + change
        heldByAccount[account] = held == 0 ? nil : held
    }

    private func refreshDate() {
        date = Text(HTTPDate.text(milliseconds: WallClock.now()))
        guard !isClosing else { return }
        _ = loop.schedule(after: .milliseconds(500)) { [weak self] in self?.refreshDate() }
    }
}

/// One request and the way to answer it.
package struct Exchange {
    /// The request, with its whole body.
    package let request: HTTPRequest
    /// The connection it came over.
    fileprivate let session: HTTPSession
    /// What was set aside for its large body, for as long as somebody has it.
    package var room: AnyObject?
    /// The applied log index when the request's head arrived; nil if the body came with it.
    package var startIndex: UInt64?

    /// Whether the client can still receive a response.
    package var isOpen: Bool { session.connection.isOpen }
    /// Whether the client has closed the connection, or at least its sending side.
    package var hasClientFinished: Bool { !isOpen || session.connection.hasPeerFinished }
    /// Whether it came over TLS.
    package var isSecure: Bool { session.connection.isSecure }
    /// The client's address as text: the peer's, or what a trusted proxy says.
    package var clientAddress: Text {
        guard session.isPeerTrusted else { return session.peerAddress }
        return clientAddress(behind: session.front.trustedProxies)
    }
    /// The same if these proxies are trusted instead of the listener's.
    package func clientAddress(behind proxies: [IPRange]) -> Text {
        let peer = session.connection.remoteAddress
        guard proxies.covers(peer) else { return session.peerAddress }
        let lines = request.headers.all("X-Forwarded-For")
        guard !lines.isEmpty else { return session.peerAddress }
        return Text(ForwardedFor.client(lines, peer: peer, trusted: proxies).ip)
    }
    /// Whether so many large answers wait for slow readers that a further one must be refused.
    package var isFrontFull: Bool {
        let own = session.account.flatMap { session.front.heldByAccount[$0] } ?? 0
        return session.front.heldBytes - session.heldBytes > HTTPFront.maxHeldBytes
            || own - session.heldBytes > HTTPFront.maxHeldBytesPerAccount
    }
    /// Counts the memory of this response against an account. Call it before `hold`.
    package func charge(to account: Requester) {
        session.heldBytes = 0
        session.account = account
    }
    /// Counts at least this much memory against the listener's budget until the response ends.
    package func hold(bytes: Int) { session.heldBytes = max(session.heldBytes, bytes) }
    /// Answers. Exactly once. After `begin` this aborts the connection, so that the client cannot
    /// mistake a partial body for a complete one.
    package func respond(_ response: HTTPResponse) { session.respond(withAddedHeaders(response)) }
    /// Calls `observer` once with the response's status, also if the client has gone.
    package func onStatus(_ observer: @escaping (Int) -> Void) { session.statusObserver = observer }
    /// Adds a header to the response that is given to `respond` or `begin`.
    package func addHeader(_ name: String, _ value: String) {
        session.addedHeaders.append((name, value))
    }
    private func withAddedHeaders(_ response: consuming HTTPResponse) -> HTTPResponse {
        guard !session.addedHeaders.isEmpty else { return response }
        for (name, value) in session.addedHeaders { response.headers.append(name, value) }
        session.addedHeaders = []
        return response
    }
    /// Whether `begin` was called and the last part has not been sent.
    package var isStreaming: Bool { session.machine.isStreaming }
    /// Starts a response with its first part; `byteCount` is the whole body's length, if known.
    /// `next` is called when the client is ready for more, and never if the client has gone or
    /// asked for the head only.
    package func begin(
        _ response: HTTPResponse, byteCount: Int? = nil, then next: @escaping () -> Void
    ) {
        session.begin(withAddedHeaders(response), byteCount: byteCount, then: next)
    }
    /// Keeps a silent connection open until the response ends. The write timeout still applies.
    package func suspendIdleTimeout() { session.suspendIdleTimeout() }
    /// Sends a further part after `begin`; without `next` it is the last.
    package func send(_ part: [UInt8], then next: (() -> Void)?) {
        session.send(part[...], then: next)
    }
    /// The way to answer alone, for an answer that comes later and needs nothing of the request.
    package var answering: Answering { Answering(session: session) }
    /// Answers 101 and hands the connection over, with what the client sent behind its request.
    /// Nil, and the connection ends, where the client has gone or has sent more than is kept.
    package func upgrade(_ response: HTTPResponse) -> (connection: Connection, first: [UInt8])? {
        session.upgrade(response)
    }
}

/// A request whose body is larger than the ordinary bound, before anything of it is read.
package struct LargeBody {
    /// The request without its body: to be looked at, not to be answered.
    package let head: Exchange
    /// How large the body is, or may become if it is chunked.
    package let byteCount: Int
    /// Whether the body's length is unknown. Only a bot program's call can be.
    package let isChunked: Bool

    /// It is read, and the request comes to `onRequest` then. `room` is kept until that is answered
    /// or the connection ends. The body has no deadline: only the idle timeout applies.
    package func take(holding room: AnyObject) { head.session.take(holding: room) }
    /// It is read, and counts against `quota` as it arrives and until it is answered.
    package func take(charging quota: Quota, to requester: Requester) {
        head.session.bodyQuota = (quota, requester)
        head.session.take(holding: nil)
    }
    /// It is not read: this is the answer, and the connection ends.
    package func refuse(_ response: HTTPResponse) { head.session.refuseBody(response) }
}

/// The way to answer a request whose bytes need not be kept.
package struct Answering {
    fileprivate let session: HTTPSession

    /// Answers. Exactly once.
    package func respond(_ response: HTTPResponse) { session.respond(response) }
    /// Answers with a prepared response whose open value ends so. Exactly once.
    package func respond(_ response: PreparedResponse, ending: [UInt8]) {
        session.respond(response, ending: ending)
    }
}

/// One HTTP connection: the protocol's machine, its deadlines, one request at a time.
private final class HTTPSession {
    let connection: Connection
    let front: HTTPFront
    /// The peer's address as text.
    let peerAddress: Text
    /// Whether the peer may say for whom it asks.
    let isPeerTrusted: Bool
    /// Headers for the response to the current request.
    var addedHeaders: [(name: String, value: String)] = []
    /// Waits for the status of the response to the current request.
    var statusObserver: ((Int) -> Void)?
    /// The protocol's state, lent and not copied to whoever asks it something.
    private(set) var machine: HTTPServerConnection {
        _read { yield core }
        _modify { yield &core }
    }
    /// This connection's share of `HTTPFront.heldBytes`.
    var heldBytes = 0 {
        didSet { front.changeHeldBytes(by: heldBytes - oldValue, of: account) }
    }
    /// The account of the latest authenticated request.
    var account: Requester?
    /// What the current request's body counts against instead of `HTTPFront.bodyBytes`.
    var bodyQuota: (quota: Quota, requester: Requester)?
    private var core: HTTPServerConnection
    private var isPumping = false
    /// This connection's share of `HTTPFront.busyConnections`.
    private var isBusy = false {
        didSet {
            guard isBusy != oldValue else { return }
            front.busyConnections += isBusy ? 1 : -1
        }
    }
    private var hasDeadline = false
    private var isPaused = false
    /// Whether somebody was asked about a large body.
    private var hasAsked = false
    /// What was set aside for the large body that is being read.
    private var room: AnyObject?
    /// The `Exchange.startIndex` of the request that is being read.
    private var startIndex: UInt64?
    private var isIdleTimeoutSuspended = false
    /// The bytes received since the last response, and their share of `HTTPFront.bodyBytes`.
    private var received = 0
    private var bodyTickets: [Quota.Ticket] = []
    private var chargedBytes = HTTPFront.bodyUnit

    init(_ connection: Connection, front: HTTPFront) {
        self.connection = connection
        self.front = front
        let peer = connection.remoteAddress.ip
        peerAddress = Text(peer)
        isPeerTrusted = front.trustedProxies.covers(connection.remoteAddress)
        core = HTTPServerConnection(limits: front.limits)
    }

    deinit {
        front.changeHeldBytes(by: -heldBytes, of: account)
        if isBusy { front.busyConnections -= 1 }
    }

    /// The connection's callbacks keep this object alive until it closes.
    func start() {
        connection.onReceive = { bytes in
            self.machine.receive(bytes)
            self.received += bytes.count
            self.pump()
        }
        connection.onPeerFinished = {
            self.machine.peerClosed()
            self.pump()
        }
    }

    private func pump() {
        guard !isPumping else { return }
        isPumping = true
        do {
            repeat {
                while let request = try machine.nextRequest() {
                    let exchange = Exchange(
                        request: request, session: self, room: room, startIndex: startIndex)
                    (room, startIndex) = (nil, nil)
                    dispatch(exchange)
                }
            } while ask()
            try chargeBody()
            if let interim = machine.takeInterimResponse() { connection.write(interim) }
        } catch {
            let response = (machine.isRelayed ? front.programError?(error) : nil) ?? error.response
            connection.write { machine.close(with: response, date: front.date, into: &$0) }
        }
        isPumping = false
        settle()
    }

    /// Counts an incomplete body against the listener's budget.
    private func chargeBody() throws(HTTPError) {
        guard received > chargedBytes, room == nil, machine.phase == .readingBody else { return }
        let amount = received - chargedBytes + HTTPFront.bodyUnit
        let (quota, requester) = bodyQuota ?? (front.bodyBytes, .client(at: peerAddress))
        guard let ticket = quota.take(amount, for: requester) else {
            throw HTTPError(503, "too many large request bodies are being received")
        }
        bodyTickets.append(ticket)
        chargedBytes += amount
    }

    private func releaseBody() {
        (received, chargedBytes) = (0, HTTPFront.bodyUnit)
        if !bodyTickets.isEmpty { bodyTickets = [] }
        bodyQuota = nil
    }

    /// A request waits for the client to read earlier responses, and for the loop to have time.
    private func dispatch(_ exchange: Exchange) {
        if connection.pendingWriteBytes > HTTPFront.partBytes {
            connection.whenDrained { [front] in front.onRequest?(exchange) }
        } else if front.loop.hasTimeLeft {
            front.onRequest?(exchange)
        } else {
            front.loop.paced { [front] in front.onRequest?(exchange) }
        }
    }

    /// Asks about a large body; true: it is decided already.
    private func ask() -> Bool {
        guard !hasAsked, let (request, byteCount) = machine.question else { return false }
        hasAsked = true
        let body = LargeBody(
            head: Exchange(request: request, session: self), byteCount: byteCount,
            isChunked: machine.isQuestionChunked)
        if let ask = front.onLargeBody { ask(body) } else { body.refuse(HTTPFront.tooLarge) }
        return machine.question == nil
    }

    private static let slowestUploadBytesPerSecond = 4 << 10

    /// The large body is wanted, unless its sender has gone.
    func take(holding room: AnyObject?) {
        guard connection.isOpen, let (_, byteCount) = machine.question else { return }
        machine.takeBody()
        self.room = room
        hasAsked = false
        // The body holds reserved memory, so a client must not trickle it for ever.
        let allowance = Duration.seconds(byteCount / Self.slowestUploadBytesPerSecond)
        connection.setDeadline(after: front.requestTime + allowance)
        hasDeadline = true
        if !isPumping { pump() }
    }

    /// The large body is not wanted.
    func refuseBody(_ response: HTTPResponse) {
        guard connection.isOpen, machine.question != nil else { return }
        connection.write { machine.refuseBody(response, date: front.date, into: &$0) }
        if !isPumping { settle() }
    }

    /// After every step: the deadline of a half-read request, backpressure, and the end.
    private func settle() {
        let phase = machine.phase
        isBusy = phase != .idle && phase != .upgraded
        if phase == .idle { front.lastIdleAt = front.loop.now }
        if startIndex == nil, phase == .asking || phase == .readingBody {
            startIndex = front.appliedIndex?()
        }
        switch phase {
        case .readingHead, .readingBody:
            if !hasDeadline { connection.setDeadline(after: front.requestTime) }
            hasDeadline = true
        case .idle, .asking, .answering, .upgraded, .finished:
            liftDeadline()
        }
        if machine.shouldClose {
            connection.close(afterFlush: true)
        } else if machine.wantsInput == isPaused {
            isPaused.toggle()
            if isPaused { connection.pauseReading() } else { connection.resumeReading() }
        }
    }

    /// The deadline of a request that is being read counts no more; who takes the connection over
    /// sets their own.
    private func liftDeadline() {
        if hasDeadline { connection.setDeadline(after: nil) }
        hasDeadline = false
    }

    func suspendIdleTimeout() {
        isIdleTimeoutSuspended = true
        connection.idleTimeout = nil
    }

    private func report(_ status: Int) {
        guard let observer = statusObserver else { return }
        statusObserver = nil
        observer(status)
    }

    func respond(_ response: HTTPResponse) {
        report(response.status)
        guard connection.isOpen else { return }
        guard !machine.isStreaming else { return connection.close(afterFlush: false) }
        guard response.body.count <= HTTPFront.partBytes else { return begin(response, then: nil) }
        machine.allowsKeepAlive = front.allowsKeepAlive
        connection.write { machine.respond(response, date: front.date, into: &$0) }
        finishResponse()
    }

    /// Starts a response that is sent in parts; without `next` its body is complete.
    func begin(_ response: HTTPResponse, byteCount: Int? = nil, then next: (() -> Void)?) {
        report(response.status)
        guard connection.isOpen else { return }
        let count = response.body.count
        heldBytes = next == nil ? count : heldBytes + count + HTTPFront.partBytes
        machine.allowsKeepAlive = front.allowsKeepAlive
        connection.write {
            machine.beginResponse(
                response, byteCount: next == nil ? count : byteCount, date: front.date, into: &$0)
        }
        if machine.isStreaming { send(response.body[...], then: next) } else { finishResponse() }
    }

    func send(_ bytes: ArraySlice<UInt8>, then next: (() -> Void)?) {
        guard connection.isOpen else { return }
        let rest = bytes.dropFirst(HTTPFront.partBytes)
        let isLast = rest.isEmpty && next == nil
        connection.write {
            machine.appendBody(bytes.prefix(HTTPFront.partBytes), isLast: isLast, into: &$0)
        }
        if !rest.isEmpty {
            connection.whenDrained { [self] in send(rest, then: next) }
        } else if let next {
            connection.whenDrained(next)
        } else {
            finishResponse()
        }
    }

    private func finishResponse() {
        heldBytes = 0
        if isIdleTimeoutSuspended {
            isIdleTimeoutSuspended = false
            connection.idleTimeout = front.idleTime
        }
        releaseBody()
        // Inside `pump` the loop there goes on; an answer that comes later starts it again.
        if !isPumping { pump() }
    }

    func respond(_ response: PreparedResponse, ending: [UInt8]) {
        guard connection.isOpen else { return }
        machine.allowsKeepAlive = front.allowsKeepAlive
        connection.write {
            machine.respond(response, ending: ending, date: front.date, into: &$0)
        }
        releaseBody()
        if !isPumping { pump() }
    }

    func upgrade(_ response: HTTPResponse) -> (connection: Connection, first: [UInt8])? {
        report(response.status)
        guard connection.isOpen, !connection.hasPeerFinished, !isPaused else {
            connection.close()
            return nil
        }
        liftDeadline()
        connection.write { machine.respond(response, date: front.date, into: &$0) }
        connection.onPeerFinished = nil
        isBusy = false
        return (connection, machine.takeUpgradedBytes())
    }
}
