// Fills the data directory of a node that is down and has no peers: whole conversations go through
// the real consensus, routing and files, without sockets. Prints what is there then as one line of
// JSON. `make scale` uses it.
//
//     state-filler DIRECTORY CLUSTER NODE CLOSED OPEN [DAYS]
//
// The node must know one project, and its agents must have signed in. CLOSED and OPEN say how many
// sessions are added that end completed and assigned. With DAYS, the completed sessions are short
// visits through the project's links, spread over that many past days, for `make bench-reports`.
import Foundation

let words = Array(CommandLine.arguments.dropFirst())
guard (5...6).contains(words.count), let node = UInt64(words[2]), let closed = Int(words[3]),
    let open = Int(words[4]), let days = words.count == 6 ? Int(words[5]) : 0, days >= 0
else {
    FileHandle.standardError.write(
        Data("usage: state-filler DIRECTORY CLUSTER NODE CLOSED OPEN [DAYS]\n".utf8))
    exit(64)
}
do {
    let filled = try FilledNode(directory: words[0], cluster: words[1], node: node)
    if days > 0 {
        var visits = try Visits(at: filled)
        visits.hold(closed, days: days)
    }
    var talk = try Conversations(at: filled)
    talk.hold(closed: days > 0 ? 0 : closed, open: open)
    print(filled.close())
} catch {
    FileHandle.standardError.write(Data("state-filler: \(error)\n".utf8))
    exit(1)
}
