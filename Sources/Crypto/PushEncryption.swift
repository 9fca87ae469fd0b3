import COpenSSL

/// Message encryption for Web Push (RFC 8291): one `aes128gcm` record without padding.
package enum PushEncryption {
    /// The longest message whose encrypted form every push service accepts.
    package static let maxMessageBytes = 3993
    /// Bytes of a browser's authentication secret.
    package static let authBytes = 16

    /// A record size of 4,096, as a big-endian 32-bit number.
    private static let recordSize: [UInt8] = [0, 0, 0x10, 0]
    private static let lastRecordDelimiter: UInt8 = 2
    private static let tagLength = 16

    /// The request body that carries `message` to a browser; nil if the message is too long or the
    /// browser's keys are invalid. `sender` and `salt` must be new for every message.
    package static func encrypt(
        _ message: [UInt8], to receiver: [UInt8], auth: [UInt8], sender: P256Key = P256Key(),
        salt: [UInt8] = SecureRandom.bytes(16)
    ) -> [UInt8]? {
        guard message.count <= maxMessageBytes, auth.count == authBytes,
            let shared = sender.sharedSecret(with: receiver)
        else { return nil }
        func info(_ label: String) -> [UInt8] { Array(label.utf8) + [0] }
        let material = HKDF.derive(
            key: shared, salt: auth, info: info("WebPush: info") + receiver + sender.publicKey,
            length: 32)
        let key = HKDF.derive(
            key: material, salt: salt, info: info("Content-Encoding: aes128gcm"), length: 16)
        let nonce = HKDF.derive(
            key: material, salt: salt, info: info("Content-Encoding: nonce"), length: 12)
        let header = salt + recordSize + [UInt8(sender.publicKey.count)] + sender.publicKey
        return header + aes128GCM(message + [lastRecordDelimiter], key: key, nonce: nonce)
    }

    /// The ciphertext, followed by its tag.
    private static func aes128GCM(_ plaintext: [UInt8], key: [UInt8], nonce: [UInt8]) -> [UInt8] {
        let cipher = EVP_CIPHER_CTX_new()
        defer { EVP_CIPHER_CTX_free(cipher) }
        var ciphertext = [UInt8](repeating: 0, count: plaintext.count)
        var tag = [UInt8](repeating: 0, count: tagLength)
        var written: Int32 = 0
        let works =
            cipher != nil && EVP_EncryptInit_ex(cipher, EVP_aes_128_gcm(), nil, key, nonce) == 1
            && EVP_EncryptUpdate(cipher, &ciphertext, &written, plaintext, Int32(plaintext.count))
                == 1
            && EVP_EncryptFinal_ex(cipher, &tag, &written) == 1
            && EVP_CIPHER_CTX_ctrl(cipher, EVP_CTRL_AEAD_GET_TAG, Int32(tagLength), &tag) == 1
        precondition(works, "AES-128-GCM failed")
        return ciphertext + tag
    }
}
