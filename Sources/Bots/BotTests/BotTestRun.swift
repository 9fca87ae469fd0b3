import Base
import Crypto
import HTTP
import HTTPService
import Jobs
import Routing
import Telegram
import Transport
import Wire

/// Starts the Bot API calls of connection tests, on connections that hold up no reply.
package struct BotTestSender {
    private unowned let node: any BotContext
    private let client: BotClient

    init(node: any BotContext, client: BotClient) {
        self.node = node
        self.client = client.sibling(maxConnections: 2, answerBytes: 64 << 10)
    }

    /// Makes the calls of a test whose link `tester` has opened. The button carries `buttonData`.
    package func run(test: Int64, of project: ProjectID, for tester: User, buttonData: Text) {
        guard let token = node.secrets.botToken(of: node.state.project(project)) else { return }
        BotTestRun(
            node: node, client: client, project: project, test: test, token: token,
            chat: Recipient(tester.id, connection: nil),
            content: BotTestContent(language: tester.languageCode), buttonData: buttonData
        ).proceed()
    }
}

/// The calls of one test, made by the node that received its `/start`. The tester's chat ID is
/// never stored, so no other node can take over: `BotTestWatch` then reports an interruption.
/// Loop's thread only.
private final class BotTestRun {
    private enum Limits {
        /// Less than a step's own limit, so that a slow call is not taken for an interruption.
        static let step: Duration = .seconds(20)
        /// The longest rate limit that is waited for.
        static let retryAfterSeconds = 5
    }

    private let node: any BotContext
    private let client: BotClient
    private let project: ProjectID
    private let test: Int64
    private let token: Text
    private let chat: Recipient
    private let content: BotTestContent
    private let buttonData: Text

    /// Nil between steps, and after a timeout, so that a late response changes nothing.
    private var current: (step: BotTest.Step, started: Int64, timer: LoopTimer)?
    private var textMessage: Int64 = 0
    private var pictureFile: Text = ""

    init(
        node: any BotContext, client: BotClient, project: ProjectID, test: Int64, token: Text,
        chat: Recipient, content: BotTestContent, buttonData: Text
    ) {
        (self.node, self.client, self.project, self.test) = (node, client, project, test)
        (self.token, self.chat, self.content, self.buttonData) = (token, chat, content, buttonData)
    }

    /// Carries out the test's running step, unless the test has ended or was replaced.
    func proceed() {
        guard !node.isStopping, let stored = node.state.botTest(of: project), stored.id == test,
            let step = stored.step, !step.awaitsUpdate
        else { return }
        let timer = node.loop.schedule(after: Limits.step) { [self] in
            end(.init(.unreachable, Text("no response for \(Limits.step.components.seconds) s")))
        }
        current = (step, node.loop.now, timer)
        switch step {
        case .connection, .start, .press: break
        case .text:
            let (text, entities) = content.formatted(isEdited: false)
            send(.sendMessage(chat: chat, text: text, entities: entities)) { [self] message in
                textMessage = message
                end()
            }
        case .picture: sendPicture()
        case .edit:
            let (text, entities) = content.formatted(isEdited: true)
            let method = BotMethod.editMessageText(
                chat: chat, message: textMessage, text: text, entities: entities)
            call(method) { [self] _ in end() }
        case .delete:
            send(.sendMessage(chat: chat, text: content.doomed)) { [self] message in
                call(.deleteMessage(chat: chat, message: message)) { [self] _ in end() }
            }
        case .download: download()
        case .button:
            let button: JSONValue = [
                "text": .text(content.label), "callback_data": .text(buttonData),
            ]
            let markup: JSONValue = ["inline_keyboard": [[button]]]
            send(.sendMessage(chat: chat, text: content.request, markup: markup)) { [self] _ in
                end()
            }
        }
    }

    private func end(_ failure: BotTest.Failure? = nil) {
        guard let (step, started, timer) = current else { return }
        current = nil
        timer.cancel()
        let result = BotTest.StepResult(
            milliseconds: (node.loop.now - started) / 1_000_000,
            failure: failure.map { .init($0.cause, withoutChat($0.detail)) })
        node.submitUntilApplied(.botTest(.report(project, test: test, step, result)), then: proceed)
    }

    private func withoutChat(_ detail: Text) -> Text {
        Text(detail.string.replacing("\(chat.chat)", with: "***"))
    }

    // MARK: The picture

    private func sendPicture() {
        let item = BotUpload.Item(kind: .photo, fileName: "test.png", mimeType: "image/png")
        let upload = BotUpload(chat: chat, [item])
        let boundary = BotUpload.boundary(SecureRandom.uint64(), SecureRandom.uint64())
        let form = upload.body([BotTestContent.picture[...]], boundary: boundary)
        attempt { [self] in
            client.upload(upload, form: form, boundary: boundary, token: token, completion: $0)
        } then: { [self] result in
            guard let file = SentMedia(result)?.fileID, !file.isEmpty else {
                return fail(.malformed)
            }
            pictureFile = file
            end()
        }
    }

    /// Takes the same way as an agent's download. Telegram converts the picture to a JPEG.
    private func download() {
        node.bots.files.open(BotFiles.Request(own: pictureFile, token: token)) { [self] opened in
            switch opened {
            case .failure(let failure): end(.init(failure))
            case .success(let source): read(source, isFirstPart: true)
            }
        }
    }

    private func read(_ source: any FileSource, isFirstPart: Bool) {
        source.read { [self] result in
            switch result {
            case .failure(let failure): end(.init(failure))
            case .success(let part):
                let signatures: [[UInt8]] = [[0xff, 0xd8, 0xff], [0x89, 0x50, 0x4e, 0x47]]
                if isFirstPart, !signatures.contains(where: { part.bytes.starts(with: $0) }) {
                    return end(.init(.downloadFailed, "the downloaded file is not a picture"))
                }
                if part.isLast || current == nil { return end() }
                node.loop.later { [self] in read(source, isFirstPart: false) }
            }
        }
    }

    // MARK: Calls

    /// Passes on the ID of the message that the method has sent.
    private func send(_ method: BotMethod, then next: @escaping (Int64) -> Void) {
        call(method) { [self] result in
            if let message = result["message_id"]?.int { next(message) } else { fail(.malformed) }
        }
    }

    private func call(_ method: BotMethod, then next: @escaping (JSONValue) -> Void) {
        attempt(
            { [self] in
                client.call(method, token: token, begin: { self.current != nil }, completion: $0)
            }, then: next)
    }

    /// Makes a request, and repeats it after a short rate limit. Any other failure ends the step.
    private func attempt(
        _ request: @escaping (@escaping BotClient.Completion) -> Void,
        then next: @escaping (JSONValue) -> Void
    ) {
        guard current != nil else { return }
        request { [self] result in
            switch BotCallFailure.check(result) {
            case .success(let response):
                if case .ok(let value) = response.botAnswer {
                    next(value)
                } else {
                    fail(.malformed)
                }
            case .failure(let error):
                guard error.failure.cause == .rateLimited,
                    error.retryAfter <= Limits.retryAfterSeconds
                else { return fail(error) }
                node.after(.seconds(error.retryAfter)) { [self] in attempt(request, then: next) }
            }
        }
    }

    private func fail(_ error: BotCallFailure) {
        end(.init(error.isBotFrozen ? .frozen : .init(error.failure.cause), error.failure.reason))
    }
}

extension BotTest.Failure {
    fileprivate init(_ failure: BotFiles.Failure) {
        switch failure {
        case .busy: self.init(.downloadFailed, "too many files are being downloaded")
        case .tooLarge: self.init(.downloadFailed, "the file is too large")
        case .badToken(let reason): self.init(.tokenRejected, Text(reason))
        case .refused(let reason): self.init(.downloadFailed, Text(reason))
        }
    }
}
