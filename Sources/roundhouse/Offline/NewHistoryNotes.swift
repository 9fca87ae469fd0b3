import Routing

/// What `restore` and `recover` both print about IDs and broadcasts.
enum NewHistoryNotes {
    /// Items of the list of consequences.
    static let consequences = """
          - New IDs start far above the lost ones, so that none is used twice. Bot programs keep
            their polling offsets.
          - Unsubscribes in the lost time are forgotten. Every unfinished broadcast is held with a
            warning, because it may have been sent or cancelled in that time.
        """

    /// Lists the broadcasts that were held, if there are any.
    static func report(held broadcasts: [Broadcast], knowsRecipients: Bool = false) {
        guard !broadcasts.isEmpty else { return }
        print("Warning: these broadcasts are held until somebody resumes or starts them:")
        for each in broadcasts {
            print("  broadcast \(each.id) of project \(each.project) (\(each.state.word))")
        }
        guard knowsRecipients else { return print(Broadcast.restoreWarning) }
        print(
            """
            Each skips the customers whom it had reached when the archive ends. Check that it was
            not cancelled or changed after the target, or still sending after the archive's end.
            """)
    }
}
