import APIModels
import Base
import HTTP
import HTTPService
import NodeRuntime
import Wire

/// Protection against cross-site request forgery.
extension APIContext {
    /// Throws unless a changing request comes from this site's own pages (or from no page).
    func refuseCrossSite(
        _ exchange: Exchange, isUpload: Bool = false, by caller: Caller? = nil
    ) throws(Problem) {
        let headers = exchange.request
        // The caller's ticket names this origin, and no browser adds one by itself.
        let isGuest = caller != nil && guestTicket(headers) != nil
        if !isGuest, let site = headers.header("Sec-Fetch-Site"), site != "same-origin",
            site != "none"
        {
            throw .crossSite
        }
        if !isGuest, let origin = headers.header("Origin"), !isOwnOrigin(origin, exchange) {
            throw .crossSite
        }
        if isUpload {
            let type = headers.header("Content-Type")?.string.lowercased() ?? ""
            guard !type.hasPrefix("multipart/"), !type.contains("form-urlencoded") else {
                throw .notRaw
            }
            return
        }
        guard let type = headers.header("Content-Type")?.string.lowercased(),
            type.prefix(while: { $0 != ";" && $0 != " " }) == "application/json"
        else {
            if headers.body.isEmpty && headers.method != .get { return }
            throw .notJSON
        }
    }

    /// Whether an `Origin` is this site: the host asked for, or the node's public URL.
    func isOwnOrigin(_ origin: Text, _ exchange: Exchange) -> Bool {
        let scheme = exchange.isSecure ? "https://" : "http://"
        let host = exchange.request.header("Host")
        // A browser writes both headers alike, and parsing them is slow.
        if let host, !host.isEmpty, origin.utf8 == Array(scheme.utf8) + host.utf8 { return true }
        guard let asked = ServiceURL(origin.string), asked.path.isEmpty else { return false }
        let requested = host.map { scheme + $0.string }
        return [configuration.publicListener.baseURL, requested].contains {
            $0.flatMap { ServiceURL($0) }?.webOrigin == asked.webOrigin
        }
    }
}
