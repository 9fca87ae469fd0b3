import APIModels
import Base
import HTTPService
import NodeRuntime
import Raft
import Routing
import Transport

/// Keeps the members' peer addresses distinct and complete when the membership changes.
extension OperatorHandlers {
    /// A name that takes longer is compared only by its spelling.
    private static let lookupTimeout: Duration = .seconds(2)
    private static let lookupThreads = 4

    /// Proceeds unless the address, in any spelling, is that of another member than `id`.
    func requireUnused(
        _ address: HostPort, by id: NodeID, _ exchange: Exchange, then proceed: @escaping () -> Void
    ) {
        // A follower may not have the latest change yet.
        node.confirmRead { [self] answer in
            if case .refused(let why) = answer {
                return exchange.respond(Problem(ofOperator: why).response)
            }
            guard case .readable = answer else {
                return exchange.respond(Problem.noQuorum.response)
            }
            let others = memberAddresses.filter { $0.id != id }
            resolve([address] + others.map(\.address)) { found in
                let wanted = found[address] ?? []
                let owner = others.first {
                    $0.address.isSpelling(of: address)
                        || !wanted.isDisjoint(with: found[$0.address] ?? [])
                }
                guard let owner else { return proceed() }
                exchange.respond(Problem.addressInUse(by: owner.id, at: owner.address).response)
            }
        }
    }

    /// Stores this node's address if the cluster has none, as when a lone node got its `peer`
    /// section after its first start. Other members need the address to send it a snapshot.
    func recordOwnAddress(then proceed: @escaping () -> Void) {
        let id = configuration.node
        guard let address = configuredAddress,
            node.statusView.membership.contains(where: { $0.node == id.rawValue && $0.peer == nil })
        else { return proceed() }
        // A node without an address dials the others, so a failure does not prevent the addition.
        node.perform(.changeMembers(.update(id, address: address.stored))) { _ in proceed() }
    }

    /// Where other nodes reach this one according to its settings.
    private var configuredAddress: HostPort? {
        // In a rehearsal, the listed address may be that of a production node.
        let listed = loop.isIsolated ? nil : configuration.members[configuration.node]
        let address = listed ?? configuration.peerListen
        return address?.isWildcard == false ? address : nil
    }

    private var memberAddresses: [(id: NodeID, address: HostPort)] {
        node.statusView.membership.compactMap { member in
            let id = NodeID(member.node)
            let own = id == configuration.node ? configuredAddress : nil
            return (member.peer.flatMap { HostPort($0) } ?? own).map { (id, $0) }
        }
    }

    /// Leaves out the names that do not resolve: a new node's name may be published later.
    private func resolve(
        _ addresses: [HostPort], completion: @escaping ([HostPort: Set<SocketAddress>]) -> Void
    ) {
        guard
            let resolver = try? Resolver(
                loop: loop, timeout: Self.lookupTimeout, threads: Self.lookupThreads)
        else { return completion([:]) }
        resolver.isForPeers = true
        var found: [HostPort: Set<SocketAddress>] = [:]
        var remaining = addresses.count
        for address in addresses {
            resolver.resolve(host: address.host, port: address.port) { result in
                // The resolver responds only while it lives.
                withExtendedLifetime(resolver) {}
                if case .success(let all) = result { found[address] = Set(all) }
                remaining -= 1
                if remaining == 0 { completion(found) }
            }
        }
    }
}

extension HostPort {
    /// The form in which the membership stores an address.
    var stored: [UInt8] { Array(description.utf8) }

    /// Parsing has normalised everything except the final dot of a name.
    fileprivate func isSpelling(of other: HostPort) -> Bool {
        port == other.port && host.split(separator: ".") == other.host.split(separator: ".")
    }
}

extension Problem {
    fileprivate static func addressInUse(by member: NodeID, at address: HostPort) -> Problem {
        Problem(
            409, "address_in_use", "Address in use",
            detail: "Node \(member) already has this address, as \(address).",
            hint: "Choose another address, or first update or remove node \(member).")
    }
}
