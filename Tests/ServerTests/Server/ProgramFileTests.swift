import Testing

@testable import Bots

/// Which files of a self-hosted Bot API server a program can ask for.
@Suite struct ProgramFileTests {
    private static let paths: [(requested: String, own: String?)] = [
        ("/photos/a.jpg", "photos/a.jpg"),
        ("/var/lib/bots/1:A/photos/a.jpg", "photos/a.jpg"),
        ("/var/lib/bots/1~A/photos/a.jpg", "photos/a.jpg"),
        ("/2:B/photos/a.jpg", "2:B/photos/a.jpg"),
        ("/td.binlog", nil), ("/var/lib/bots/1:A/td.binlog", nil), ("/1:A", nil),
        ("/../2:B/photos/a.jpg", nil), ("/./td.binlog", nil),
    ]

    @Test(arguments: paths)
    func `A path stays below the bot's own directory`(requested: String, own: String?) {
        let found = BotFilesDirectory.ownPath(Array(requested.utf8), token: Array("1:A".utf8))
        #expect(found == own.map { Array($0.utf8) })
    }
}
