import Bots
import HTTP
import HTTPService
import Jobs
import Routing

/// What a node calls in the layer above it: the handlers of its listeners. Loop's thread only.
package protocol NodeDelegate: Job, UpdateReceiver {
    /// Handles a request of the public listener.
    func route(_ exchange: Exchange)
    /// Accepts or refuses a large body before it is read.
    func consider(_ body: LargeBody)
    /// Handles a request of the operations listener.
    func routeOperations(_ exchange: Exchange)
    /// Responds to the visitors whose clicks were stored, or could not be.
    func answerClicks(_ visitors: [ClickIntake.Visitor], areSafe: Bool)
    /// The number of unauthenticated requests that wait for a quorum.
    var waitingStrangers: Int { get }

    /// Commits a parked update as if it had just arrived. Completes with false if it must stay.
    func deliver(_ parked: ParkedUpdate, completion: @escaping (Bool) -> Void)

    /// Carries out the Bot API method in the response of a bot program's webhook, if there is one.
    /// Completes once, when Telegram has answered or there is nothing to do.
    func runMethod(
        in response: HTTPResponse, of project: ProjectID, completion: @escaping () -> Void)

    /// The key file was reloaded, or the cluster key was rotated.
    func keysChanged()
    /// The cluster has `count` members now.
    func membersChanged(count: Int)
}

/// Makes the delegate of a node that is starting.
package typealias NodeDelegateMaker = (NodeHandle, NodeServices) -> any NodeDelegate
