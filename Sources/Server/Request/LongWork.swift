import APIModels
import Base
import HTTP
import NodeRuntime
import Transport

/// Work for a request that would stall the loop if it ran there in one piece.
extension APICall {
    /// Runs `work` on the query thread and `completion` on the loop. Responds with any problem.
    func offLoop<Value: Sendable>(
        in pool: WorkerPool? = nil, _ work: @escaping @Sendable () -> Value,
        completion: @escaping (Value) throws(Problem) -> Void
    ) {
        let started = (pool ?? workers.queries).submit(on: loop, work) { value in
            loop.paced {
                // The state of a retired node is empty: it would report that nothing exists.
                guard !node.isRetired else { return respond(Problem.ending) }
                do throws(Problem) { try completion(value) } catch { respond(error) }
            }
        }
        if !started { respond(Problem.overloaded) }
    }

    /// Decodes and checks a body that may hold more values than `JSON.maxValues`, on the query
    /// thread. Responds with any problem.
    func decodeOffLoop<Body: Decodable & Sendable, Value: Sendable>(
        _ type: Body.Type, _ check: @escaping @Sendable (Body) throws(Problem) -> Value,
        completion: @escaping (Value) throws(Problem) -> Void
    ) {
        let bytes = exchange.request.body
        offLoop {
            Result { () throws(Problem) -> Value in
                try check(try JSON.decode(type, from: bytes, maxValues: .max))
            }
        } completion: { (result: Result<Value, Problem>) throws(Problem) in
            try completion(result.get())
        }
    }

    /// Calls `step` on the loop until it returns false, then `completion`. Other work runs between
    /// slices, so the state may change from one step to the next.
    func inSlices(_ step: @escaping () -> Bool, completion: @escaping () -> Void) {
        let end = EventLoop.clock() + APICall.sliceNanoseconds
        while step() {
            guard EventLoop.clock() >= end else { continue }
            return loop.inBackground {
                guard !node.isRetired else { return respond(Problem.ending) }
                inSlices(step, completion: completion)
            }
        }
        completion()
    }

    private static let sliceNanoseconds: Int64 = 5_000_000
}
