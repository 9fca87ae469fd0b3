extension [Entity] {
    /// The entities as Telegram stores them: sorted, and each wholly inside or outside every other.
    ///
    /// Of two quotes that overlap, the first stays, and the same holds among links, code and the
    /// like. Those must not cross the edge of a quote either. Styles are merged and cut to fit.
    func nested() -> [Entity] {
        let all = filter { $0.start < $0.end }.sorted(by: Entity.precedes)
        let quotes = all.filter(\.kind.isQuote).withoutOverlaps()
        let spans = all.filter { !$0.kind.isQuote && !Entity.Kind.styles.contains($0.kind) }
            .withoutOverlaps()
            .filter { span in
                !quotes.contains { span.surrounds($0.start) || span.surrounds($0.end) }
            }
        let runs = Entity.Kind.styles.flatMap { style in all.filter { $0.kind == style }.merged() }
        let cuts = Set((quotes + spans).flatMap { [$0.start, $0.end] } + runs.map(\.start)).sorted()
        let pieces = runs.flatMap { run in
            let edges = [run.start] + cuts.filter(run.surrounds) + [run.end]
            return zip(edges, edges.dropFirst()).map { Entity(kind: run.kind, start: $0, end: $1) }
        }
        let verbatim = spans.filter(\.kind.isVerbatim)
        let styles = pieces.filter { piece in
            !verbatim.contains { $0.start <= piece.start && piece.end <= $0.end }
        }
        return (quotes + spans + styles).sorted(by: Entity.precedes)
    }

    private func withoutOverlaps() -> [Entity] {
        reduce(into: []) { kept, next in
            if next.start >= kept.last?.end ?? 0 { kept.append(next) }
        }
    }

    /// Joins the entities that overlap or touch.
    private func merged() -> [Entity] {
        reduce(into: []) { runs, next in
            guard let last = runs.last, next.start <= last.end else { return runs.append(next) }
            runs[runs.count - 1].end = Swift.max(last.end, next.end)
        }
    }
}

extension Entity {
    fileprivate func surrounds(_ offset: Int) -> Bool { start < offset && offset < end }
}
