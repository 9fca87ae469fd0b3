import Foundation
import Testing

/// The measurable part of the style: lengths, words, calls.
@Suite struct StyleTests {
    static let codeFiles = SourceTree.files("swift", "py", "js", "css", "lua", "sh", "c", "h")
    static let lineLimited = SourceTree.files("swift", "py", "lua", "sh", "c", "h", "js", "css")

    @Test("Lines stay within 100 columns", arguments: lineLimited)
    func lineLength(_ file: SourceTree.File) {
        for (number, line) in file.lines.enumerated() where line.count > 100 {
            Issue.record("\(file.path):\(number + 1) has \(line.count) columns")
        }
    }

    @Test("No file ends without a line break or with an empty line", arguments: codeFiles)
    func endings(_ file: SourceTree.File) {
        #expect(file.lines.last?.isEmpty == false || file.lines.isEmpty)
        for (number, line) in file.lines.enumerated() where line.last == " " || line.last == "\t" {
            Issue.record("\(file.path):\(number + 1) ends with a blank")
        }
    }

    // The words are built from halves, so that this file keeps its own rules.
    static let unfinished = ["TO" + "DO", "FIX" + "ME", "XX" + "X", "not imple" + "mented"]
    static let localPaths = ["/wo" + "rk/", "/ro" + "ot/", "/ho" + "me/"]

    @Test("Nothing is left undone in words", arguments: SourceTree.files)
    func nothingUndone(_ file: SourceTree.File) {
        for (number, line) in file.lines.enumerated() {
            for word in Self.unfinished where line.contains(word) {
                Issue.record("\(file.path):\(number + 1) says \(word)")
            }
        }
    }

    @Test("No path of somebody's machine", arguments: SourceTree.files)
    func noLocalPaths(_ file: SourceTree.File) {
        for (number, line) in file.lines.enumerated() {
            for path in Self.localPaths where line.contains(path) {
                Issue.record("\(file.path):\(number + 1) names \(path)")
            }
        }
    }
}
