import Base
import Glibc
import Transport

/// Reports the process's state to systemd with the sd_notify protocol: one datagram per report, to
/// the Unix socket in `NOTIFY_SOCKET`. Does nothing without that variable. Loop's thread only.
final class ServiceManager {
    private let log: Log
    /// A path, or `@` and a name in the abstract namespace.
    private let socketName: String?
    private var isRunning = false
    /// `READY=1` found the manager's queue full. Without that report, systemd stops the node.
    private var isReadyUnsent = false
    private var status = ""
    private var hasWarned = false

    init(log: Log) {
        self.log = log
        socketName = getenv("NOTIFY_SOCKET").map { String(cString: $0) }
    }

    /// Whether a service manager expects reports.
    var isPresent: Bool { socketName?.isEmpty == false }

    /// Ends `systemctl start`.
    func started() {
        isRunning = true
        reportReady()
    }

    /// Sets the line that `systemctl status` shows. Call it regularly, because it also repeats a
    /// status or `READY=1` that found the manager's queue full.
    func show(_ text: String) {
        if text != status {
            guard send("STATUS=" + String(text.map { $0.isNewline ? " " : $0 })) else { return }
            status = text
        }
        if isRunning, isReadyUnsent { reportReady() }
    }

    /// Asks for this much more time to start or stop, from now.
    func extendTimeout(by time: Duration) {
        send("EXTEND_TIMEOUT_USEC=\(Int64(time / .microseconds(1)))")
    }

    /// Reports a reload around `body`. The closing `READY=1` must not end a start early.
    func reloading(_ body: () -> Void) {
        guard isRunning else { return body() }
        send("RELOADING=1\nMONOTONIC_USEC=\(EventLoop.clock() / 1000)")
        body()
        reportReady()
    }

    /// The shutdown has begun.
    func stopping() {
        isRunning = false
        send("STOPPING=1")
    }

    private func reportReady() { isReadyUnsent = !send("READY=1") }

    /// Returns false if the manager's queue is full, so that a later attempt can succeed.
    @discardableResult
    private func send(_ message: String) -> Bool {
        guard isPresent, let socketName else { return true }
        let code = Self.send(Array(message.utf8), to: socketName)
        if code != 0, !hasWarned {
            hasWarned = true
            log.warning(
                "failed to notify the service manager; check NOTIFY_SOCKET",
                ["socket": .text(socketName), "reason": .text(String(cString: strerror(code)))])
        }
        return code != EAGAIN
    }

    /// Returns 0 or an error number. Never blocks.
    private static func send(_ bytes: [UInt8], to name: String) -> Int32 {
        var path = Array(name.utf8)
        if name.hasPrefix("@") { path[0] = 0 }
        var address = sockaddr_un()
        guard path.count < MemoryLayout.size(ofValue: address.sun_path) else { return ENAMETOOLONG }
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path) }
        // The length delimits an abstract name, which has no terminator.
        let length = socklen_t(MemoryLayout<sa_family_t>.size + path.count)
        let descriptor = socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard descriptor >= 0 else { return errno }
        defer { close(descriptor) }
        let flags = Int32(MSG_DONTWAIT | MSG_NOSIGNAL)
        let sent = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                sendto(descriptor, bytes, bytes.count, flags, $0, length)
            }
        }
        return sent < 0 ? errno : 0
    }
}
