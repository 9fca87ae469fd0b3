import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// An album is several messages that share one call and its result.
@Suite struct AlbumTests {
    private struct Desk {
        var world = World.newest
        let agent: AgentID
        let session: SessionID
        var ids: [OutboxID] = []

        init() {
            agent = world.agent("ana")
            let project = world.project([agent])
            world.show(agent)
            world.done(.beginEpoch(1))
            session = world.write(project, user: 1)
            let first = world.done(.send(album([.photo, .video, .photo])))
            ids = (0..<3).map { OutboxID(first + $0) }
        }

        func album(_ kinds: [FileOffer.Kind]) -> OutgoingMessage {
            var message = OutgoingMessage(session, by: agent, text: "see")
            message.file = Samples.offer(kinds[0])
            message.moreFiles = kinds.dropFirst().map { Samples.offer($0) }
            return message
        }

        var states: [DeliveryState?] { ids.map { world.state.outbox($0)?.state } }

        var history: [HistoryItem.Outbound] {
            world.history(session).compactMap {
                if case .outbound(let message) = $0.what { message } else { nil }
            }
        }

        func parts(_ ids: [OutboxID]) -> DeliveryResult {
            .sentAlbum(
                ids.enumerated().map {
                    Album.SentPart($1, messageID: Int64(50 + $0), SentFile(fileID: Text("F\($0)")))
                })
        }
    }

    @Test func `One call sends every file, and each gets its own ID`() throws {
        var desk = Desk()
        #expect(desk.world.done(.startSending(desk.ids, epoch: 1)) == 1)
        #expect(try desk.world.rebuilt() == desk.world.state)
        desk.world.done(.finishSending(desk.ids[0], epoch: 1, desk.parts(desk.ids)))
        #expect(desk.states == [nil, nil, nil])
        #expect(desk.history.map(\.state) == (50...52).map { .sent(messageID: $0) })
        #expect(desk.history.map(\.file?.fileID) == ["F0", "F1", "F2"])
        #expect(desk.history.map(\.text) == ["see", "", ""])
        #expect(desk.history.allSatisfy { $0.album == desk.ids[0] })
    }

    @Test func `A file can be withdrawn only before the call`() {
        var desk = Desk()
        desk.world.done(.reviseQueued(desk.ids[0], by: desk.agent, .deletion, nil))
        desk.world.done(.startSending(desk.ids, epoch: 1))
        #expect(desk.world.state.outbox(desk.ids[1])?.companions == [desk.ids[2]])
        let late = Command.reviseQueued(desk.ids[2], by: desk.agent, .deletion, nil)
        #expect(desk.world.apply(late) == .refused(.wrongState))
    }

    @Test func `A new leader doubts the whole album until a late result arrives`() {
        var desk = Desk()
        desk.world.done(.startSending(desk.ids, epoch: 1))
        desk.world.done(.beginEpoch(2))
        #expect(desk.states.allSatisfy { $0?.isStuck == true } && desk.world.due().isEmpty)
        desk.world.done(.finishSending(desk.ids[0], epoch: 1, desk.parts(desk.ids)))
        #expect(desk.states == [nil, nil, nil])
    }

    @Test func `The journal keeps the messages of an album, without names`() {
        var desk = Desk()
        let recorded = Command.send(desk.album([.photo, .video])).forJournal
        let second = OutboxID(desk.world.done(recorded) + 1)
        #expect(desk.world.state.outbox(second)?.file?.name == "x")
        #expect(recorded.isReply && recorded.forJournal == recorded)
    }

    @Test func `An album fails and is resent as a whole`() {
        var desk = Desk()
        desk.world.done(.startSending(desk.ids, epoch: 1))
        desk.world.done(
            .finishSending(desk.ids[0], epoch: 1, .failed(reason: "no", unreachable: nil)))
        #expect(desk.states.allSatisfy { $0 == .failed(reason: "no") })
        desk.world.done(.resend(desk.ids[2], by: desk.agent))
        #expect(desk.states == [.queued, .queued, .queued])
    }

    @Test(arguments: [
        [FileOffer.Kind.photo, .document], [.voice, .voice], Array(repeating: .photo, count: 11),
    ])
    func `Files that Telegram does not group are refused`(kinds: [FileOffer.Kind]) {
        var desk = Desk()
        let command = Command.send(desk.album(kinds))
        #expect(desk.world.apply(command) == .refused(.invalid("album")))
    }
}
