import COpenSSL

/// A private key on the curve P-256, for ECDH and ES256.
package final class P256Key {
    /// Bytes of a coordinate, of a shared secret and of each half of a signature.
    private static let length = 32
    /// Bytes of an uncompressed point, which begins with the byte 4.
    private static let pointLength = 1 + 2 * length

    /// The public key as an uncompressed point.
    package let publicKey: [UInt8]
    private let key: OpaquePointer

    /// Creates a random key.
    package convenience init() {
        guard let key = try? CertifiedKey.newKey() else { fatalError("OpenSSL lacks P-256") }
        self.init(owning: key)!
    }

    /// Reads what `der` returned; nil for anything else.
    package convenience init?(der: [UInt8]) {
        defer { ERR_clear_error() }
        let key = der.withUnsafeBufferPointer { buffer in
            var cursor = buffer.baseAddress
            return cursor == nil ? nil : d2i_PrivateKey(EVP_PKEY_EC, nil, &cursor, buffer.count)
        }
        guard let key else { return nil }
        self.init(owning: key)
    }

    private init?(owning key: OpaquePointer) {
        var point = [UInt8](repeating: 0, count: Self.pointLength)
        var count = 0
        guard
            EVP_PKEY_get_octet_string_param(key, "encoded-pub-key", &point, point.count, &count)
                == 1, count == point.count
        else {
            EVP_PKEY_free(key)
            return nil
        }
        (self.key, publicKey) = (key, point)
    }

    deinit { EVP_PKEY_free(key) }

    /// The private key, unencrypted, in the format of RFC 5915.
    package var der: [UInt8] {
        [UInt8](unsafeUninitializedCapacity: Int(i2d_PrivateKey(key, nil))) { buffer, count in
            var cursor = buffer.baseAddress
            count = Int(i2d_PrivateKey(key, &cursor))
        }
    }

    /// The ECDH secret; nil unless `point` is an uncompressed point on the curve.
    package func sharedSecret(with point: [UInt8]) -> [UInt8]? {
        guard point.count == Self.pointLength, point[0] == 4 else { return nil }
        let (peer, context) = (EVP_PKEY_new(), EVP_PKEY_CTX_new_from_pkey(nil, key, nil))
        defer {
            EVP_PKEY_CTX_free(context)
            EVP_PKEY_free(peer)
            // TLS on this thread would take a leftover error for its own.
            ERR_clear_error()
        }
        var secret = [UInt8](repeating: 0, count: Self.length)
        var count = secret.count
        guard peer != nil, context != nil, EVP_PKEY_copy_parameters(peer, key) == 1,
            EVP_PKEY_set1_encoded_public_key(peer, point, point.count) == 1,
            EVP_PKEY_derive_init(context) == 1, EVP_PKEY_derive_set_peer(context, peer) == 1,
            EVP_PKEY_derive(context, &secret, &count) == 1
        else { return nil }
        return secret
    }

    /// The ES256 signature of a message: r and s, not DER.
    package func sign(_ message: [UInt8]) -> [UInt8] {
        let context = EVP_MD_CTX_new()
        defer { EVP_MD_CTX_free(context) }
        var der = [UInt8](repeating: 0, count: Int(EVP_PKEY_get_size(key)))
        var count = der.count
        let works =
            EVP_DigestSignInit(context, nil, Algorithm.sha256, nil, key) == 1
            && EVP_DigestSign(context, &der, &count, message, message.count) == 1
        precondition(works, "ECDSA failed")
        let signature = der.withUnsafeBufferPointer { buffer in
            var cursor = buffer.baseAddress
            return d2i_ECDSA_SIG(nil, &cursor, count)
        }
        guard let signature else { fatalError("out of memory") }
        defer { ECDSA_SIG_free(signature) }
        return [ECDSA_SIG_get0_r(signature), ECDSA_SIG_get0_s(signature)].flatMap { number in
            var bytes = [UInt8](repeating: 0, count: Self.length)
            BN_bn2binpad(number, &bytes, Int32(Self.length))
            return bytes
        }
    }
}
