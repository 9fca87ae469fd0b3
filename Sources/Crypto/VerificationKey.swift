import COpenSSL

/// A public key that verifies the signatures of JSON Web Tokens. Numbers are big-endian.
package enum VerificationKey {
    /// For RS256.
    case rsa(modulus: [UInt8], exponent: [UInt8])
    /// For ES256.
    case p256(x: [UInt8], y: [UInt8])

    /// 2,048 to 8,192 bits: shorter keys are weak, and longer ones are slow.
    private static let modulusBytes = 256...1024
    private static let maxExponentBytes = 8
    private static let coordinateBytes = 32

    /// Whether the key is acceptable and signed the SHA-256 of the message.
    package func verifies(_ signature: [UInt8], of message: [UInt8]) -> Bool {
        let (key, context) = (makeKey(), EVP_MD_CTX_new())
        defer {
            EVP_MD_CTX_free(context)
            EVP_PKEY_free(key)
            // TLS on this thread would take a leftover error for its own.
            ERR_clear_error()
        }
        guard key != nil, context != nil, let encoded = encode(signature) else { return false }
        return EVP_DigestVerifyInit(context, nil, Algorithm.sha256, nil, key) == 1
            && EVP_DigestVerify(context, encoded, encoded.count, message, message.count) == 1
    }

    private func makeKey() -> OpaquePointer? {
        switch self {
        case .rsa(let modulus, let exponent):
            guard Self.modulusBytes.contains(modulus.drop { $0 == 0 }.count),
                exponent.count <= Self.maxExponentBytes
            else { return nil }
            return Self.integerPair(modulus[...], exponent[...])?.withUnsafeBufferPointer {
                var cursor = $0.baseAddress
                return d2i_PublicKey(EVP_PKEY_RSA, nil, &cursor, $0.count)
            }
        case .p256(let x, let y):
            // Some providers strip leading zeros from a coordinate, and some add one.
            let padding = [UInt8](repeating: 0, count: Self.coordinateBytes)
            var point: [UInt8] = [4]
            for number in [x, y] { point += (padding + number).suffix(Self.coordinateBytes) }
            let context = EVP_PKEY_CTX_new_from_name(nil, "EC", nil)
            defer { EVP_PKEY_CTX_free(context) }
            var key: OpaquePointer?
            guard EVP_PKEY_paramgen_init(context) == 1,
                EVP_PKEY_CTX_set_group_name(context, "P-256") == 1,
                EVP_PKEY_paramgen(context, &key) == 1,
                EVP_PKEY_set1_encoded_public_key(key, point, point.count) == 1
            else {
                EVP_PKEY_free(key)
                return nil
            }
            return key
        }
    }

    /// The signature in the form that OpenSSL takes.
    private func encode(_ signature: [UInt8]) -> [UInt8]? {
        switch self {
        case .rsa: signature
        case .p256:
            signature.count == 2 * Self.coordinateBytes
                ? Self.integerPair(
                    signature[..<Self.coordinateBytes], signature[Self.coordinateBytes...]) : nil
        }
    }

    /// A DER sequence of two integers, which is the form of both an ECDSA signature and an RSA key.
    private static func integerPair(_ first: ArraySlice<UInt8>, _ second: ArraySlice<UInt8>)
        -> [UInt8]?
    {
        guard let pair = ECDSA_SIG_new() else { return nil }
        defer { ECDSA_SIG_free(pair) }
        let numbers = [first, second].map { BN_bin2bn(Array($0), Int32($0.count), nil) }
        guard ECDSA_SIG_set0(pair, numbers[0], numbers[1]) == 1 else {
            for number in numbers { BN_free(number) }
            return nil
        }
        let size = Int(i2d_ECDSA_SIG(pair, nil))
        guard size > 0 else { return nil }
        return [UInt8](unsafeUninitializedCapacity: size) { buffer, count in
            var cursor = buffer.baseAddress
            count = max(0, Int(i2d_ECDSA_SIG(pair, &cursor)))
        }
    }
}
