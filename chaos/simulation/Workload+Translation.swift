import Routing
import Wire

/// Nodes translate the same few messages at once. Each starts from its own possibly stale state and
/// disk, and its call may succeed, fail or never end.
extension Workload {
    /// One step.
    func actForTranslation(_ project: ProjectID) throws {
        guard let view else { return }
        let disk = cluster.rows(of: view.node)
        guard view.state.translates(project) else {
            var settings = TranslationSettings()
            (settings.isEnabled, settings.dailyCharacters) = (true, TranslationWatch.budget)
            return try submit(
                .translation(.configure(project, by: agents[0], settings, sealedKey: [7])))
        }
        if cluster.chance.happens(permille: 100) { return try translateDraft(project) }
        let customer =
            cluster.chance.happens(permille: 200)
            ? Self.forgettable : TelegramID(cluster.chance.number(1...6))
        let state = disk.lending(to: view.state, in: project)
        guard
            let session = state.latestSession(project: project, user: customer).flatMap(
                state.session),
            session.historyCount > 0, let stored = try disk.translations(in: session)
        else { return }
        let language: Text = cluster.chance.pick(["en", "zh"])
        if cluster.chance.happens(permille: 100) {
            let command: TranslationCommand =
                language == "en"
                ? .detectLanguage(language, of: session.id)
                : .chooseLanguage(language, of: session.id, by: agents[0])
            try submit(.translation(command))
        }
        let ordinals = Set(
            (0..<2).map { _ in cluster.chance.number(0...min(3, session.historyCount - 1)) }
        )
        .subtracting(stored.filter { $0.language == language }.map(\.of)).sorted()
        let request = TranslationRequest(
            session.id, language: language, ordinals.map { .init($0, characters: 10) },
            seen: session.translatedThrough, token: UInt64(cluster.chance.number(1...1 << 40)))
        try submit(.translation(.claim(request, by: agents[0]))) { [self] answer in
            guard case .applied(_, .done(let grants)) = answer else { return }
            for (place, ordinal) in ordinals.enumerated()
            where TranslationGrant(at: place, in: grants) == .granted {
                endCall(for: ordinal, of: request, in: project)
            }
        }
    }

    private func endCall(for ordinal: Int64, of request: TranslationRequest, in project: ProjectID)
    {
        var item = TranslationItem(
            of: ordinal, writtenAt: LogTime(milliseconds: 0), language: request.language)
        item.text = "translation"
        switch cluster.chance.number(0...9) {
        case 0: break
        case 1...3:
            try? submit(.translation(.release([ordinal], in: project, token: request.token)))
        default: try? submit(.translation(.store(item, in: request.session)))
        }
    }

    private func translateDraft(_ project: ProjectID) throws {
        try submit(.translation(.charge(project, by: agents[0], characters: 7))) { [self] answer in
            guard case .applied(_, .done(let day)) = answer, cluster.chance.happens(permille: 500)
            else { return }
            try? submit(.translation(.refund(project, day: day, characters: 7)))
        }
    }
}

extension StoredRows {
    /// The translations of a session; nil if this disk does not have all of them yet.
    fileprivate func translations(in session: Session) throws -> [TranslationItem]? {
        var found: [TranslationItem] = []
        for ordinal in 0..<session.translatedThrough {
            guard let stored = try history(of: session.id, at: ordinal) else { return nil }
            if case .translation(let item) = stored.what { found.append(item) }
        }
        return found
    }
}
