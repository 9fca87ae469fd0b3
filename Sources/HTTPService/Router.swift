import HTTP
import Wire

/// The route table: a method and a path pattern for each handler.
package struct Router {
    package init() {}

    /// Answers a request; gets what the pattern's `*` stood for.
    package typealias Handler = (Exchange, [Text]) -> Void

    private struct Route {
        var method: HTTPMethod
        /// Nil stands for `*`.
        var pattern: [Text?]
        var name: String
        var handler: Handler
    }
    private var routes: [Route] = []
    /// Positions in `routes`, by the number of segments.
    private var byLength: [Int: [Int]] = [:]

    /// What a look-up found.
    package enum Match {
        /// A handler, the route's name for metrics, and what the `*` stood for.
        case found(Handler, name: String, parts: [Text])
        /// The path exists for these methods.
        case methodNotAllowed([HTTPMethod])
        /// No such path.
        case notFound
    }

    /// Adds a route; `*` in the pattern stands for one segment.
    package mutating func add(_ method: HTTPMethod, _ pattern: String, _ handler: @escaping Handler)
    {
        let segments = pattern.split(separator: "/").map { $0 == "*" ? nil : Text(String($0)) }
        byLength[segments.count, default: []].append(routes.count)
        routes.append(Route(method: method, pattern: segments, name: pattern, handler: handler))
    }

    /// Every route as its method and pattern, in the order in which they were added.
    package var list: [String] {
        routes.map { "\(String(decoding: $0.method.bytes, as: UTF8.self)) \($0.name)" }
    }

    /// Finds the route of a method and a path's segments.
    package func match(_ method: HTTPMethod, _ segments: [Text]) -> Match {
        var allowed: [HTTPMethod] = []
        for place in byLength[segments.count] ?? [] {
            let pattern = routes[place].pattern
            // Routes share their first segments, so the last ones rule out more.
            let fits = pattern.indices.reversed().allSatisfy {
                pattern[$0] == nil || pattern[$0] == segments[$0]
            }
            guard fits else { continue }
            let route = routes[place]
            if route.method == method {
                let parts = pattern.indices.compactMap { pattern[$0] == nil ? segments[$0] : nil }
                return .found(route.handler, name: route.name, parts: parts)
            }
            allowed.append(route.method)
        }
        return allowed.isEmpty ? .notFound : .methodNotAllowed(allowed)
    }
}
