import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Numbered optional fields have exactly one encoding for each value.
@Suite struct ExtraFieldsTests {
    struct Sample: Equatable, Sendable {
        var text: Text?
        var count: UInt32 = 5
        var mode = Mode.roundRobin

        static let extras = ExtraFields<Sample>([
            .init(300, case: \.mode, default: .roundRobin), .init(1, \.text),
            .init(2, \.count, default: 5),
        ])
    }

    /// Starts from other values than the defaults, which decoding must restore.
    private func decode(_ bytes: [UInt8]) throws(WireError) -> Sample {
        var sample = Sample(text: "old", count: 9, mode: .onlineFirst)
        var reader = ByteReader(bytes)
        try Sample.extras.decode(into: &sample, from: &reader)
        try reader.expectEnd()
        return sample
    }

    static let encodings: [(Sample, [UInt8])] = [
        (Sample(), [0]),
        (Sample(text: ""), [1, 1, 1, 0]),
        (Sample(count: 0), [1, 2, 1, 0]),
        (Sample(text: "a", count: 6, mode: .onlineFirst), [3, 1, 2, 1, 97, 2, 1, 6, 172, 2, 1, 1]),
    ]

    @Test(arguments: encodings)
    func `Fields ascend and defaults are omitted`(sample: Sample, bytes: [UInt8]) throws {
        var writer = ByteWriter()
        Sample.extras.encode(sample, into: &writer)
        #expect(writer.bytes == bytes)
        #expect(Sample.extras.areDefault(in: sample) == (bytes == [0]))
        #expect(try decode(bytes) == sample)
        for count in 0..<bytes.count {
            #expect(throws: WireError.self) { try decode(Array(bytes.prefix(count))) }
        }
    }

    static let rejected: [([UInt8], WireError)] = [
        ([1, 3, 1, 0], WireError(.unknownTag(3), offset: 1)),
        ([2, 2, 1, 6, 2, 1, 7], WireError(notAscending, offset: 4)),
        ([2, 2, 1, 6, 1, 1, 0], WireError(notAscending, offset: 4)),
        ([1, 2, 2, 6, 0], WireError(.trailingBytes, offset: 4)),
        ([1, 1, 1, 1, 97], WireError(.truncated, offset: 4)),
        ([1, 2, 1, 5], WireError(.badValue("field with its default value"), offset: 1)),
        ([1, 172, 2, 1, 9], WireError(.unknownTag(9), offset: 4)),
    ]
    private static let notAscending = WireError.What.badValue("field number that does not ascend")

    @Test(arguments: rejected)
    func `Every other encoding is rejected`(bytes: [UInt8], error: WireError) {
        #expect(throws: error) { try decode(bytes) }
    }
}
