import Base
import Foundation
import Wire

/// Which node an administrator's command asks, and as whom: from options, else from the
/// environment, else from the node configuration of `--config`. Secrets come from the environment
/// or from files, never from the command line, where every user of the machine can read them.
public struct AdminSettings: Sendable {
    /// Who asks.
    enum Identity: Sendable {
        /// An API token.
        case token(String)
        /// A sign-in, which ends with the command.
        case signIn(login: String, password: String)
    }

    /// A node's public URL, without a final slash.
    let url: String
    let identity: Identity
    /// The password before it was trimmed, or the reverse, to try if the first is refused. Release
    /// 0.1.0 set passwords with the byte order mark and spaces of their files.
    private(set) var otherPassword: String?
    /// A PEM file with authorities to trust beside the system's.
    let caFile: String?
    /// A two-factor code. It works once, so it may be on the command line.
    let code: String?
    /// What to say after a refusal, if the password came from the node configuration.
    private(set) var hint: String?

    /// Reads options and environment; throws a problem that names what is missing.
    public init(
        _ options: [String: String], environment: [String: String]
    ) throws(Arguments.Problem) {
        for secret in ["token", "password"] where options[secret] != nil {
            throw Arguments.Problem(
                description: "--\(secret) exposes the secret to every user of this machine; "
                    + "replace the secret now, and pass the new one in "
                    + "ROUNDHOUSE_\(secret.uppercased()) or with --\(secret)-file")
        }
        let node: NodeConfiguration?
        do {
            node = try options["config"].map { try NodeConfiguration.read($0) }
        } catch {
            throw Arguments.Problem(description: "\(error)", code: EX_CONFIG)
        }
        let typed =
            options["url"] ?? node?.publicListener.baseURL ?? environment["ROUNDHOUSE_URL"]
            ?? "http://127.0.0.1:8080"
        guard let url = ServiceURL.normalized(typed) else {
            throw Arguments.Problem(
                description: "\(typed) is not a valid URL; it \(ServiceURL.expectation)")
        }
        self.url = url
        caFile = options["ca-file"] ?? environment["ROUNDHOUSE_CA_FILE"] ?? node?.peerTLS?.authority
        code = options["otp"] ?? environment["ROUNDHOUSE_OTP"]
        let token = environment["ROUNDHOUSE_TOKEN"] ?? ""
        let firstLogin = node?.bootstrap?.login.string
        let login =
            options["login"] ?? environment["ROUNDHOUSE_LOGIN"]
            ?? (token.isEmpty ? firstLogin : nil)
        if let file = options["token-file"] {
            identity = try AdminSettings.token(AdminSettings.firstLine(of: file), from: file)
        } else if let login {
            var password = environment["ROUNDHOUSE_PASSWORD"]
            var other = password?.unpadded
            var file = options["password-file"]
            if file == nil, password == nil, login == firstLogin {
                file = node?.bootstrap?.passwordFile
                hint = file.map {
                    "the password of \(login) was read from \($0); if it has been changed, use "
                        + "--password-file FILE or --token-file FILE"
                }
            }
            if let file {
                let (saved, secret) = try AdminSettings.read(file)
                let raw = String(decoding: saved.bytes, as: UTF8.self).prefix { !$0.isNewline }
                (password, other) = (secret, String(raw))
            }
            otherPassword = other == password || other == "" ? nil : other
            guard let password, !password.isEmpty else {
                throw Arguments.Problem(
                    description: "no password for \(login); set ROUNDHOUSE_PASSWORD or use "
                        + "--password-file FILE")
            }
            identity = .signIn(login: login, password: password)
        } else if !token.isEmpty {
            identity = try AdminSettings.token(token, from: "ROUNDHOUSE_TOKEN")
        } else {
            throw Arguments.Problem(
                description: "no credentials; pass an API token in ROUNDHOUSE_TOKEN or "
                    + "--token-file FILE, or use --login NAME with the password in "
                    + "ROUNDHOUSE_PASSWORD or --password-file FILE")
        }
    }

    /// An API token, also as it is copied from an `Authorization` header.
    private static func token(
        _ text: String, from source: String
    ) throws(Arguments.Problem) -> Identity {
        var token = text.bare
        if token.lowercased().hasPrefix("bearer ") { token = token.dropFirst(7).unpadded }
        guard token.utf8.allSatisfy({ (0x21...0x7e).contains($0) }) else {
            throw Arguments.Problem(
                description: "\(source) must contain only the API token, which begins with rh_",
                code: EX_DATAERR)
        }
        return .token(token)
    }

    /// A secret's file: its first line.
    static func firstLine(of file: String) throws(Arguments.Problem) -> String {
        try read(file).secret
    }

    private static func read(
        _ file: String
    ) throws(Arguments.Problem) -> (saved: TextFile, secret: String) {
        do throws(TextFile.Failure) {
            let saved = try TextFile(file)
            return (saved, try saved.secret())
        } catch {
            throw Arguments.Problem(description: "\(error)", code: EX_NOINPUT)
        }
    }
}
