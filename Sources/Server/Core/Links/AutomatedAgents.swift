import Glibc

/// Recognises crawlers, link previews, monitors and HTTP libraries by their `User-Agent`.
///
/// The rules describe how such programs differ from browsers, so they also cover unknown programs.
/// A program that copies a browser's header counts as a person.
enum AutomatedAgents {
    /// Whether a `User-Agent` belongs to a program.
    static func contains(_ userAgent: [UInt8]) -> Bool {
        var text = userAgent.map { (0x41...0x5a).contains($0) ? $0 | 0x20 : $0 }
        blankDeviceModel(in: &text)
        return (text + [0]).withUnsafeBytes { bytes in
            // The bytes end with a zero, and no pointer outlives this closure.
            let start = bytes.baseAddress!.assumingMemoryBound(to: CChar.self)
            func has(_ words: [String]) -> Bool { words.contains { strstr(start, $0) != nil } }
            guard text.starts(with: "mozilla/".utf8) || has(browsers) else { return true }
            if has(declarations) { return true }
            if has(["compatible"]), !has(compatibleBrowsers) { return true }
            // Apps append the device, carrier and app store, whose names can contain any word.
            if has(apps) { return false }
            return has(hints) || hasBotName(text)
        }
    }

    /// Marks of the few browsers that do not start with "Mozilla/".
    private static let browsers = [
        " mozilla/", "browser/", "firefox/", "safari/", "opera/", "ucweb", "midp-", "lynx/",
        "w3m/", "links (",
    ]
    private static let compatibleBrowsers = ["msie ", "konqueror/"]

    /// A contact address, or a purpose that no browser states.
    private static let declarations = [
        "http:", "https:", "www.", "crawl", "spider", "preview", "headless", "externalhit",
        "like gecko;", "like gecko,",
    ]

    /// Marks of browsers inside apps.
    private static let apps = [
        "; wv)", "fban/", "fbav/", "instagram ", "micromessenger/", " line/", "telegram-",
        "musical_ly", "bytelocale/", "snapchat/", "[pinterest/", "(ecosia ",
    ]

    /// Words for automated work, parts of an operator's address, and tools that drive a browser.
    private static let hints = [
        "scrap", "fetch", "scan", "monitor", "check", "probe", "verif", "valid", "inspect", "audit",
        "archiv", "index", "feed", "uptime", "synthetic", "agent", "proxy", "render", "screenshot",
        "favicon", "analy", "test", "-user/", "google-", "-google", "@", ".com/", ".com)", ".com;",
        ".net/", ".org", ".io/", ".io)", "lighthouse", "phantomjs", "selenium", "playwright",
        "puppeteer", "cypress/", "jsdom", "powershell", "java/", "(java)", "python", "curl/",
        "pingdom", "gtmetrix", "ptst/", "zgrab", "embedly", "vkshare",
    ]

    /// Whether "bot" occurs other than in the name of the phone maker Cubot.
    private static func hasBotName(_ text: [UInt8]) -> Bool {
        text.indices.contains { index in
            text[index] == UInt8(ascii: "b") && text[index...].starts(with: "bot".utf8)
                && !text[..<index].suffix(2).elementsEqual("cu".utf8)
        }
    }

    /// Removes the model from "(Linux; Android 14; MODEL)". Phones have names such as "M bot 60".
    private static func blankDeviceModel(in text: inout [UInt8]) {
        let platform = text.prefix { $0 != UInt8(ascii: ")") }
        let fields = platform.split(separator: UInt8(ascii: ";"))
            .drop { !$0.starts(with: " android".utf8) }.dropFirst()
        // Older browsers put a locale such as " en-us" before the model.
        let model = fields.first { $0.count > " en-us".utf8.count }
        guard let model, !model.starts(with: " compatible".utf8), !model.contains(UInt8(ascii: ":"))
        else { return }
        let range = model.indices
        text.replaceSubrange(range, with: [UInt8(ascii: " ")])
    }
}
