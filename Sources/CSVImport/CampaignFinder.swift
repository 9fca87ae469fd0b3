import APIModels
import Base
import Routing
import Wire

/// Finds the link of each campaign in a file: the one chosen for this import, the one that the
/// project remembers, or the one of that name.
struct CampaignFinder: Sendable {
    let finder: LinkFinder
    /// What the project should remember after the import.
    private(set) var changes: [CampaignLink] = []
    private let remembered: [String: CampaignLink]
    /// By the key of a name, or by a first line such as `#12`. Nil leaves a campaign out.
    private let chosen: [String: LinkID?]
    private var known: [String: Set<LinkID>] = [:]
    private var found: [API.ImportCampaign] = []

    init(_ links: [Link], _ options: SpendImport.Options) {
        finder = LinkFinder(links)
        remembered = CampaignLink.byKey(options.remembered)
        let pairs = options.campaigns.sorted { $0.key < $1.key }
        chosen = Dictionary(pairs.map { (LinkFinder.key($0.key), $0.value) }) { $1 }
    }

    /// The new campaigns, and then those that the project remembers.
    var listed: [API.ImportCampaign] {
        let all = found.filter { !$0.isRemembered } + found.filter(\.isRemembered)
        return Array(all.prefix(CampaignLink.maxChanges))
    }

    /// The links that a cell can mean.
    func links(named name: String, line: Int) -> Set<LinkID> {
        let key = LinkFinder.key(name)
        if let links = known[key] { return links }
        if let choice = choice(key, line) { return choice.map { [$0] } ?? [] }
        return remembered[key]?.link.map { [$0] } ?? finder.links(named: name)
    }

    /// Takes note of a row that is no total. Returns what is doubtful about its campaign.
    mutating func note(_ name: String, line: Int) -> Doubt? {
        let key = LinkFinder.key(name)
        guard known[key] == nil, !key.isEmpty, !name.unicodeScalars.contains("\u{fffd}") else {
            return nil
        }
        let (links, old) = (links(named: name, line: line), remembered[key])
        known[key] = links
        let link = links.count == 1 ? links.first : nil
        let isMapped = old != nil || choice(key, line) != nil
        let isAmbiguous = !isMapped && link.map { finder.namesOnlyOthers(name, than: $0) } == true
        guard link == nil || isMapped || isAmbiguous else { return nil }
        found.append(
            API.ImportCampaign(
                name: name.excerpt, line: line, link: link.map { "\($0)" }, isRemembered: old != nil
            ))
        if isAmbiguous { return .ambiguousLink }
        guard let link, link != old?.link, name.utf8.count <= CampaignLink.nameBytes else {
            let named = finder.links(named: name)
            return link != nil && named.count == 1 && named != links ? .otherLink : nil
        }
        changes.append(CampaignLink(name: old?.name ?? Text(name), link: link))
        return old == nil ? nil : .movedCampaign
    }

    private func choice(_ key: String, _ line: Int) -> LinkID?? {
        let isLineNumber = key.hasPrefix("#") && Int(key.dropFirst()) != nil
        if let choice = chosen["#\(line)"] { return .some(choice) }
        return isLineNumber ? .none : chosen[key]
    }
}

extension CampaignLink {
    /// By their names without letter case and repeated spaces.
    static func byKey(_ campaigns: [CampaignLink]) -> [String: CampaignLink] {
        Dictionary(campaigns.map { (LinkFinder.key($0.name.string), $0) }) { first, _ in first }
    }
}
