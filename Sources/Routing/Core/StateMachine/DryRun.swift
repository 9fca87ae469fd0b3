import Assignment
import Wire

extension RoutingState {
    /// A copy with the placeholders, to read and discard.
    public func assuming(_ planned: PlannedObjects) -> RoutingState {
        var copy = self
        // Each object takes the entry's index as its ID. The results do not matter: a request that
        // needs a refused placeholder is refused too.
        func plan(_ count: Int, _ create: (_ place: Int, _ name: Text) -> Void) {
            for place in 0..<count {
                copy.now.index = PlannedObjects.firstID + Int64(place)
                create(place, Text("new-\(copy.now.index)"))
            }
        }
        plan(planned.agents) { _, name in
            _ = copy.createAgent(by: nil, name, name, "", isAdmin: false)
        }
        plan(planned.projects) { _, name in
            _ = copy.createProject(by: nil, .standard(name: name, botUsername: ""))
        }
        plan(planned.hooks.count) { place, name in
            copy.assumeHook(named: name, in: planned.hooks[place])
        }
        plan(planned.pools.count) { place, name in
            // `createPool` would go through the project's members once for each placeholder.
            let (id, project) = (PoolID(copy.now.index), planned.pools[place])
            guard let slot = copy.roomSlots[project], copy.rooms[slot].team.pools.count < Pool.limit
            else { return }
            let settings = PoolSettings(name: name, only: MemberRule(tags: [name]))
            copy.poolRooms[id] = slot
            copy.rooms[slot].team.pools.append(Pool(id: id, project: project, settings: settings))
        }
        return copy
    }

    /// The outcome that a change of the configuration would have. No session is routed.
    public func outcome(of command: Command, assuming planned: PlannedObjects) -> Outcome {
        var copy = assuming(planned)
        copy.now.index = 2 * PlannedObjects.firstID
        return copy.perform(command)
    }
}
