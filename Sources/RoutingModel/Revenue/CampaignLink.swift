import Wire

/// The link that an imported file means by the name of an ad campaign.
public struct CampaignLink: Hashable, Sendable {
    /// The limit of a project's campaigns.
    public static let maxCount = 1000
    /// The limit of the campaigns that one command changes.
    public static let maxChanges = 200
    /// The size limit of a name.
    public static let nameBytes = 400

    /// The campaign's name on the ad platform.
    public let name: Text
    /// Nil in a change that removes the campaign.
    public let link: LinkID?

    /// A campaign of these parts.
    public init(name: Text, link: LinkID?) { (self.name, self.link) = (name, link) }
}

extension CampaignLink: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(name)
        writer.put(link)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(name: try reader.take(), link: try reader.take())
    }
}
