import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The store of files for canned replies: uploads, limits and cleanup.
@Suite struct StoredFileTests {
    private typealias Limits = StoredFile.Limits

    private struct Store {
        var world = World.newest
        let project: ProjectID

        init() { project = world.project([]) }

        func creation(size: Int64 = 2, by agent: AgentID? = nil) -> Command {
            .files(.create(in: project, by: agent, name: "a.pdf", mimeType: "t/p", size: size))
        }

        mutating func upload() -> StoredFileID {
            let id = StoredFileID(world.done(creation()))
            world.done(.files(.storeChunk(0, of: id, in: project, [1, 2])))
            return id
        }

        mutating func use(_ files: [StoredFileID]) -> Outcome {
            var book = DeskBook()
            book.canned = [CannedReply(name: "a", text: "x", files: files)]
            return world.apply(.setDeskBook(project, by: nil, book))
        }

        mutating func pass(_ milliseconds: Int64) {
            world.time = world.time.adding(milliseconds: milliseconds)
            world.done(.advance)
        }

        var ids: [StoredFileID] { world.state.storedFiles(of: project).map(\.id) }
    }

    @Test func `A file can be used once its chunks have arrived in order`() throws {
        var store = Store()
        let id = StoredFileID(store.world.done(store.creation(size: Int64(Limits.chunkBytes) + 1)))
        let first = Command.files(
            .storeChunk(0, of: id, in: store.project, Array(repeating: 7, count: Limits.chunkBytes))
        )
        let last = Command.files(.storeChunk(1, of: id, in: store.project, [8]))
        #expect(store.world.apply(last) == .refused(.wrongState))
        store.world.done(first)
        #expect(store.world.apply(first) == .duplicate)
        #expect(store.use([id]) == .refused(.invalid("cannedReplies.files")))
        store.world.done(last)
        #expect(store.use([id]).isDone)
        #expect(try store.world.rebuilt() == store.world.state)
    }

    @Test func `A file expires a day after its last use`() throws {
        var store = Store()
        let (used, unused) = (store.upload(), store.upload())
        #expect(store.use([used]).isDone)
        #expect(try store.world.rebuilt() == store.world.state)
        store.pass(Limits.unusedMilliseconds)
        #expect(store.ids == [used])
        let chunk = RowChange(table: .fileChunk, major: unused.rawValue, minor: 0, value: nil)
        #expect(store.world.applied.rows.contains(chunk))
        let deletion = Command.files(.delete(used, of: store.project, by: nil))
        #expect(store.world.apply(deletion) == .refused(.wrongState))
        #expect(store.use([]).isDone)
        store.pass(Limits.unusedMilliseconds - 1000)
        #expect(store.ids == [used])
        store.pass(1000)
        #expect(store.ids.isEmpty)
    }

    @Test func `A full store gives up unused files, but not fresh uploads`() {
        var store = Store()
        let large = store.creation(size: Limits.fileBytes)
        for _ in 0..<Limits.projectBytes / Limits.fileBytes { store.world.done(large) }
        let before = store.ids
        #expect(store.world.apply(large) == .refused(.invalid("the project's files")))
        store.pass(Limits.reservedMilliseconds)
        let added = StoredFileID(store.world.done(large))
        #expect(store.ids == Array(before.dropFirst()) + [added])
    }

    @Test func `Only managers store files, and a deleted project keeps none`() {
        var store = Store()
        let stranger = store.world.agent("ana")
        #expect(store.world.apply(store.creation(by: stranger)) == .refused(.forbidden))
        let file = store.upload()
        #expect(store.use([file]).isDone)
        for state in [Lifecycle.archived, .deleted] {
            store.world.done(.lifecycle(.setLifecycle(.project(store.project), by: nil, state)))
        }
        #expect(store.ids.isEmpty)
    }
}
