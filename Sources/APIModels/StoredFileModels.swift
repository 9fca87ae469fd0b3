import Routing
import Wire

extension API {
    /// A file in a project's store.
    package struct StoredFileView: Encodable {
        var id: String
        var name: String
        var mimeType: String
        var size: Int64
        /// The path of its content.
        var url: String
        /// When it is deleted unless it is used first; absent while it is in use.
        var expiresAt: String?

        package init(_ file: StoredFile) {
            id = "\(file.id)"
            name = file.name.string
            mimeType = file.mimeType.string
            size = file.size
            url = "/api/v1/projects/\(file.project)/files/\(file.id)"
            expiresAt = file.expiresAt?.text
        }
    }

    /// A stored file in a request.
    struct StoredFileReference: Decodable {
        var id: String
    }
}
