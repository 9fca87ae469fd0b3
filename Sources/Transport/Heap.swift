import CLinux

/// The process's memory allocator.
public enum Heap {
    /// Returns freed memory to the system. Other threads cannot allocate meanwhile, so call it only
    /// while the node is not serving.
    public static func returnFreeMemory() { linux_trim_heap() }
}
