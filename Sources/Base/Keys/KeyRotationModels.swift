/// The body of `POST /key` on the operations listener.
package struct KeyRotationRequest: Codable {
    /// The fingerprints of the keys in the operator's key file, in hexadecimal.
    package var fingerprints: [String]

    package init(fingerprints: [String]) { self.fingerprints = fingerprints }
}

/// The response to `POST /key`.
package struct KeyRotationAnswer: Codable {
    /// The fingerprint of the key that every member now uses.
    package var fingerprint: String
    /// Whether that key was active before the request.
    package var wasActive: Bool

    package init(fingerprint: String, wasActive: Bool) {
        (self.fingerprint, self.wasActive) = (fingerprint, wasActive)
    }
}
