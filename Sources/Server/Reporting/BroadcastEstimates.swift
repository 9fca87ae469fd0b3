import APIModels
import HTTPService
import NodeRuntime
import Routing

extension APIServer {
    /// Counts the audience of a resolved filter, and responds to a failure.
    func estimateBroadcast(
        _ call: APICall, project: ProjectID, filter: CustomerFilter,
        completion: @escaping (BroadcastEstimate) -> Void
    ) {
        services.audiences.estimate(filter, in: project) { estimate in
            guard let estimate else { return call.respond(Problem.reportsBuilding) }
            completion(estimate)
        }
    }
}
