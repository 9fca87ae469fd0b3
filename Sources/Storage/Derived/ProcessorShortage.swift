import Glibc

/// Tells whether the node's loop, which is the process's main thread, is short of a processor.
struct ProcessorShortage {
    /// It is when it has run, and has waited to, each for more than one part in so many of the
    /// time. An idle loop that wakes behind another thread waits as long, and lacks nothing.
    static let parts: Int64 = 20
    /// The same for `isContended`. The loop of a node that only replicates a burst runs little, but
    /// it still waits behind the other processes on its machine.
    static let contendedParts: Int64 = 100

    /// Whether the last look found at least a slight shortage.
    private(set) var isContended = false

    private var before: (now: Int64, ran: Int64, waited: Int64)?

    /// Whether it was since the look before. Never where the kernel does not tell.
    mutating func look() -> Bool {
        isContended = false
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
        let fields = line.split(separator: " ").prefix(2).compactMap { Int64($0) }
        guard fields.count == 2 else { return false }
        let (ran, waited) = (fields[0], fields[1])
        defer { before = (now, ran, waited) }
        guard let before else { return false }
        let least = min(ran - before.ran, waited - before.waited)
        isContended = least > (now - before.now) / Self.contendedParts
        return least > (now - before.now) / Self.parts
    }
}
