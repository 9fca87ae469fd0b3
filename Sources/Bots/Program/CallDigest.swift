import Crypto
import HTTP
import Wire

/// Hashes the arguments and files of a Bot API call, so that its repetition can be recognised.
///
/// A library encodes each retry again, with another multipart boundary and often with other random
/// names for the files that an argument refers to as `attach://name`. Neither changes the hash.
enum CallDigest {
    private static let prefix = Array("attach://".utf8)

    static func digest(of values: [Text: ArraySlice<UInt8>], files: [Multipart.Part]) -> [UInt8] {
        let hash = SHA256Stream()
        func add(_ bytes: ArraySlice<UInt8>) {
            Array("\(bytes.count):".utf8).withUnsafeBytes { hash.add($0) }
            bytes.withUnsafeBytes { hash.add($0) }
        }
        var places: [Text: Int] = [:]
        for (place, file) in files.enumerated() where places[file.name] == nil {
            places[file.name] = place
        }
        var attached: Set<Text> = []
        for (name, value) in values.sorted(by: { $0.key < $1.key }) {
            add(name.utf8[...])
            add(files.isEmpty ? value : numbering(value, by: places, noting: &attached))
        }
        for file in files {
            add(attached.contains(file.name) ? [] : file.name.utf8[...])
            // A file without a name of its own gets that of its field.
            let name: Text = file.fileName ?? file.name
            add(name == file.name ? [] : name.utf8[...])
            add(file.bytes)
        }
        return hash.finish()
    }

    /// Replaces each attached file's name with its place in the body. A reference is a whole value,
    /// or a whole string in JSON, which may escape its slashes.
    private static func numbering(
        _ value: ArraySlice<UInt8>, by places: [Text: Int], noting attached: inout Set<Text>
    ) -> ArraySlice<UInt8> {
        let (quote, backslash) = (UInt8(ascii: "\""), UInt8(ascii: "\\"))
        var result: [UInt8] = []
        for piece in value.split(separator: quote, omittingEmptySubsequences: false) {
            let plain: [UInt8] =
                piece.starts(with: "attach:".utf8) ? piece.filter { $0 != backslash } : []
            let name = Text(Array(plain.dropFirst(prefix.count)))
            if plain.starts(with: prefix), let place = places[name] {
                attached.insert(name)
                result.append(contentsOf: "attach://\(place)".utf8)
            } else {
                result.append(contentsOf: piece)
            }
            result.append(quote)
        }
        return result[...]
    }
}
