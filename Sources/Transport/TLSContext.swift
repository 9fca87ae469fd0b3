import COpenSSL
import Glibc
import Synchronization

/// One reference to OpenSSL's context.
// Sendable because the library counts references and allows `SSL_new` on a finished context from
// any thread; nothing here changes a context after it was made.
final class ContextReference: @unchecked Sendable {
    let pointer: OpaquePointer

    init(_ method: OpaquePointer?) throws(TransportError) {
        guard let pointer = SSL_CTX_new(method) else {
            throw .system(call: "SSL_CTX_new", errno: ENOMEM)
        }
        self.pointer = pointer
        guard openssl_require_tls12(pointer) == 1 else {
            throw .system(call: "SSL_CTX_set_min_proto_version", errno: EINVAL)
        }
        openssl_set_modes(pointer)
    }

    deinit { SSL_CTX_free(pointer) }

    /// Takes a PEM certificate chain and its key, and checks that they belong together.
    func use(certificateFile: String, keyFile: String) throws(TransportError) {
        // Without it OpenSSL would ask the terminal for the password of an encrypted key.
        SSL_CTX_set_default_passwd_cb(pointer) { _, _, _, _ in -1 }
        ERR_clear_error()
        guard SSL_CTX_use_certificate_chain_file(pointer, certificateFile) == 1 else {
            throw .certificate(file: certificateFile, detail: "not a PEM certificate chain")
        }
        let mismatch = TransportError.certificate(
            file: keyFile,
            detail: "the key does not match the certificate in \(certificateFile)")
        guard SSL_CTX_use_PrivateKey_file(pointer, keyFile, SSL_FILETYPE_PEM) == 1 else {
            if openssl_reason(ERR_peek_last_error()) == X509_R_KEY_VALUES_MISMATCH {
                throw mismatch
            }
            throw .certificate(
                file: keyFile, detail: "not a PEM private key, or it needs a password")
        }
        // OpenSSL keeps one pair per key type, so the call above accepts any key of another type.
        guard SSL_CTX_check_private_key(pointer) == 1 else { throw mismatch }
    }

    /// Trusts the authorities of a PEM file.
    func trust(_ caFile: String) throws(TransportError) {
        try checkReadable(caFile)
        guard SSL_CTX_load_verify_locations(pointer, caFile, nil) == 1 else {
            throw .certificate(file: caFile, detail: "contains no PEM certificate")
        }
    }

    /// When its certificate ends, in seconds since 1970 (UTC).
    var expiry: Int64? { secondsOfEnd(SSL_CTX_get0_certificate(pointer)) }
}

/// When a certificate ends, in seconds since 1970 (UTC).
func secondsOfEnd(_ certificate: OpaquePointer?) -> Int64? {
    guard let certificate else { return nil }
    var time = tm()
    guard ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &time) == 1 else { return nil }
    return Int64(timegm(&time))
}

/// Refuses files that OpenSSL can't open, in the system's words.
func checkReadable(_ file: String) throws(TransportError) {
    guard access(file, R_OK) == 0 else {
        throw .certificate(file: file, detail: text(ofErrno: errno))
    }
}

/// A server's certificate and key, TLS 1.2 and later. Any thread.
public final class TLSServerContext: Sendable {
    private let certificateFile: String
    private let keyFile: String
    private let current: Mutex<ContextReference>

    /// Reads a PEM certificate chain and its key, and checks that they belong together.
    public init(certificateFile: String, keyFile: String) throws(TransportError) {
        self.certificateFile = certificateFile
        self.keyFile = keyFile
        self.current = Mutex(try Self.load(certificateFile, keyFile))
    }

    /// Reads the files again; new connections use them. On an error the old ones stay. An
    /// expired certificate never replaces one that is still valid.
    public func reload() throws(TransportError) {
        let fresh = try Self.load(certificateFile, keyFile)
        let now = Int64(time(nil))
        if let new = fresh.expiry, let old = expiry, new < now, old >= now {
            throw .certificate(file: certificateFile, detail: "the certificate has expired")
        }
        current.withLock { $0 = fresh }
    }

    /// When the certificate ends, in seconds since 1970 (UTC).
    public var expiry: Int64? {
        current.withLock { $0 }.expiry
    }

    /// The certificate's only URI name; nil if it has none or several.
    public var uri: String? {
        current.withLock { TLSPeerContext.uri(of: SSL_CTX_get0_certificate($0.pointer)) }
    }

    /// The certificates that clients receive, as PEM. Equal to their `Connection.serverChain`.
    public var chain: [UInt8] {
        current.withLock { reference in
            var rest: OpaquePointer?
            openssl_chain_between(reference.pointer, &rest)
            return pemChain(first: SSL_CTX_get0_certificate(reference.pointer), rest: rest)
        }
    }

    func session() -> TLSSession? {
        let reference = current.withLock { $0 }
        return TLSSession(serverWith: reference.pointer)
    }

    private static func load(
        _ certificateFile: String, _ keyFile: String
    ) throws(TransportError) -> ContextReference {
        try checkReadable(certificateFile)
        try checkReadable(keyFile)
        let reference = try ContextReference(TLS_server_method())
        try reference.use(certificateFile: certificateFile, keyFile: keyFile)
        return reference
    }
}

/// Whom a client trusts: the system's store and optionally one more CA file. Any thread.
public final class TLSClientContext: Sendable {
    private let reference: ContextReference

    /// `extraCAFile` is PEM; TLS 1.2 and later; chain and host name are always verified.
    public init(
        extraCAFile: String? = nil, trustsSystemStore: Bool = true
    ) throws(TransportError) {
        reference = try ContextReference(TLS_client_method())
        SSL_CTX_set_verify(reference.pointer, SSL_VERIFY_PEER, nil)
        if trustsSystemStore {
            guard SSL_CTX_set_default_verify_paths(reference.pointer) == 1 else {
                throw .certificate(file: "the system's trust store", detail: "cannot be used")
            }
        }
        if let extraCAFile { try reference.trust(extraCAFile) }
    }

    /// A context that accepts every certificate, for reading `Connection.serverChain`. Its
    /// connections are not authenticated and must carry no data.
    public static func forReadingCertificates() throws(TransportError) -> TLSClientContext {
        let context = try TLSClientContext(trustsSystemStore: false)
        SSL_CTX_set_cert_verify_callback(context.reference.pointer, { _, _ in 1 }, nil)
        return context
    }

    func session(serverName: String) -> TLSSession? {
        TLSSession(clientWith: reference.pointer, serverName: serverName)
    }
}
