import Transport
import Wire

/// Keeps in memory the downloads of which clients request ranges. A player sends many requests for
/// one file, and the Bot API does not promise to serve ranges. Loop's thread only.
final class DownloadCache {
    enum Limits {
        static let bytes = 128 << 20
        static let files = 64
        /// A file is dropped once it has had no request for this long and has no reader.
        static let idle: Duration = .seconds(60)
    }

    /// A file ID is valid only for one bot.
    struct Key: Hashable {
        var token: Text
        var fileID: Text
    }

    private struct Entry {
        let key: Key
        let download: FileDownload
        let expiry: LoopTimer
    }

    private let loop: EventLoop
    /// The least recently requested file is first.
    private var entries: [Entry] = []

    init(loop: EventLoop) { self.loop = loop }

    /// The running or complete download of a file.
    func download(of key: Key) -> FileDownload? {
        guard let entry = remove(key), !entry.download.hasFailed else { return nil }
        append(entry.download, as: key)
        return entry.download
    }

    /// Adds a download in place of files that have no reader; false if it does not fit.
    func insert(_ download: FileDownload, as key: Key) -> Bool {
        while entries.count >= Limits.files
            || entries.reduce(download.bufferBytes, { $0 + $1.download.bufferBytes }) > Limits.bytes
        {
            guard let unused = entries.first(where: { $0.download.readerCount == 0 }) else {
                return false
            }
            remove(unused.key)
        }
        append(download, as: key)
        return true
    }

    private func append(_ download: FileDownload, as key: Key) {
        let expiry = loop.schedule(after: Limits.idle) { [weak self] in
            guard let entry = self?.remove(key), entry.download.readerCount > 0 else { return }
            self?.append(entry.download, as: key)
        }
        entries.append(Entry(key: key, download: download, expiry: expiry))
    }

    @discardableResult
    private func remove(_ key: Key) -> Entry? {
        guard let place = entries.firstIndex(where: { $0.key == key }) else { return nil }
        entries[place].expiry.cancel()
        return entries.remove(at: place)
    }
}
