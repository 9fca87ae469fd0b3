import Wire

/// The opt-outs of a project's erased customers, as keyed hashes of their Telegram IDs (level 8).
///
/// The key is the project's own, and no cluster key encrypts it: `apply` must recognise a customer
/// however they return, and a rotated or lost cluster key must not subscribe anybody.
struct ErasedOptOuts: Equatable, Sendable {
    /// New hashes use the first. Only a restore adds more, those of the histories that it merges.
    var keys: [SipHash] = []
    /// Pairs of a hash and an `Unsubscriber.stored`.
    var hashes = PackedPairs()

    subscript(user: TelegramID) -> Unsubscriber? {
        guard !hashes.isEmpty else { return nil }
        return possibleHashes(of: user).reduce(nil) { Unsubscriber.firmer($0, self[hash: $1]) }
    }

    subscript(hash hash: Int64) -> Unsubscriber? {
        hashes.values(of: hash).first.map(Unsubscriber.init(stored:))
    }

    /// One for each key. They are not negative, like the keys of all stored pages.
    func possibleHashes(of user: TelegramID) -> [Int64] {
        var writer = ByteWriter(capacity: 8)
        writer.u64(UInt64(bitPattern: user.rawValue))
        return keys.map { Int64($0.hash(writer.bytes) >> 1) }
    }

    /// The hashes that another set lacks, or has by a choice that is easier to undo.
    func additions(to other: Self?) -> [(hash: Int64, by: Unsubscriber)] {
        var found: [(hash: Int64, by: Unsubscriber)] = []
        hashes.forEach { pair in
            let by = Unsubscriber(stored: pair.value)
            if by.replaces(other?[hash: pair.key]) { found.append((pair.key, by)) }
        }
        return found
    }
}

extension SipHash: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.u64(low)
        writer.u64(high)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(low: try reader.u64(), high: try reader.u64())
    }
}

extension RoutingState {
    /// Replaces the Telegram ID of an unsubscribed customer with its hash. Below level 8, the
    /// opt-out is forgotten.
    mutating func eraseUnsubscribed(_ chat: Chat) {
        guard let by = unsubscriber(of: chat) else { return }
        setUnsubscribed(chat, to: nil)
        guard level.has(.erasedOptOuts) else { return }
        if features.broadcasts.erased[chat.project]?.keys.first == nil {
            addOptOutKeys([newOptOutKey(for: chat.project)], to: chat.project)
        }
        let hash = features.broadcasts.erased[chat.project]!.possibleHashes(of: chat.user)[0]
        setErasedOptOut(hash, in: chat.project, to: by)
    }

    /// Deletes a customer's hash, if there is one.
    mutating func forgetErasedOptOut(of chat: Chat) {
        for hash in features.broadcasts.erased[chat.project]?.possibleHashes(of: chat.user) ?? [] {
            setErasedOptOut(hash, in: chat.project, to: nil)
        }
    }

    /// Adds the opt-outs of the customers whom a lost history has erased.
    package mutating func keepErasedOptOuts(of lost: UnsubscribedCustomers, in project: ProjectID) {
        guard level.has(.erasedOptOuts), let erased = lost.erased, lost.hasErased,
            let lifecycle = lifecycle(of: .project(project)), lifecycle != .deleted
        else { return }
        addOptOutKeys(erased.keys, to: project)
        for (hash, by) in erased.additions(to: features.broadcasts.erased[project]) {
            setErasedOptOut(hash, in: project, to: by)
        }
    }

    /// Deletes the hashes and keys of a deleted project.
    mutating func removeErasedOptOuts(of project: ProjectID) {
        guard let erased = features.broadcasts.erased.removeValue(forKey: project) else { return }
        draft.applied.write(.optOutKeys, project.rawValue, as: nil)
        for key in erased.hashes.pageKeys {
            features.broadcasts.changedErasedPages[project, default: [:]][key] = .some(nil)
        }
    }

    /// `apply` has no randomness of its own, but the ciphertexts of a project's secrets are random.
    private func newOptOutKey(for project: ProjectID) -> SipHash {
        let settings = rooms[roomSlots[project]!].project.settings
        let random = settings.sealedSecret + settings.sealedToken
        func half(_ number: UInt64) -> UInt64 {
            SipHash(low: UInt64(bitPattern: project.rawValue), high: number).hash(random)
        }
        return SipHash(low: half(0), high: half(1))
    }

    private mutating func addOptOutKeys(_ keys: [SipHash], to project: ProjectID) {
        let known = features.broadcasts.erased[project]?.keys ?? []
        let all = known + keys.filter { !known.contains($0) }
        guard all != known else { return }
        features.broadcasts.erased[project, default: ErasedOptOuts()].keys = all
        draft.applied.write(.optOutKeys, project.rawValue, as: all.encodedAlone())
    }

    private mutating func setErasedOptOut(
        _ hash: Int64, in project: ProjectID, to by: Unsubscriber?
    ) {
        guard features.broadcasts.erased[project]?[hash: hash] != by else { return }
        var erased = features.broadcasts.erased.removeValue(forKey: project)!
        var changed = features.broadcasts.changedErasedPages.removeValue(forKey: project) ?? [:]
        for old in erased.hashes.values(of: hash) {
            erased.hashes.remove((hash, old)) { changed[$0] = .some($1) }
        }
        if let by { erased.hashes.insert((hash, by.stored)) { changed[$0] = .some($1) } }
        features.broadcasts.erased[project] = erased
        features.broadcasts.changedErasedPages[project] = changed
    }
}
