import APIModels
import Base

/// The body of `GET /api/v1/cluster/overview`.
package struct ClusterOverview: Encodable {
    struct Member: Encodable {
        var node: UInt64
        var role: String
        var isReachable: Bool
        @Null var isReady: Bool?
        @Null var peer: String?
        @Null var lag: UInt64?
        @Null var disk: String?
        @Null var diskFreeBytes: UInt64?
        @Null var version: String?
        @Null var newestLevel: UInt32?
        @Null var clockSkewMilliseconds: Int64?
        var reason: String?
        var fault: String?
        var certificateExpiresAt: String?
    }
    struct Election: Encodable {
        var term: UInt64
        var leader: UInt64
        var at: String
    }

    var cluster: String
    var node: UInt64
    @Null var leader: UInt64?
    var term: UInt64
    var level: UInt32
    var levelRisesAt: String?
    var nodes: [Member]
    var elections: [Election]
    var backup: BackupHealth.View?
}
