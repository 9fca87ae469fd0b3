/// Base64 with padding (RFC 4648, section 4).
public enum Base64 {
    /// The characters for these bytes.
    public static func encode(_ bytes: [UInt8]) -> [UInt8] {
        let text = replacing("-_", with: "+/", in: Base64URL.encode(bytes))
        return text + repeatElement(UInt8(ascii: "="), count: -text.count & 3)
    }

    /// The bytes for these characters, which may also be unpadded or of the URL alphabet.
    public static func decode(_ text: [UInt8]) -> [UInt8]? {
        Base64URL.decode(replacing("+/", with: "-_", in: text.filter { $0 != UInt8(ascii: "=") }))
    }

    private static func replacing(_ old: Text, with new: Text, in text: [UInt8]) -> [UInt8] {
        text.map { byte in old.utf8.firstIndex(of: byte).map { new.utf8[$0] } ?? byte }
    }
}
