import Wire

// A feature that refers to stored files adds them to `filesInUse`, checks them with `canUse` and
// calls `updateFileUse` after each change. The store deletes the files that stay unused.
extension RoutingState {
    /// A project's files, oldest first, including unfinished uploads.
    public func storedFiles(of project: ProjectID) -> [StoredFile] {
        (records.files[project] ?? [:]).values.sorted { $0.id < $1.id }
    }

    /// A file of a project, which may be unfinished.
    public func storedFile(_ id: StoredFileID, of project: ProjectID) -> StoredFile? {
        records.files[project]?[id]
    }

    /// Whether a project's settings may refer to a file.
    public func canUse(_ id: StoredFileID, in project: ProjectID) -> Bool {
        storedFile(id, of: project)?.isComplete == true
    }

    private func filesInUse(in project: ProjectID) -> Set<StoredFileID> {
        Set(deskBook(of: project).canned.flatMap(\.files) + featureFiles(of: project))
    }

    /// Starts or stops the expiry of the files whose use has changed.
    mutating func updateFileUse(in project: ProjectID) {
        let used = filesInUse(in: project)
        for var file in storedFiles(of: project)
        where used.contains(file.id) != (file.unusedSince == nil) {
            file.unusedSince = used.contains(file.id) ? nil : now.time
            file.wasUsed = true
            save(file)
        }
    }

    /// Reserves space for a file. The outcome has its ID.
    mutating func createFile(
        in project: ProjectID, by: AgentID?, name: Text, mimeType: Text, size: Int64
    ) -> Outcome {
        guard let state = lifecycle(of: .project(project)) else { return .refused(.notFound) }
        guard mayStoreFiles(by, in: project) else {
            return .refused(.forbidden)
        }
        guard state != .deleted else { return .refused(.invalid("deleted")) }
        guard (1...StoredFile.Limits.fileBytes).contains(size) else {
            return .refused(.invalid("the size of the file"))
        }
        let lengths = 1...FileOffer.maxNameBytes
        guard lengths.contains(name.utf8.count), lengths.contains(mimeType.utf8.count) else {
            return .refused(.invalid("the name or the type of the file"))
        }
        if let reason = makeSpace(for: size, in: project) { return .refused(.invalid(reason)) }
        save(
            StoredFile(
                id: StoredFileID(now.index), project: project, name: name, mimeType: mimeType,
                size: size, unusedSince: now.time))
        return .done(id: now.index)
    }

    /// Deletes as few of the project's unused files as a new one needs. If that is not enough, it
    /// deletes none and returns the reason.
    private mutating func makeSpace(for size: Int64, in project: ProjectID) -> Text? {
        let files = storedFiles(of: project)
        let cutoff = now.time.adding(milliseconds: -StoredFile.Limits.reservedMilliseconds)
        var spare = files.filter { file in
            file.unusedSince.map { file.wasUsed || $0 <= cutoff } ?? false
        }[...]
        var projectBytes = files.reduce(size) { $0 + $1.size }
        var clusterBytes = records.files.values.flatMap(\.values).reduce(size) { $0 + $1.size }
        var evicted: [StoredFile] = []
        while true {
            let isProjectFull =
                projectBytes > StoredFile.Limits.projectBytes
                || files.count - evicted.count >= StoredFile.Limits.projectFiles
            guard isProjectFull || clusterBytes > StoredFile.Limits.clusterBytes else { break }
            guard let file = spare.popFirst() else {
                return isProjectFull ? "the project's files" : "the cluster's files"
            }
            projectBytes -= file.size
            clusterBytes -= file.size
            evicted.append(file)
        }
        for file in evicted { remove(file) }
        return nil
    }

    /// Stores a file's next chunk. A repeated chunk changes nothing.
    mutating func storeChunk(
        _ number: Int64, of id: StoredFileID, in project: ProjectID, _ bytes: [UInt8]
    ) -> Outcome {
        guard var file = storedFile(id, of: project) else { return .refused(.notFound) }
        guard number >= file.storedChunks else { return .duplicate }
        guard number == file.storedChunks, !file.isComplete,
            bytes.count == file.range(ofChunk: number).count
        else { return .refused(.wrongState) }
        draft.applied.write(.fileChunk, id.rawValue, number, as: bytes)
        file.storedChunks += 1
        save(file)
        return .done(id: id.rawValue)
    }

    /// Deletes an unused file before it expires.
    mutating func deleteFile(_ id: StoredFileID, of project: ProjectID, by: AgentID?) -> Outcome {
        guard let file = storedFile(id, of: project) else { return .refused(.notFound) }
        guard isManager(by, of: project) else { return .refused(.forbidden) }
        guard file.unusedSince != nil else { return .refused(.wrongState) }
        remove(file)
        return .done(id: id.rawValue)
    }

    mutating func expireFile(_ id: StoredFileID, of project: ProjectID) {
        if let file = storedFile(id, of: project) { remove(file) }
    }

    /// Deletes the files of a deleted project. The limits keep this below 600 rows.
    mutating func removeFiles(of project: ProjectID) {
        for file in storedFiles(of: project) { remove(file) }
    }

    /// Restarts the expiries that began after the present, once log time was set back.
    mutating func resetFileTimes() {
        for project in records.files.keys.sorted() {
            for var file in storedFiles(of: project) where file.unusedSince ?? now.time > now.time {
                file.unusedSince = now.time
                save(file)
            }
        }
    }

    /// Puts a file into memory and schedules its expiry.
    mutating func load(_ file: StoredFile) {
        records.files[file.project, default: [:]][file.id] = file
        expiries.set(.storedFile(file.project, file.id), file.expiresAt)
    }

    private mutating func save(_ file: StoredFile) {
        load(file)
        draft.applied.write(
            .storedFile, file.project.rawValue, file.id.rawValue, as: file.encoded())
    }

    private mutating func remove(_ file: StoredFile) {
        records.files[file.project]?[file.id] = nil
        if records.files[file.project]?.isEmpty == true { records.files[file.project] = nil }
        expiries.set(.storedFile(file.project, file.id), nil)
        draft.applied.write(.storedFile, file.project.rawValue, file.id.rawValue, as: nil)
        for number in 0..<file.storedChunks {
            draft.applied.write(.fileChunk, file.id.rawValue, number, as: nil)
        }
    }

    /// Traps if a reference dangles, a file's use is recorded wrongly or a limit is exceeded.
    func checkStoredFiles() {
        precondition(level.has(.storedFiles) || records.files.isEmpty)
        for project in projects {
            let files = storedFiles(of: project.id)
            guard project.lifecycle != .deleted else {
                precondition(files.isEmpty)
                continue
            }
            let used = filesInUse(in: project.id)
            precondition(used.allSatisfy { canUse($0, in: project.id) })
            precondition(files.allSatisfy { used.contains($0.id) == ($0.unusedSince == nil) })
            precondition(files.count <= StoredFile.Limits.projectFiles)
            precondition(files.reduce(0) { $0 + $1.size } <= StoredFile.Limits.projectBytes)
        }
    }
}
