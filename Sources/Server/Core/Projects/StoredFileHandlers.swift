import APIModels
import Base
import Bots
import HTTP
import NodeRuntime
import Routing
import Storage
import Wire

/// A project's stored files. Managers add, list and delete them; every member can download them.
/// Members who may send broadcasts can add one too.
struct StoredFileHandlers: Handlers {
    let context: APIContext
    let fileSender: FileSender

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/projects/*/files", scope: .manage, upload: roomToStore) {
            call throws(Problem) in try call.withBodyHash(storeFile)
        }
        routes.api(.get, "/projects/*/files", scope: .read) { call throws(Problem) in
            let files = state.storedFiles(of: try call.managedProject().id)
            call.respond(items: files.filter(\.isComplete), next: nil) { API.StoredFileView($0) }
        }
        routes.api(.get, "/projects/*/files/*", scope: .read) { call throws(Problem) in
            let file = try storedFile(of: call.visibleProject(), call)
            try call.hold(quotas.downloads)
            sendChunk(0, of: file, call)
        }
        routes.api(.delete, "/projects/*/files/*", scope: .manage) { call throws(Problem) in
            let project = try call.managedProject().id
            let id = try call.id(1, as: StoredFileID.self)
            call.perform(
                .files(.delete(id, of: project, by: call.caller.agent)),
                refused: { $0 == .wrongState ? .fileInUse : nil })
        }
    }

    private func storedFile(of project: Project, _ call: APICall) throws(Problem) -> StoredFile {
        let id = try call.id(1, as: StoredFileID.self)
        guard let file = state.storedFile(id, of: project.id), file.isComplete else {
            throw .notFound
        }
        return file
    }

    // MARK: Uploading

    /// Memory for the body of an upload that the caller may store.
    private func roomToStore(_ byteCount: Int, _ call: APICall) throws(Problem) -> UploadShare {
        _ = try call.managedOrBroadcastingProject()
        _ = try call.fileName
        if let problem = node.outOfRoom { throw problem }
        guard byteCount > 0 else { throw .emptyUpload }
        guard byteCount <= StoredFile.Limits.fileBytes else { throw .tooLargeToStore }
        guard let share = fileSender.room.share(of: byteCount, for: call.caller.agent) else {
            throw .noRoomForFiles
        }
        return share
    }

    private func storeFile(_ call: APICall) throws(Problem) {
        let project = try call.managedOrBroadcastingProject().id
        let size = call.exchange.request.body.count
        let share =
            if let known = call.exchange.room as? UploadShare { known } else {
                try roomToStore(size, call)
            }
        // Generated clients give every upload the same type.
        let isUntyped = call.mediaType == Text(FileType.unknown)
        let type = isUntyped ? Text(FileType.of(call.exchange.request.body)) : call.mediaType
        let command = FileCommand.create(
            in: project, by: call.caller.agent, name: try call.fileName, mimeType: type,
            size: Int64(size))
        call.submit(.files(command)) { id in
            storeNextChunk(of: StoredFileID(id), in: project, share, call)
        }
    }

    /// Commits one chunk at a time, so that other commands wait for at most one. A retry with the
    /// same `Idempotency-Key` gets the same file and continues where the first attempt stopped.
    private func storeNextChunk(
        of id: StoredFileID, in project: ProjectID, _ share: UploadShare, _ call: APICall
    ) {
        let body = call.exchange.request.body
        guard let file = state.storedFile(id, of: project), file.size == body.count else {
            return call.respond(Problem.notFound)
        }
        guard !file.isComplete else { return call.respond(API.StoredFileView(file), status: 201) }
        let bytes = Array(body[file.range(ofChunk: file.storedChunks)])
        let command = FileCommand.storeChunk(file.storedChunks, of: id, in: project, bytes)
        node.submit(.files(command), key: nil) { answer in
            switch answer {
            case .applied(_, .refused): call.respond(Problem.notFound)
            case .applied where !node.isRetired:
                loop.paced { storeNextChunk(of: id, in: project, share, call) }
            case .refused(.noRoom): call.respond(Problem.disksFull)
            case .applied, .refused, .unknown, .readable: call.respond(Problem.unknownOutcome)
            }
        }
    }

    // MARK: Downloading

    /// Reads and sends one chunk at a time. After the first, an error aborts the connection.
    private func sendChunk(_ number: Int64, of file: StoredFile, _ call: APICall) {
        call.read { reader throws(StorageError) in
            try reader.row(.fileChunk, major: file.id.rawValue, minor: number)
        } completion: { bytes in
            guard let bytes else { return call.respond(Problem.notFound) }
            let exchange = call.exchange
            let isLast = number + 1 == file.chunkCount
            let next: () -> Void = { sendChunk(number + 1, of: file, call) }
            if number > 0 { return exchange.send(bytes, then: isLast ? nil : next) }
            var response = call.downloadResponse(startingWith: bytes, named: file.name)
            response.headers.append("Cache-Control", "private, max-age=300")
            response.body = bytes
            if isLast { return exchange.respond(response) }
            exchange.hold(bytes: StoredFile.Limits.chunkBytes)
            exchange.begin(response, byteCount: Int(file.size), then: next)
        }
    }
}

extension Problem {
    fileprivate static let tooLargeToStore = Problem(
        413, "too_large", "File too large",
        detail: "A stored file can be at most \(StoredFile.Limits.fileBytes >> 20) MB.",
        hint: "Make it smaller, or put a link to it in the text.")
    fileprivate static let fileInUse = Problem(
        409, "wrong_state", "File in use",
        detail: "A canned reply, a menu or a broadcast has this file.",
        hint: "Remove the file from the canned reply, menu or broadcast first.")
}
