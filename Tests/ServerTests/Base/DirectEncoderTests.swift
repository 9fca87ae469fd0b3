import Foundation
import Testing

@testable import APIModels
@testable import Base

/// What the API writes is what Foundation's encoder would write, but for the order of fields.
@Suite struct DirectEncoderTests {
    private enum Colour: String, Encodable {
        case red, green
    }
    private struct Inner: Encodable {
        var name: String
        var tags: [String]
        @Null var nothing: Int?
        @Null var something: Inner.Place?
        struct Place: Encodable {
            var latitude: Double
        }
    }
    private enum EitherOr: Encodable {
        case inner(Inner)
        case text(String)
        func encode(to encoder: any Encoder) throws {
            var container = encoder.singleValueContainer()
            switch self {
            case .inner(let inner): try container.encode(inner)
            case .text(let text): try container.encode(text)
            }
        }
    }
    private struct Empty: Encodable {}
    private struct Outer: Encodable {
        var text: String
        var small: UInt8 = 255
        var large = Int64.min
        var largest = UInt64.max
        var half = 0.5
        var whole = 2.0
        var isTrue = true
        var colour = Colour.green
        var absent: String?
        var present: String? = "here"
        var inner: Inner
        var either: [EitherOr]
        var grid = [[1, 2], [], [3]]
        var none: [Inner] = []
        var empty = Empty()
        var last: Int? = 7
    }

    @Test(
        arguments: [
            "", "plain", "\"quoted\" \\ and / \u{8}\t\n\u{c}\r\u{1}\u{1f}\u{7f}", "客服 😀 e\u{301}",
            "\u{2028}\u{ffff}\u{0}",
        ])
    func `a model is written as Foundation writes it`(text: String) throws {
        let inner = Inner(
            name: text, tags: [text, "x"], nothing: nil, something: .init(latitude: -0.25))
        let value = Outer(text: text, inner: inner, either: [.inner(inner), .text(text)])
        let ours = try JSONSerialization.jsonObject(with: Data(JSON.encode(value)))
        let theirs = try JSONSerialization.jsonObject(with: JSONEncoder().encode(value))
        #expect(ours as? NSDictionary == theirs as? NSDictionary)
        #expect(JSON.encode([value, value]) == JSON.encode([value, value]))
    }

    @Test func `fields stand in the order in which a model names them`() {
        let place = Inner.Place(latitude: 1.5)
        let json = JSON.encode(Inner(name: "a", tags: [], nothing: nil, something: place))
        let text = String(decoding: json, as: UTF8.self)
        #expect(
            text == #"{"name":"a","tags":[],"nothing":null,"something":{"latitude":1.5}}"#)
    }

    @Test func `A dictionary's keys are escaped`() throws {
        let value = ["a\":\"b": "1", "line\nbreak\\": "2", "plain": "3"]
        let read = try JSONDecoder().decode([String: String].self, from: Data(JSON.encode(value)))
        #expect(read == value)
    }
}
