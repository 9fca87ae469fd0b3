import HTTPService
import Routing
import Telegram

/// What a node calls in the layer above it: the handlers of its listeners. Loop's thread only.
package protocol NodeDelegate: AnyObject {
    /// Handles a request of the public listener.
    func route(_ exchange: Exchange)
    /// Accepts or refuses a large body before it is read.
    func consider(_ body: LargeBody)
    /// Handles a request of the operations listener.
    func routeOperations(_ exchange: Exchange)
    /// Commits a polled update as it would a webhook's. Completes with false if the update must be
    /// delivered again.
    func receive(_ update: Update, of project: ProjectID, completion: @escaping (Bool) -> Void)
    /// Responds to the visitors whose clicks were stored, or could not be.
    func answerClicks(_ visitors: [ClickIntake.Visitor], areSafe: Bool)
    /// The number of unauthenticated requests that wait for a quorum.
    var waitingStrangers: Int { get }

    /// A project's settings, members or rules changed.
    func projectChanged(_ id: ProjectID)
    /// A link changed.
    func linkChanged()
    /// The key file was reloaded, or the cluster key was rotated.
    func keysChanged()
    /// The cluster has `count` members now.
    func membersChanged(count: Int)
    /// Another node has taken this one's place in the process.
    func nodeRetired()
}

/// Makes the delegate of a node that is starting.
package typealias NodeDelegateMaker = (NodeHandle, NodeServices) -> any NodeDelegate
