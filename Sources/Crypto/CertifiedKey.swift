import COpenSSL

/// A private key with its certificate: a certificate authority (CA), or a key that one certified.
/// New keys are ECDSA on P-256.
package final class CertifiedKey {
    /// Why a key could not be read or certified.
    package struct Failure: Error, CustomStringConvertible {
        package var description: String
    }

    /// New certificates are valid from a day ago, to tolerate clock skew.
    private static let backdatedDays: Int32 = 1
    /// X.509's limit for a common name.
    private static let maxNameLength = 64

    package let certificate: Certificate
    private let key: OpaquePointer

    /// Pairs a certificate with its unencrypted PEM key.
    package init(_ certificate: Certificate, keyPEM: [UInt8]) throws(Failure) {
        let key = PEM.reading(keyPEM) { PEM_read_bio_PrivateKey($0, nil, PEM.noPassword, nil) }
        guard let key else {
            throw Failure(description: "is not a PEM private key, or it needs a password")
        }
        self.certificate = certificate
        self.key = key
        guard X509_check_private_key(certificate.pointer, key) == 1 else {
            throw Failure(description: "does not match its certificate")
        }
    }

    /// Creates a key. With an `issuer` its certificate serves TLS servers and clients; without one
    /// it is a self-signed CA. Without `days`, the certificate expires together with its issuer's.
    package init(
        commonName: String, names: [Certificate.Name], days: Int?, issuer: CertifiedKey?
    ) throws(Failure) {
        guard let made = X509_new() else { throw Self.failure("X509_new") }
        let certificate = Certificate(owning: made)
        key = try Self.newKey()
        self.certificate = certificate

        let serial = BN_bin2bn([1] + SecureRandom.bytes(16), 17, nil)
        defer { BN_free(serial) }
        let signer = issuer ?? self
        let hasExpiry =
            if let days {
                X509_time_adj_ex(X509_getm_notAfter(made), Int32(clamping: days), 0, nil) != nil
            } else {
                X509_set1_notAfter(made, X509_get0_notAfter(signer.certificate.pointer)) == 1
            }
        guard hasExpiry, X509_set_version(made, Int(X509_VERSION_3)) == 1,
            BN_to_ASN1_INTEGER(serial, X509_get_serialNumber(made)) != nil,
            X509_time_adj_ex(X509_getm_notBefore(made), -Self.backdatedDays, 0, nil) != nil,
            X509_NAME_add_entry_by_NID(
                X509_get_subject_name(made), NID_commonName, MBSTRING_UTF8,
                String(commonName.prefix(Self.maxNameLength)), -1, -1, 0) == 1,
            X509_set_issuer_name(made, X509_get_subject_name(signer.certificate.pointer)) == 1,
            X509_set_pubkey(made, key) == 1
        else { throw Self.failure("filling in a certificate") }

        var extensions = [
            (NID_subject_alt_name, names.map(Self.setting).joined(separator: ",")),
            (NID_subject_key_identifier, "hash"),
        ]
        if issuer == nil {
            extensions += [
                (NID_basic_constraints, "critical,CA:TRUE"),
                (NID_key_usage, "critical,keyCertSign"),
            ]
        } else {
            extensions += [
                (NID_basic_constraints, "critical,CA:FALSE"),
                (NID_key_usage, "critical,digitalSignature"),
                (NID_ext_key_usage, "serverAuth,clientAuth"),
                (NID_authority_key_identifier, "keyid,issuer"),
            ]
        }
        var context = X509V3_CTX()
        X509V3_set_ctx(&context, signer.certificate.pointer, made, nil, nil, 0)
        for (identifier, value) in extensions {
            let entry = X509V3_EXT_nconf_nid(nil, &context, identifier, value)
            defer { X509_EXTENSION_free(entry) }
            guard entry != nil, X509_add_ext(made, entry, -1) == 1 else {
                throw Self.failure("adding the extension \(value)")
            }
        }
        guard X509_sign(made, signer.key, EVP_sha256()) > 0 else { throw Self.failure("signing") }
    }

    deinit { EVP_PKEY_free(key) }

    /// The private key, unencrypted.
    package var keyPEM: String {
        PEM.written { PEM_write_bio_PrivateKey($0, key, nil, nil, 0, nil, nil) }
    }

    static func newKey() throws(Failure) -> OpaquePointer {
        let context = EVP_PKEY_CTX_new_from_name(nil, "EC", nil)
        defer { EVP_PKEY_CTX_free(context) }
        var key: OpaquePointer?
        guard context != nil, EVP_PKEY_keygen_init(context) == 1,
            EVP_PKEY_CTX_set_group_name(context, "prime256v1") == 1,
            EVP_PKEY_generate(context, &key) == 1, let key
        else { throw failure("generating a key") }
        return key
    }

    /// A name in the syntax of OpenSSL's configuration.
    private static func setting(_ name: Certificate.Name) -> String {
        switch name {
        case .uri(let text): "URI:\(text)"
        case .dns(let text): "DNS:\(text)"
        case .ip(let text): "IP:\(text)"
        }
    }

    private static func failure(_ step: String) -> Failure {
        let reason = ERR_reason_error_string(ERR_get_error()).map { String(cString: $0) }
        return Failure(description: "OpenSSL failed at \(step): \(reason ?? "no reason given")")
    }
}
