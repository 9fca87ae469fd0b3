import COpenSSL
import Glibc

/// An X.509 certificate.
package final class Certificate {
    /// A subject alternative name.
    package enum Name: Hashable {
        case uri(String)
        case dns(String)
        case ip(String)
    }

    let pointer: OpaquePointer

    /// Takes over one reference.
    init(owning pointer: OpaquePointer) { self.pointer = pointer }

    deinit { X509_free(pointer) }

    /// The certificates of a PEM file, in order.
    package static func all(inPEM bytes: [UInt8]) -> [Certificate] {
        PEM.reading(bytes) { source in
            var found: [Certificate] = []
            while let next = PEM_read_bio_X509(source, nil, PEM.noPassword, nil) {
                found.append(Certificate(owning: next))
            }
            return found
        }
    }

    package var pem: String { PEM.written { PEM_write_bio_X509($0, pointer) } }

    /// The end of its validity, in seconds since 1970.
    package var expiry: Int64 {
        var time = tm()
        guard ASN1_TIME_to_tm(X509_get0_notAfter(pointer), &time) == 1 else { return 0 }
        return Int64(timegm(&time))
    }

    /// Its URIs, host names and IP addresses.
    package var names: [Name] {
        let list = OpaquePointer(X509_get_ext_d2i(pointer, NID_subject_alt_name, nil, nil))
        guard let list else { return [] }
        defer { GENERAL_NAMES_free(list) }
        return (0..<OPENSSL_sk_num(list)).compactMap { place in
            let name = OPENSSL_sk_value(list, place)?.assumingMemoryBound(to: GENERAL_NAME.self)
            var type: Int32 = 0
            let value = GENERAL_NAME_get0_value(name, &type)
            guard [GEN_URI, GEN_DNS, GEN_IPADD].contains(type) else { return nil }
            let string = value?.assumingMemoryBound(to: ASN1_STRING.self)
            let bytes = Array(
                UnsafeBufferPointer(
                    start: ASN1_STRING_get0_data(string), count: Int(ASN1_STRING_length(string))))
            if type == GEN_IPADD { return Certificate.address(bytes).map(Name.ip) }
            let text = String(decoding: bytes, as: UTF8.self)
            return type == GEN_URI ? .uri(text) : .dns(text)
        }
    }

    private static func address(_ bytes: [UInt8]) -> String? {
        guard bytes.count == 4 || bytes.count == 16 else { return nil }
        var text = [CChar](repeating: 0, count: Int(INET6_ADDRSTRLEN))
        inet_ntop(bytes.count == 4 ? AF_INET : AF_INET6, bytes, &text, socklen_t(INET6_ADDRSTRLEN))
        return String(decoding: text.prefix { $0 != 0 }.map { UInt8($0) }, as: UTF8.self)
    }
}

/// PEM text in memory.
enum PEM {
    /// Keeps OpenSSL from asking the terminal for the password of an encrypted file.
    static var noPassword:
        @convention(c) (UnsafeMutablePointer<CChar>?, Int32, Int32, UnsafeMutableRawPointer?) ->
            Int32
    { { _, _, _, _ in -1 } }

    static func reading<Value>(_ bytes: [UInt8], _ body: (OpaquePointer?) -> Value) -> Value {
        let source = BIO_new(BIO_s_mem())
        defer {
            BIO_free(source)
            ERR_clear_error()
        }
        BIO_write(source, bytes, Int32(clamping: bytes.count))
        return body(source)
    }

    static func written(_ body: (OpaquePointer?) -> Int32) -> String {
        let sink = BIO_new(BIO_s_mem())
        defer { BIO_free(sink) }
        let isWritten = body(sink) == 1
        precondition(isWritten, "no memory for PEM text")
        let count = Int32(BIO_ctrl_pending(sink))
        var bytes = [UInt8](repeating: 0, count: Int(count))
        BIO_read(sink, &bytes, count)
        return String(decoding: bytes, as: UTF8.self)
    }
}
