import COpenSSL

/// Which certificates vouch for a server's chain.
extension Certificate {
    /// Whether it is signed by its own key. OpenSSL accepts only such a certificate as a root.
    package var isSelfSigned: Bool {
        defer { ERR_clear_error() }
        return X509_self_signed(pointer, 0) == 1
    }

    /// Whether it names a host. An IP address may also be the common name.
    package func covers(host: String) -> Bool {
        defer { ERR_clear_error() }
        return hasHostName(host) || X509_check_ip_asc(pointer, host, 0) == 1
    }

    /// Whether a DNS name matches, or the common name if it has none. IP entries do not count.
    package func hasHostName(_ host: String) -> Bool {
        defer { ERR_clear_error() }
        return X509_check_host(pointer, host, 0, 0, nil) == 1
    }

    /// Whether a client that trusts only `trusted` accepts the chain, apart from its host name.
    package static func verifies(_ chain: [Certificate], against trusted: [Certificate]) -> Bool {
        verifies(chain) { store in
            for certificate in trusted { X509_STORE_add_cert(store, certificate.pointer) }
        }
    }

    /// The same with the system's trust store, which is slow to read.
    package static func isPubliclyTrusted(_ chain: [Certificate]) -> Bool {
        verifies(chain) { X509_STORE_set_default_paths($0) }
    }

    private static func verifies(_ chain: [Certificate], fill: (OpaquePointer) -> Void) -> Bool {
        let (store, context, rest) = (X509_STORE_new(), X509_STORE_CTX_new(), OPENSSL_sk_new_null())
        defer {
            X509_STORE_CTX_free(context)
            OPENSSL_sk_free(rest)
            X509_STORE_free(store)
            ERR_clear_error()
            withExtendedLifetime(chain) {}
        }
        guard let leaf = chain.first, let store, let context, let rest else { return false }
        fill(store)
        for each in chain.dropFirst() { OPENSSL_sk_push(rest, UnsafeRawPointer(each.pointer)) }
        return X509_STORE_CTX_init(context, store, leaf.pointer, rest) == 1
            && X509_verify_cert(context) == 1
    }
}
