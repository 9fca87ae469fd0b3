// Plays everything around a cluster for one phase of `make bench-desk`: customers, the Bot API,
// agents and their consoles.
//
//     desk-load PLAN.json
//
// Prints the line "started" when the load begins, and the results as JSON at the end.
import Foundation

guard CommandLine.arguments.count == 2 else {
    FileHandle.standardError.write(Data("usage: desk-load PLAN.json\n".utf8))
    exit(64)
}
do {
    let file = try Data(contentsOf: URL(fileURLWithPath: CommandLine.arguments[1]))
    let load = try DeskLoad(plan: JSONDecoder().decode(Plan.self, from: file))
    let results = load.run {
        FileHandle.standardOutput.write(Data("started\n".utf8))
    }
    FileHandle.standardOutput.write(try JSONEncoder().encode(results))
} catch {
    FileHandle.standardError.write(Data("desk-load: \(error)\n".utf8))
    exit(1)
}
