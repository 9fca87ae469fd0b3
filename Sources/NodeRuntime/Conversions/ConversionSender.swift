import APIModels
import Base
import Deliveries
import HTTP
import Jobs
import Replica
import Routing
import Storage
import Transport
import Wire

/// Postbacks and Meta's Conversions API: each conversion destination is an endpoint, and each
/// `Conversion.lane` an ordering key. They have the backoff and expiry of outgoing webhooks.
struct ConversionSender: Destination {
    private enum Limits {
        /// A start can precede its click's row, so a missing row is read this often in one attempt.
        static let clickReads = 4
        static let clickPause: Duration = .milliseconds(250)
        /// Spools deliver nothing without a leader, so a new leader waits this long for old clicks.
        static let spoolGrace: Duration = .seconds(600)
        /// A failure counts when it is committed, which is at most this many milliseconds later.
        static let commitMilliseconds: Int64 = 60_000
    }

    /// The result of reading a conversion's rows.
    private enum Step {
        case send(OutgoingRequest)
        case awaitClick
        case findOthers(SharedClickID)
    }

    unowned let node: any StoreContext
    let traits = DestinationTraits(
        label: DeliveryMetrics.conversions, failureMessage: "conversion delivery failed",
        events: [.conversion], concurrency: 4, timeout: .seconds(10))

    var pendingKeys: [DeliveryKey] {
        node.state.conversionLanes.map {
            DeliveryKey(endpoint: $0.destination.rawValue, ordering: $0.lane)
        }
    }

    func keys(affectedBy event: Event) -> [DeliveryKey] {
        guard case .conversionDue(let id, let lane) = event else { return [] }
        return [DeliveryKey(endpoint: id.rawValue, ordering: lane)]
    }

    func next(for key: DeliveryKey, after sequence: Int64) -> Int64? {
        guard
            let next = node.state.nextConversion(
                for: key.destination, in: key.ordering, after: sequence)
        else { return nil }
        // Only the commit of the conversions before it shows whether a repeat is still needed.
        return next.isRepeat && conversion(key, sequence) != nil ? nil : next.sequence
    }

    func retryState(of key: DeliveryKey) -> RetryState {
        node.state.retryState(for: key.destination, in: key.ordering)
    }

    /// An erasure can begin, or the destination be disabled, while the connection is being made.
    func isWanted(_ key: DeliveryKey, sequence: Int64) -> Bool {
        guard let conversion = conversion(key, sequence) else { return false }
        guard let subject = conversion.subject else { return true }
        return node.state.session(subject.session).map(node.state.isForgotten) == false
    }

    func prepare(_ key: DeliveryKey, sequence: Int64, completion: @escaping Prepared) {
        prepare(key, sequence, since: node.loop.now, completion)
    }

    /// A failure of the leader itself, before any request, must not be a conversion's last attempt.
    /// Such an attempt starts again for up to `spoolGrace`.
    private func prepare(
        _ key: DeliveryKey, _ sequence: Int64, since start: Int64, _ completion: @escaping Prepared
    ) {
        prepare(key, sequence, reads: Limits.clickReads) { result in
            guard case .failure(let failure) = result, failure.isTemporary,
                isLastAttempt(key, sequence),
                .nanoseconds(node.loop.now - start) < Limits.spoolGrace
            else { return completion(result) }
            node.after(Limits.clickPause) { prepare(key, sequence, since: start, completion) }
        }
    }

    /// `others` are the other customers with the click ID, once they were looked for. `flushed` are
    /// the clicks that were applied before a flush of state.db, so their rows cannot be late.
    private func prepare(
        _ key: DeliveryKey, _ sequence: Int64, reads: Int, others: [ConversionReading]? = nil,
        flushed: Set<ClickKey> = [], _ completion: @escaping Prepared
    ) {
        let reading = ConversionReading(conversion(key, sequence)?.subject, in: node.state)
        let reader = node.stores.reader
        let awaitsSpools = .nanoseconds(node.loop.now - node.officeChangedAt) < Limits.spoolGrace
        let started = node.workers.queries.attempt(on: node.loop) {
            () throws(StorageError) -> [ConversionReading.Rows] in
            var rows: [ConversionReading.Rows] = []
            for each in [reading] + (others ?? []) {
                rows.append(try each.read(reader, awaitsSpools: awaitsSpools))
            }
            return rows
        } completion: { stored in
            guard !node.isStopping else { return }
            do throws(RequestFailure) {
                guard case .success(let rows) = stored else {
                    throw RequestFailure(
                        temporary: "the leader could not read the click from state.db")
                }
                // A missing click can end a conversion, so it must not merely be unwritten.
                let arrived = Set(rows.flatMap(\.missing)).filter {
                    $0.isOfStartValue || node.state.hasSeen($0)
                }
                guard arrived.isSubset(of: flushed) else {
                    return flush(onFailure: completion) {
                        prepare(
                            key, sequence, reads: reads, others: others,
                            flushed: flushed.union(arrived), completion)
                    }
                }
                let theirs = others == nil ? nil : rows.dropFirst().map(\.stored)
                switch try step(key, sequence, rows[0].stored, others: theirs) {
                case .send(let request): return completion(.success(request))
                case .findOthers(let id):
                    return id.findOthers(on: node) { found in
                        guard let found else {
                            return completion(
                                .failure(
                                    RequestFailure(
                                        temporary: "the leader's report index is not ready")))
                        }
                        prepare(key, sequence, reads: reads, others: found, completion)
                    }
                case .awaitClick:
                    guard reads > 1 || awaitsSpools && isLastAttempt(key, sequence) else {
                        throw RequestFailure("the click is not replicated yet")
                    }
                }
            } catch {
                return completion(.failure(error))
            }
            node.after(Limits.clickPause) { prepare(key, sequence, reads: reads - 1, completion) }
        }
        if !started {
            completion(.failure(RequestFailure(temporary: "the leader's query queue is full")))
        }
    }

    /// Whether this leader would give up on the conversion after a failure, as after a long outage.
    private func isLastAttempt(_ key: DeliveryKey, _ sequence: Int64) -> Bool {
        guard node.officeEpoch != nil, let queuedAt = conversion(key, sequence)?.at else {
            return false
        }
        let committedBy = node.logTime.adding(milliseconds: Limits.commitMilliseconds)
        return Hook.retryPolicy.hasExpired(queuedAt: queuedAt, now: committedBy)
    }

    /// Runs `next` once state.db has the rows of all applied entries.
    private func flush(onFailure completion: @escaping Prepared, then next: @escaping () -> Void) {
        let applied = node.appliedIndex
        node.stores.awaitState(through: applied, on: node.loop) { _ in
            guard !node.isStopping else { return }
            guard node.stores.state.writtenIndex >= applied else {
                return completion(
                    .failure(RequestFailure(temporary: "the leader could not write state.db")))
            }
            next()
        }
    }

    private func step(
        _ key: DeliveryKey, _ sequence: Int64, _ stored: ConversionFacts.Stored,
        others: [ConversionFacts.Stored]?
    ) throws(RequestFailure) -> Step {
        guard let conversion = conversion(key, sequence),
            let destination = node.state.conversionDestination(key.destination)
        else { throw RequestFailure("the destination was disabled") }
        guard let secret = node.secrets.open(destination.sealedSecret, for: .conversionSecret)
        else {
            throw RequestFailure("this cluster cannot decrypt the URL or token; enter it again")
        }
        let (settings, now) = (destination.settings, node.logTime)
        let template = settings.kind == .postback ? try? PostbackTemplate(secret.string) : nil
        var request: OutgoingRequest?
        do throws(ConversionSkip) {
            guard
                let facts = try ConversionFacts(
                    conversion, to: destination, kinds: template?.clickIDKinds ?? [.fbclid], stored,
                    others: others ?? [], in: node.state, at: now)
            else { return .awaitClick }
            if others == nil, template?.sumsByClickID == true, !facts.tracking[.custom].isEmpty,
                let session = conversion.subject.flatMap({ node.state.session($0.session) })
            {
                return .findOthers(
                    SharedClickID(facts.tracking[.custom], of: conversion, in: session))
            }
            if settings.kind == .meta, let meta = ServiceURL(node.configuration.hooks.metaURL) {
                request = OutgoingRequest(
                    .post, meta, target: "\(meta.path)/\(settings.pixelID)/events",
                    body: try MetaEvent.body(facts, settings, token: secret, at: now))
                request?.http.headers.append("Content-Type", "application/json")
            } else if let template {
                request = OutgoingRequest(
                    .get, template.url.service, target: try template.target(for: facts))
                if others != nil { request?.overwrites = facts.tracking[.custom] }
            }
        } catch {
            throw RequestFailure(skipping: Text(error.word))
        }
        guard var request else { throw RequestFailure("the URL is not valid; enter it again") }
        request.http.headers.append("User-Agent", "Roundhouse/\(Roundhouse.version)")
        return .send(request)
    }

    func interpret(_ response: HTTPResponse, for key: DeliveryKey, sequence: Int64) -> AttemptResult
    {
        if (200..<300).contains(response.status) { return .delivered }
        guard node.state.conversionDestination(key.destination)?.settings.kind == .meta else {
            return .failed(reason: Text("the receiver answered \(response.status)"))
        }
        let reason = MetaEvent.failure(status: response.status, body: response.body)
        let isFinal = MetaEvent.isFinalRefusal(status: response.status, body: response.body)
        return isFinal ? .gone(reason: reason) : .failed(reason: reason)
    }

    func commit(_ attempts: [FinishedAttempt], completion: @escaping (Bool) -> Void) {
        let reports = attempts.map { ConversionReport($0.key.destination, $0.report) }
        node.submit(.conversions(.finish(reports))) { answer in
            if case .applied = answer { completion(true) } else { completion(false) }
        }
    }

    private func conversion(_ key: DeliveryKey, _ sequence: Int64) -> Conversion? {
        node.state.nextConversion(for: key.destination, in: key.ordering, after: sequence - 1)
            .flatMap { $0.sequence == sequence ? $0 : nil }
    }
}

extension DeliveryKey {
    fileprivate var destination: ConversionDestinationID { ConversionDestinationID(endpoint) }
}
