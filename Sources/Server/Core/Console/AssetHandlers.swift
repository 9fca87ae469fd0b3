import Console
import HTTP
import HTTPService
import Wire

/// Serves the console's files.
struct AssetHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        for asset in Asset.all {
            routes.unauthenticated(.get, asset.path) { respond(asset, $0) }
        }
    }

    private func respond(_ asset: Asset, _ exchange: Exchange) {
        let gzip = Self.acceptsGzip(exchange.request) ? asset.gzip : nil
        // The two encodings are the same content but not the same bytes.
        let etag = gzip == nil ? asset.etag : "W/\(asset.etag)"
        var response = HTTPResponse(status: 304)
        if exchange.request.header("If-None-Match") != Text(etag) {
            response = HTTPResponse(
                status: 200, contentType: asset.contentType, body: gzip ?? asset.bytes)
            if gzip != nil { response.headers.append("Content-Encoding", "gzip") }
        }
        response.headers.append("ETag", etag)
        response.headers.append("Cache-Control", "no-cache")
        response.headers.append("Vary", "Accept-Encoding")
        context.addSecurityHeaders(&response)
        if asset.path == Asset.workerPath {
            // The worker serves the page at `/`, which is outside its own folder.
            response.headers.append("Service-Worker-Allowed", "/")
            response.headers.set("Content-Security-Policy", Asset.workerPolicy)
        }
        exchange.respond(response)
    }

    private static func acceptsGzip(_ request: HTTPRequest) -> Bool {
        let header = request.header("Accept-Encoding")?.string.lowercased() ?? ""
        return header.filter { $0 != " " }.split(separator: ",").contains { coding in
            coding == "gzip" || coding.hasPrefix("gzip;q=") && Double(coding.dropFirst(7)) ?? 0 > 0
        }
    }
}
