import Wire

/// What the simulated customers do.
struct DemoOptions {
    /// Conversations at once.
    var customers = 12
    /// New conversations a minute.
    var perMinute = 6.0
    /// Magic links that they click; without any they press Start.
    var links: [WebURL] = []
    /// Customers of the demo's history, who have started every bot and so can receive replies.
    var known = 0

    /// `customers=N,rate=N,known=N,link=URL,...`.
    static func parse(_ text: String) throws(OptionError) -> DemoOptions {
        var options = DemoOptions()
        for part in text.split(separator: ",") {
            guard let equals = part.firstIndex(of: "=") else {
                throw OptionError("--demo takes KEY=VALUE pairs")
            }
            let value = String(part[part.index(after: equals)...])
            switch part[..<equals] {
            case "customers":
                guard let count = Int(value), (1...100_000).contains(count) else {
                    throw OptionError("--demo customers must be from 1 to 100000")
                }
                options.customers = count
            case "rate":
                guard let rate = Double(value), rate > 0, rate <= 60_000 else {
                    throw OptionError(
                        "--demo rate must be above 0 and at most 60000 conversations per minute")
                }
                options.perMinute = rate
            case "known":
                guard let count = Int(value), (0...100_000).contains(count) else {
                    throw OptionError("--demo known must be from 0 to 100000")
                }
                options.known = count
            case "link":
                guard let url = WebURL(Text(value)) else {
                    throw OptionError("--demo link must be a URL")
                }
                options.links.append(url)
            default: throw OptionError("unknown --demo key \(part[..<equals])")
            }
        }
        return options
    }
}
