// Fills the data directory of a node that is down and has no peers: whole conversations go through
// the real consensus, routing and files, without sockets. Prints what is there then as one line of
// JSON. `make scale` and `make run` use it.
//
//     state-filler DIRECTORY CLUSTER NODE CLOSED OPEN [DAYS]
//     state-filler DIRECTORY CLUSTER NODE audience FEW MANY
//     state-filler DIRECTORY CLUSTER NODE demo
//     state-filler DIRECTORY CLUSTER NODE index
//
// The node must know one project, and its agents must have signed in. CLOSED and OPEN say how many
// sessions are added that end completed and assigned. With DAYS, the completed sessions are short
// visits through the project's links, spread over that many past days, for `make bench-reports`.
//
// `audience` adds FEW German and MANY Portuguese customers, for `make bench-broadcast`.
// `demo` creates the demo's project, team, links and history on a node that has no project yet.
// `index` updates search.db and reports.db without the pauses that a node makes.
import Foundation

func fail(_ message: String, status: Int32) -> Never {
    FileHandle.standardError.write(Data("\(message)\n".utf8))
    exit(status)
}

let usage =
    "usage: state-filler DIRECTORY CLUSTER NODE"
    + " (CLOSED OPEN [DAYS] | audience FEW MANY | demo | index)"
let words = Array(CommandLine.arguments.dropFirst())
guard (4...6).contains(words.count), let node = UInt64(words[2]) else { fail(usage, status: 64) }
do {
    if words[3...] == ["demo"] {
        let filled = try FilledNode(directory: words[0], cluster: words[1], node: node)
        try DemoHistory(at: filled).play()
        print(try filled.close())
        exit(0)
    }
    if words[3...] == ["index"] {
        try updateDerivedFiles(directory: words[0], cluster: words[1], node: node)
        exit(0)
    }
    if words[3] == "audience" {
        guard words.count == 6, let few = Int(words[4]), let many = Int(words[5]), few >= 0,
            many >= 0
        else { fail(usage, status: 64) }
        let filled = try FilledNode(directory: words[0], cluster: words[1], node: node)
        filled.waitsForDisk = false
        var talk = try Conversations(at: filled)
        talk.gatherAudience(few: few, many: many)
        print(try filled.close())
        exit(0)
    }
    guard words.count > 4, let closed = Int(words[3]), let open = Int(words[4]),
        let days = words.count == 6 ? Int(words[5]) : 0, days >= 0
    else { fail(usage, status: 64) }
    let filled = try FilledNode(directory: words[0], cluster: words[1], node: node)
    filled.waitsForDisk = false
    if days > 0 {
        var visits = try Visits(at: filled)
        visits.hold(closed, days: days)
    }
    var talk = try Conversations(at: filled)
    talk.hold(closed: days > 0 ? 0 : closed, open: open)
    print(try filled.close())
} catch {
    fail("state-filler: \(error)", status: 1)
}
