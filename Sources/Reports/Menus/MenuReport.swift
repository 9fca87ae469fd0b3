import APIModels
import Base
import Routing
import Storage
import Wire

extension API {
    /// How many conversations reached each step of a menu, and what became of them there.
    package struct MenuReport: Encodable {
        struct Step: Encodable {
            var step: String
            /// Nil once neither the published menu nor the draft has the step.
            @Null var name: String?
            var reached, continued, handedOver, ended, left: Int64
        }

        var from: String
        var to: String
        var conversations: Int64
        /// The most frequently reached first.
        var steps: [Step]

        package init(_ counts: MenuCounts, in span: Range<Int64>, of menu: ProjectMenu) {
            from = RFC3339.text(milliseconds: span.lowerBound)
            to = RFC3339.text(milliseconds: span.upperBound)
            conversations = counts.conversations
            steps = counts.steps.map { step, outcomes in
                let name = menu.published?.title(of: step) ?? menu.draft?.title(of: step)
                return Step(
                    step: step.string, name: name?.string, reached: outcomes.values.reduce(0, +),
                    continued: outcomes[.continued] ?? 0, handedOver: outcomes[.handedOver] ?? 0,
                    ended: outcomes[.ended] ?? 0, left: outcomes[.left] ?? 0)
            }
            steps.sort { ($1.reached, $0.step) < ($0.reached, $1.step) }
        }
    }
}
