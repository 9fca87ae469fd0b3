import Routing

extension StateReader {
    /// A session, evicted or not, and the same customer's sessions before it, newest first. The
    /// list ends at `limit`, and before a session that is deleted or erased.
    package func sessions(from id: SessionID?, limit: Int) throws(StorageError) -> [Session] {
        var found: [Session] = []
        var next = id
        // The checksum held, so a row that does not decode is from a newer release.
        while found.count < limit, let id = next, let value = try row(.session, major: id.rawValue),
            let session = try? Session(id: id, value: value), !session.isErased
        {
            found.append(session)
            next = session.previous
        }
        return found
    }
}
