import APIModels
import HTTP
import HTTPService

/// Responses that are too large to build in one iteration of the loop, or to hold for every reader.
extension APICall {
    /// The memory that an element of a list is assumed to hold until it is sent.
    private static let bytesPerThing = 4 << 10

    /// Whether a large response must be refused. The result of a change is always delivered.
    private var lacksMemory: Bool {
        [.get, .head].contains(exchange.request.method) && exchange.isFrontFull
    }

    /// Reserves memory for the data behind a response until that response has been sent.
    func reserve(bytes: Int) throws(Problem) {
        guard bytes > HTTPFront.partBytes else { return }
        guard !lacksMemory else { throw .overloaded }
        exchange.hold(bytes: bytes)
    }

    /// Sends a complete response with the API's headers.
    func send(_ response: consuming HTTPResponse) {
        if response.body.count > HTTPFront.partBytes, lacksMemory {
            return respond(Problem.overloaded)
        }
        context.send(response, to: exchange)
    }

    /// Responds with bytes that are written on the query thread: many would hold up the loop.
    func respondLarge(
        contentType: String = "application/json", _ body: @escaping @Sendable () -> [UInt8]
    ) {
        offLoop(body) { respond(bytes: $0, contentType: contentType) }
    }

    /// Sends a part of a response. `next` is called when the client is ready for another part;
    /// without it this part is the last. A problem after the first part aborts the connection.
    func respond(part: [UInt8], contentType: String, then next: (() -> Void)?) {
        guard let next else {
            guard exchange.isStreaming else {
                return respond(bytes: part, contentType: contentType)
            }
            return exchange.send(part, then: nil)
        }
        // The state of a retired node is empty, so the remaining parts would be wrong.
        let proceed = { node.isRetired ? respond(Problem.ending) : next() }
        guard !exchange.isStreaming else { return exchange.send(part, then: proceed) }
        guard !lacksMemory else { return respond(Problem.overloaded) }
        var response = HTTPResponse(status: 200, contentType: contentType, body: part)
        context.addAnswerHeaders(&response)
        exchange.begin(response, then: proceed)
    }

    /// Responds with `envelope`, whose empty list `field` is filled with the views of `things`.
    /// The views are built as the client reads. `bytes` is the size of things that can be large.
    func respond<Thing>(
        _ envelope: some Encodable, filling field: String = "items", with things: [Thing],
        holding bytes: Int = 0, view: @escaping (Thing) -> some Encodable
    ) {
        exchange.hold(bytes: max(bytes, things.count * APICall.bytesPerThing))
        respond(JSONList(envelope, field: field), things[...], view)
    }

    /// Responds with a page of the views of `things`, which are built as the client reads.
    func respond<Thing>(
        items things: [Thing], next: String?, view: @escaping (Thing) -> some Encodable
    ) {
        let page = API.Page<String>(index: "\(appliedIndex)", items: [], next: next)
        respond(page, with: things, view: view)
    }

    private func respond<Thing>(
        _ list: JSONList, _ things: ArraySlice<Thing>, _ view: @escaping (Thing) -> some Encodable
    ) {
        var (list, rest) = (list, things)
        inSlices {
            guard list.byteCount < HTTPFront.partBytes, let thing = rest.popFirst() else {
                return false
            }
            list.append(view(thing))
            return true
        } completion: {
            let part = list.takePart(isLast: rest.isEmpty)
            respond(
                part: part, contentType: "application/json",
                then: rest.isEmpty ? nil : { respond(list, rest, view) })
        }
    }
}
