/// What the whole cluster does alike: which commands `apply` takes, what it does with them, and how
/// rows look. Replicated, raised by a command, never lowered.
///
/// A release applies the entries of every level up to `newest` exactly as that level's release did,
/// but serves only from `oldestServed` on.
/// `Behaviour` in RoutingModel names what each level introduced.
public struct FeatureLevel: RawRepresentable, Hashable, Comparable, Sendable {
    /// The number, from 1 on.
    public let rawValue: UInt32
    /// The level with this number.
    @inlinable public init(rawValue: UInt32) { self.rawValue = rawValue }
    /// The level with this number.
    @inlinable public init(_ rawValue: UInt32) { self.rawValue = rawValue }

    /// What was before there were levels; who says nothing of levels knows this one.
    @inlinable public static var first: FeatureLevel { FeatureLevel(1) }
    /// The whole contract of routing.
    @inlinable public static var second: FeatureLevel { FeatureLevel(2) }
    /// Limits on shared resources, and a log time that an operator can correct.
    @inlinable public static var third: FeatureLevel { FeatureLevel(3) }
    /// The format of release 0.3.0.
    @inlinable public static var fourth: FeatureLevel { FeatureLevel(4) }
    /// The format of release 0.4.0.
    @inlinable public static var fifth: FeatureLevel { FeatureLevel(5) }
    /// The format of release 0.5.0.
    @inlinable public static var sixth: FeatureLevel { FeatureLevel(6) }
    /// The format of release 0.6.0.
    @inlinable public static var seventh: FeatureLevel { FeatureLevel(7) }
    /// The format of release 0.7.0.
    @inlinable public static var eighth: FeatureLevel { FeatureLevel(8) }
    /// The highest level that this release applies.
    @inlinable public static var newest: FeatureLevel { .eighth }
    /// The level of the previous release. Lower levels exist only in stored data.
    @inlinable public static var oldestServed: FeatureLevel { .seventh }

    /// The level after this one.
    public var next: FeatureLevel { FeatureLevel(rawValue + 1) }
    /// Order of the numbers.
    @inlinable public static func < (a: FeatureLevel, b: FeatureLevel) -> Bool {
        a.rawValue < b.rawValue
    }
}

extension FeatureLevel: CustomStringConvertible {
    /// The number.
    public var description: String { "\(rawValue)" }
}
