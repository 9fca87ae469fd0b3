extension Unicode.Scalar {
    /// Whitespace, and the invisible marks that editors and messengers add to copied text.
    package var isPadding: Bool {
        switch value {
        case 0x200b, 0x200e, 0x200f, 0x202a...0x202e, 0x2060, 0x2066...0x2069, 0xfeff: true
        default: properties.isWhitespace
        }
    }
}

extension StringProtocol {
    /// The text without surrounding whitespace, byte order marks and direction marks.
    package var unpadded: String {
        var scalars = String(self).unicodeScalars.drop(while: \.isPadding)
        while scalars.last?.isPadding == true { scalars.removeLast() }
        return String(scalars)
    }
}
