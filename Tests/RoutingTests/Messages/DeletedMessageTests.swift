import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A customer's message that the bot program deletes.
@Suite struct DeletedMessageTests {
    struct Shop {
        var world = World()
        let admin: AgentID
        let chat: Chat

        init(level: FeatureLevel = .newest) {
            world.done(.raiseLevel(to: level))
            admin = world.agent("admin", isAdmin: true)
            let project = world.project([admin]) {
                $0.botProgram.enabled = true
                $0.botProgram.idleSeconds = 60
                $0.reopenMilliseconds = 1_000
            }
            chat = Chat(project: project, user: TelegramID(1))
        }

        @discardableResult mutating func write(_ id: Int64, isEdit: Bool = false) -> SessionID {
            var message = world.message(1, "hunter2")
            message.messageID = id
            world.updateID += 1
            let inbound = InboundUpdate(
                project: chat.project, updateID: world.updateID,
                content: isEdit ? .edit(message) : .message(message))
            return SessionID(world.done(.program(.update(inbound, asks: nil, nil))))
        }

        func deletion(_ id: Int64) -> Command {
            .botCall(.record(chat, BotMessage(.deleted, messageID: id)))
        }

        mutating func delete(_ id: Int64) { world.done(deletion(id)) }

        /// Lets the conversation end for good.
        mutating func wait() {
            world.pass(milliseconds: 61_000)
            world.pass(milliseconds: 61_000)
        }

        func preview(_ id: SessionID) -> Text? { world.state.session(id)?.last?.text }

        func hidden(_ id: SessionID) -> Int {
            world.history(id).filter(world.state.session(id)!.isDeleted).count
        }
    }

    @Test func `It leaves the preview, and an edit does not bring it back`() throws {
        var shop = Shop()
        let session = shop.write(1)
        shop.write(2)
        shop.delete(1)
        #expect(shop.preview(session) == "hunter2" && shop.hidden(session) == 1)
        shop.delete(2)
        #expect(shop.preview(session) == "")
        shop.write(2, isEdit: true)
        #expect(shop.preview(session) == "" && shop.hidden(session) == 3)
        #expect(try shop.world.rebuilt() == shop.world.state)
    }

    @Test func `It is found in an earlier session, which is restored only if needed`() {
        var shop = Shop()
        let earlier = shop.write(1)
        shop.wait()
        let later = shop.write(5)
        shop.write(1, isEdit: true)
        #expect(shop.world.done(.eviction(.evict([earlier]))) == 1)
        #expect(shop.world.state.evictedSessions(neededBy: shop.deletion(5)) == [])
        #expect(shop.world.state.evictedSessions(neededBy: shop.deletion(1)) == [earlier])
        let rows = shop.world.evicted(earlier)
        shop.world.done(.eviction(.restore([rows], readAt: shop.world.index)))
        shop.delete(1)
        #expect(shop.preview(earlier) == "" && shop.preview(later) == "hunter2")
        #expect(shop.hidden(earlier) == 1 && shop.hidden(later) == 1)
    }

    @Test func `An ID that no message has yet hides no later message`() {
        var shop = Shop()
        let session = shop.write(1)
        for id: Int64 in [2, -1, .max, .min] { shop.delete(id) }
        shop.write(2)
        #expect(shop.preview(session) == "hunter2" && shop.hidden(session) == 0)
    }

    @Test func `Beyond the limit more is hidden, never less`() throws {
        var deleted = DeletedMessages()
        let ids = (0...Int64(DeletedMessages.Limits.runs)).map { 2 * $0 + 1 }
        for id in ids { _ = deleted.insert(id) }
        #expect(ids.filter { !deleted.contains($0) }.isEmpty)
        #expect(deleted.contains(2) && !deleted.contains(4))
        #expect(try DeletedMessages(alone: deleted.encodedAlone()) == deleted)
    }

    @Test func `Erasure removes the IDs`() {
        var shop = Shop()
        let id = shop.write(1)
        shop.delete(1)
        var session = shop.world.state.session(id)!
        session.forget(TelegramID(-1))
        #expect(session.deletedMessages.isEmpty)
    }

    @Test func `Level 4 only records the deletion`() {
        var shop = Shop(level: .fourth)
        let session = shop.write(1)
        shop.delete(1)
        #expect(shop.preview(session) == "hunter2")
        #expect(shop.world.state.session(session)?.deletedMessages.isEmpty == true)
    }
}
