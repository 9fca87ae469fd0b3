import Glibc

/// Shows how far a long command is, in one line of standard error that it overwrites. Prints
/// nothing unless standard error is a terminal.
package final class ProgressLine {
    private let isEnabled = isatty(STDERR_FILENO) == 1
    private var shown = ""

    package init() {}

    /// Shows `Copying: 42%`, or `Copying...` if `total` is 0 because the amount of work is unknown.
    package func show(_ stage: String, _ done: Int64 = 0, of total: Int64 = 0) {
        draw(total > 0 ? "\(stage): \(min(done, total) * 100 / total)%" : "\(stage)...")
    }

    /// Erases the line. Call it before printing anything else.
    package func clear() { draw("") }

    private func draw(_ text: String) {
        guard isEnabled, text != shown else { return }
        let bytes = Array("\r\(String(repeating: " ", count: shown.count))\r\(text)".utf8)
        shown = text
        // The command goes on if the terminal is gone.
        _ = write(STDERR_FILENO, bytes, bytes.count)
    }
}
