import Glibc

/// Tells whether the node's loop, which is the process's main thread, is short of a processor.
struct ProcessorShortage {
    /// It is when it has waited for one for more than one part in so many of the time.
    static let parts: Int64 = 20

    private var before: (now: Int64, waited: Int64)?

    /// Whether it was since the look before. Never where the kernel does not tell.
    mutating func look() -> Bool {
        let descriptor = open("/proc/self/schedstat", O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return false }
        defer { close(descriptor) }
        var bytes = [UInt8](repeating: 0, count: 64)
        let count = max(0, read(descriptor, &bytes, bytes.count))
        let line = String(decoding: bytes[..<count], as: UTF8.self)
        return look(at: line, now: monotonicNanoseconds())
    }

    /// The same, by the kernel's line: nanoseconds on a processor, nanoseconds waited for one, and
    /// turns (Linux, Documentation/scheduler/sched-stats).
    mutating func look(at line: String, now: Int64) -> Bool {
        guard let field = line.split(separator: " ").dropFirst().first, let waited = Int64(field)
        else { return false }
        defer { before = (now, waited) }
        guard let before else { return false }
        return waited - before.waited > (now - before.now) / Self.parts
    }
}
