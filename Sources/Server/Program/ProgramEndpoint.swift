import HTTP
import Routing

extension APIServer {
    package func runMethod(
        in response: HTTPResponse, of project: ProjectID, completion: @escaping () -> Void
    ) {
        completion()
    }
}
