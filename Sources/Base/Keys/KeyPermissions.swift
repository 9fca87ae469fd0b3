import Glibc

/// Who may use a key file: its owner, and its group for reading. Kubernetes mounts secrets that
/// way, and it lets root own the keys of a service.
package enum KeyPermissions {
    /// What is wrong with a file's mode; nil if nothing is, or if the file does not exist. Symbolic
    /// links are followed.
    package static func problem(with file: String) -> String? {
        var status = stat()
        guard stat(file, &status) == 0, status.st_mode & (S_IWGRP | S_IRWXO) != 0 else {
            return nil
        }
        let fault =
            status.st_mode & S_IROTH != 0
            ? "is readable by others"
            : status.st_mode & S_IRWXO != 0 ? "is open to others" : "is writable by its group"
        return "\(fault); run `chmod 600 \(file)`, or use mode 640 or 440 if the node reads it "
            + "through its group"
    }
}
