import Base
import Jobs
import Translators

extension Node {
    /// A translator whose requests appear in this node's metrics and log.
    func makeTranslator() -> Translator {
        Translator(loop: loop, network: host.outgoingNetwork) { [weak self] attempt in
            guard let self else { return }
            switch attempt {
            case .skipped: metrics.deliveries.countTranslation(.skipped, milliseconds: nil)
            case .ended(let milliseconds, let failure):
                metrics.deliveries.countTranslation(
                    failure == nil ? .delivered : .failed, milliseconds: milliseconds)
                guard let failure else { return }
                log.warning("translation failed", ["reason": .text(failure.detail)])
            }
        }
    }
}
