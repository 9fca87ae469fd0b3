import CSQLite
import Synchronization

/// A connection to a file that is made from others, and that a node can do without.
protocol DerivedConnection: Sendable {
    /// The writing connection.
    var database: Database { get }
    /// Opens the file, or makes it.
    static func open(
        _ path: String, identity: StoreIdentity, options: StoreOptions
    ) throws(StorageError) -> Self
}

/// A derived file behind a lock: opened, or made, when it is first needed, and deleted when it does
/// not read. Usable from any thread.
final class DerivedFile<Connection: DerivedConnection>: Sendable {
    /// Where it is.
    let path: String
    private let identity: StoreIdentity
    private let options: StoreOptions
    private let connection = Mutex<Connection?>(nil)
    private let discarded = Mutex<StorageError?>(nil)

    init(path: String, identity: StoreIdentity, options: StoreOptions) {
        self.path = path
        self.identity = identity
        self.options = options
    }

    /// With more pages in the WAL they are moved into the file.
    private static var checkpointPages: Int { 1_024 }

    /// Does something with the file. After an error that speaks against the file it is gone.
    func use<Value: Sendable>(
        _ body: (inout Connection) throws(StorageError) -> Value
    ) throws(StorageError) -> Value {
        let result: Result<Value, StorageError> = connection.withLock { connection in
            do throws(StorageError) {
                if connection == nil { connection = try opened() }
                return .success(try body(&connection!))
            } catch {
                if isAgainstFile(error) { forget(&connection) }
                return .failure(error)
            }
        }
        return try result.get()
    }

    /// Writes to the file, and keeps its WAL short.
    func write<Value: Sendable>(
        _ body: (inout Connection) throws(StorageError) -> Value
    ) throws(StorageError) -> Value {
        try use { (connection) throws(StorageError) -> Value in
            let value = try body(&connection)
            if connection.database.walPages > Self.checkpointPages {
                try connection.database.checkpoint(SQLITE_CHECKPOINT_PASSIVE)
            }
            return value
        }
    }

    /// Closes the file; it is opened again when it is needed.
    func close() {
        connection.withLock { connection in
            connection?.database.close()
            connection = nil
        }
    }

    /// Deletes the file, to be made anew.
    func forget() { connection.withLock { forget(&$0) } }

    /// The error for which the file was last deleted, once; nil if there was none.
    func takeDiscardReason() -> StorageError? { discarded.withLock { $0.take() } }

    private func isAgainstFile(_ error: StorageError) -> Bool {
        guard error.kind.speaksAgainstFile else { return false }
        discarded.withLock { $0 = error }
        return true
    }

    private func forget(_ connection: inout Connection?) {
        connection?.database.close()
        connection = nil
        removeFile(path)
    }

    private func opened() throws(StorageError) -> Connection {
        do throws(StorageError) {
            return try Connection.open(path, identity: identity, options: options)
        } catch {
            guard isAgainstFile(error) else { throw error }
            removeFile(path)
            return try Connection.open(path, identity: identity, options: options)
        }
    }
}

extension DerivedFile: Reclaimable {
    func withWriter(_ body: (Database) throws(StorageError) -> Void) throws(StorageError) {
        try connection.withLock { (connection) throws(StorageError) in
            guard let database = connection?.database else { return }
            do throws(StorageError) {
                try body(database)
            } catch {
                if isAgainstFile(error) { forget(&connection) }
                throw error
            }
        }
    }
}

extension StorageError.Kind {
    /// Whether what is in the file can't be trusted after it. The others pass, and the days that a
    /// journal tells of would not come back.
    fileprivate var speaksAgainstFile: Bool {
        switch self {
        case .inputOutput, .corrupt, .unknownFormat, .foreign, .vanishedTail: true
        case .full, .locked, .unavailable, .closed: false
        }
    }
}
