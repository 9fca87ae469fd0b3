import Base
import Crypto
import HTTP
import Routing
import Telegram
import Wire

/// Sends the automatic messages that have a picture or a document. A leader uploads a stored file
/// once, and then names it by Telegram's file ID. If a menu's picture cannot be sent, the text and
/// its buttons go without it; a broadcast is never sent incomplete. Loop's thread only.
final class StoredFileSender {
    /// Bounds of the work.
    enum Limits {
        /// Uploads at a time; each holds two copies of its file.
        static let uploads = 4
        /// Files in `known`. One that is forgotten only costs another upload.
        static let known = 4096
    }

    /// What Telegram made of an upload.
    private enum Upload {
        case accepted(fileID: Text)
        case rejected
    }

    /// A file ID is valid only for the kind of message that the file was uploaded as.
    fileprivate struct Key: Hashable {
        let file: StoredFileID
        let isDocument: Bool
    }

    /// One attempt at a message, which may take several calls.
    struct Attempt {
        var message: OutboxMessage
        var addressed: AddressedMessage
        var picture: StoredFileID
        var token: Text
        /// Asked before each call whether it is still wanted.
        var begin: () -> Bool
        var completion: BotClient.Completion

        fileprivate var key: Key { Key(file: picture, isDocument: message.isDocument) }
        fileprivate var mayOmitFile: Bool { message.origin == nil }
    }

    /// Replaces a picture that has no caption, because a message cannot be empty.
    private static let substitute: Text = "🖼"

    private unowned let node: any BotContext
    private let client: BotClient
    private let uploader: BotClient
    private var known: [Key: Upload] = [:]
    private var uploading: Set<StoredFileID> = []
    /// Attempts that wait for an upload to end. Each holds one of the scheduler's connections.
    private var waiting: [Attempt] = []

    init(node: any BotContext, client: BotClient) {
        (self.node, self.client) = (node, client)
        uploader = client.sibling(
            maxConnections: Limits.uploads, answerBytes: FileSender.Limits.answerBytes,
            answer: FileSender.Limits.answer,
            stall: .seconds(node.configuration.limits.transferStallSeconds))
    }

    /// Whether sending a message would upload its file.
    func wouldUpload(_ message: OutboxMessage) -> Bool {
        guard let file = message.picture else { return false }
        if case .accepted = known[Key(file: file, isDocument: message.isDocument)] { return false }
        return true
    }

    func send(_ attempt: Attempt) {
        switch known[attempt.key] {
        case .accepted(let fileID): send(attempt, as: fileID)
        case .rejected where attempt.mayOmitFile: sendText(attempt)
        case .rejected, nil:
            guard let file = node.state.storedFile(attempt.picture, of: attempt.message.project)
            else { return sendText(attempt) }
            guard !uploading.contains(file.id), uploading.count < Limits.uploads else {
                return waiting.append(attempt)
            }
            uploading.insert(file.id)
            node.read(file) { [weak self] bytes in self?.upload(bytes, of: file, attempt) }
        }
    }

    private func send(_ attempt: Attempt, as fileID: Text) {
        let addressed = attempt.addressed
        let call = attempt.message.isDocument ? BotMethod.sendDocument : BotMethod.sendPhoto
        let method = call(
            addressed.recipient, fileID, addressed.content.text, addressed.entities,
            addressed.topic,
            addressed.markup)
        client.call(method, token: attempt.token, begin: attempt.begin) { [weak self] answer in
            guard let self else { return }
            if case .failed(let failure)? = BotAnswer(answer), failure.isUnknownFile {
                known[attempt.key] = nil
                return attempt.completion(.failure(.notSent(failure.description.string)))
            }
            let omitsFile = attempt.mayOmitFile && FileSender.rejectsPhoto(answer)
            omitsFile ? sendText(attempt) : attempt.completion(answer)
        }
    }

    private func upload(_ bytes: [UInt8]?, of file: StoredFile, _ attempt: Attempt) {
        guard let bytes, attempt.begin() else {
            attempt.completion(.failure(.notSent("the file could not be read in time")))
            return ended(file.id)
        }
        let message = attempt.message
        let item = BotUpload.Item(
            kind: message.isDocument ? .document : .photo,
            fileName: BotUpload.Item.nameForTelegram(file.name), mimeType: file.mimeType,
            caption: attempt.addressed.content.text, entities: attempt.addressed.entities)
        let upload = attempt.addressed.upload([item])
        let boundary = BotUpload.boundary(SecureRandom.uint64(), SecureRandom.uint64())
        let form = upload.body([bytes[...]], boundary: boundary)
        uploader.upload(upload, form: form, boundary: boundary, token: attempt.token) {
            [weak self] answer in
            guard let self else { return }
            let isRejected = attempt.mayOmitFile && FileSender.rejectsPhoto(answer)
            remember(BotAnswer(answer), of: file, as: attempt.key, isRejected: isRejected)
            isRejected ? sendText(attempt) : attempt.completion(answer)
            ended(file.id)
        }
    }

    private func remember(
        _ answer: BotAnswer?, of file: StoredFile, as key: Key, isRejected: Bool
    ) {
        if known.count >= Limits.known { known = [:] }
        if case .ok(let result)? = answer, let media = SentMedia(result), !media.fileID.isEmpty {
            known[key] = .accepted(fileID: media.fileID)
        } else if isRejected, case .failed(let failure)? = answer, !failure.isAboutRights {
            known[key] = .rejected
            node.log.warning(
                "telegram rejected a stored picture; its messages are sent without it",
                [
                    "project": .count(file.project.rawValue), "file": .count(file.id.rawValue),
                    "reason": .text(failure.description.string),
                ])
        }
    }

    private func ended(_ file: StoredFileID) {
        uploading.remove(file)
        let resumed = waiting
        waiting = []
        for attempt in resumed { send(attempt) }
    }

    private func sendText(_ attempt: Attempt) {
        let (addressed, text) = (attempt.addressed, attempt.addressed.content.text)
        let method = BotMethod.sendMessage(
            chat: addressed.recipient, text: text.isEmpty ? Self.substitute : text,
            entities: addressed.entities, topic: addressed.topic, markup: addressed.markup)
        client.call(
            method, token: attempt.token, begin: attempt.begin, completion: attempt.completion)
    }
}
