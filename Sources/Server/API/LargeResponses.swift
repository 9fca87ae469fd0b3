import HTTP
import Transport
import Wire

/// Responses that are too large to build in one iteration of the loop, or to hold for every reader.
extension APICall {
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
        node.addAnswerHeaders(&response)
        exchange.respond(response)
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
        node.addAnswerHeaders(&response)
        exchange.begin(response, then: proceed)
    }

    /// Responds with `envelope`, whose empty list `field` is filled with the views of `things`.
    /// The views are built as the client reads.
    func respond<Thing>(
        _ envelope: some Encodable, filling field: String = "items", with things: [Thing],
        view: @escaping (Thing) -> some Encodable
    ) {
        respond(JSONList(envelope, field: field), things[...], view)
    }

    /// Responds with a page of the views of `things`, which are built as the client reads.
    func respond<Thing>(
        items things: [Thing], next: String?, view: @escaping (Thing) -> some Encodable
    ) {
        let page = API.Page<String>(index: "\(node.appliedIndex)", items: [], next: next)
        respond(page, with: things, view: view)
    }

    private func respond<Thing>(
        _ list: JSONList, _ things: ArraySlice<Thing>, _ view: @escaping (Thing) -> some Encodable
    ) {
        var (list, rest) = (list, things)
        while list.byteCount < HTTPFront.partBytes, let thing = rest.popFirst() {
            list.append(view(thing))
        }
        let part = list.takePart(isLast: rest.isEmpty)
        respond(
            part: part, contentType: "application/json",
            then: rest.isEmpty ? nil : { respond(list, rest, view) })
    }
}

/// Encodes a JSON object with one long list, a part at a time.
struct JSONList {
    private var bytes: [UInt8]
    private let ending: [UInt8]
    private var isEmpty = true

    /// `envelope` is the object with an empty list in `field`.
    init(_ envelope: some Encodable, field: String = "items") {
        let whole = JSON.encode(envelope)
        // No string can contain this sequence, because quotes in strings are escaped.
        let marker = Array("\"\(field)\":[]".utf8)
        guard let start = whole.indices.first(where: { whole[$0...].starts(with: marker) }) else {
            preconditionFailure("the envelope has an empty list named \(field)")
        }
        let bracket = start + marker.count - 1
        bytes = Array(whole[..<bracket])
        ending = Array(whole[bracket...])
    }

    /// The size of the next part so far.
    var byteCount: Int { bytes.count }

    /// Adds an element to the list.
    mutating func append(_ element: some Encodable) {
        if !isEmpty { bytes.append(UInt8(ascii: ",")) }
        isEmpty = false
        bytes += JSON.encode(element)
    }

    /// Returns what was encoded since the last call; the last part closes the object.
    mutating func takePart(isLast: Bool) -> [UInt8] {
        defer { bytes = [] }
        return isLast ? bytes + ending : bytes
    }
}

extension APICall {
    /// Runs `work` on the query thread and `completion` on the loop. Responds with any problem.
    func offLoop<Value: Sendable>(
        _ work: @escaping @Sendable () -> Value,
        completion: @escaping (Value) throws(Problem) -> Void
    ) {
        let started = node.workers.queries.submit(on: node.loop, work) { value in
            node.loop.paced {
                // The state of a retired node is empty: it would report that nothing exists.
                guard !node.isRetired else { return respond(Problem.ending) }
                do throws(Problem) { try completion(value) } catch { respond(error) }
            }
        }
        if !started { respond(Problem.overloaded) }
    }
}
