/// Builds the Prometheus text format 0.0.4. Every way to write a metric requires its help text.
package struct MetricsWriter {
    /// The labels of one series, as in `["peer": "2"]`.
    package struct Labels: ExpressibleByDictionaryLiteral, Sendable {
        static let empty: Labels = [:]

        fileprivate var text: String

        package init(dictionaryLiteral pairs: (String, String)...) {
            text = pairs.map { "\($0)=\"\(Labels.escaped($1))\"" }.joined(separator: ",")
        }

        /// These labels and one more.
        package func adding(_ name: String, _ value: String) -> Labels {
            var result: Labels = [name: value]
            if !text.isEmpty { result.text = "\(text),\(result.text)" }
            return result
        }

        private static func escaped(_ value: String) -> String {
            var result = ""
            for scalar in value.unicodeScalars {
                switch scalar {
                case "\\": result += "\\\\"
                case "\"": result += "\\\""
                case "\n": result += "\\n"
                default: result.unicodeScalars.append(scalar)
                }
            }
            return result
        }
    }

    package typealias Value = Numeric & CustomStringConvertible

    package private(set) var text = ""

    package init() {}

    /// A gauge without labels. A nil value leaves it without a series.
    package mutating func gauge(_ name: String, _ value: (some Value)?, help: StaticString) {
        gauge(name, series: value.map { [(Labels.empty, $0)] } ?? [], help: help)
    }

    package mutating func gauge(_ name: String, series: [(Labels, some Value)], help: StaticString)
    {
        begin(name, type: "gauge", help)
        for (labels, value) in series { sample(name, labels, value) }
    }

    package mutating func counter(_ name: String, _ value: some Value, help: StaticString) {
        counter(name, series: [(Labels.empty, value)], help: help)
    }

    package mutating func counter(
        _ name: String, series: [(Labels, some Value)], help: StaticString
    ) {
        begin(name, type: "counter", help)
        for (labels, value) in series { sample(name, labels, value) }
    }

    package mutating func histogram(_ name: String, _ value: Histogram, help: StaticString) {
        histogram(name, series: [(Labels.empty, value)], help: help)
    }

    package mutating func histogram(
        _ name: String, series: [(Labels, Histogram)], help: StaticString
    ) {
        begin(name, type: "histogram", help)
        for (labels, histogram) in series {
            let start = "\(name)_bucket{\(labels.text)\(labels.text.isEmpty ? "" : ",")le=\""
            var running = 0
            for (bound, bucket) in zip(histogram.bounds, histogram.buckets) {
                running += bucket
                text += "\(start)\(bound)\"} \(running)\n"
            }
            text += "\(start)+Inf\"} \(histogram.count)\n"
            sample(name + "_sum", labels, histogram.sum)
            sample(name + "_count", labels, histogram.count)
        }
    }

    private mutating func begin(_ name: String, type: String, _ help: StaticString) {
        precondition(help.utf8CodeUnitCount > 0, "a metric needs help text")
        text += "# HELP \(name) \(help)\n# TYPE \(name) \(type)\n"
    }

    private mutating func sample(_ name: String, _ labels: Labels, _ value: some Value) {
        text += labels.text.isEmpty ? "\(name) \(value)\n" : "\(name){\(labels.text)} \(value)\n"
    }
}
