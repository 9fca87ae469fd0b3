import Base
import HTTP
import Routing
import Wire

extension HTTPResponse {
    /// The pause that `Retry-After` asks for, as a number of seconds or as a date; nil without a
    /// valid header.
    func retryAfterSeconds(at time: LogTime) -> UInt32? {
        guard let value = header("Retry-After")?.string else { return nil }
        let seconds = HTTPDate.milliseconds(value).map { ($0 - time.milliseconds + 999) / 1000 }
        return (seconds ?? Int64(value)).map(UInt32.init(clamping:))
    }
}
