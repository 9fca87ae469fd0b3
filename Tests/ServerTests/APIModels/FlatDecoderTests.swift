import Foundation
import Testing

@testable import APIModels

/// The decoder for flat bodies either agrees with Foundation or declines.
@Suite struct FlatDecoderTests {
    private struct Body: Decodable, Equatable {
        var text: String
        var confirm: Bool?
        var version: Int64?
        var tags: [String]?
    }

    @Test(arguments: [
        #"{"text":""}"#, #" { "version" : -7 , "text" : "a\n\"b\"\\ \/" , "confirm" : true } "#,
        #"{"text":"你好 👋","version":9223372036854775807,"confirm":null,"tags":null}"#,
    ])
    func `A flat body gives Foundation's value`(json: String) throws {
        let expected = try JSONDecoder().decode(Body.self, from: Data(json.utf8))
        #expect(FlatDecoder.decode(Body.self, from: Array(json.utf8)) == expected)
    }

    @Test(arguments: [
        "", "[]", "{}", #"{"text":null}"#, #"{"text":1}"#, #"{"text":"a","txet":"b"}"#,
        #"{"text":"a","text":"b"}"#, #"{"text":"\ud800"}"#, #"{"text":"a","version":1.0}"#,
        #"{"text":"a","version":9223372036854775808}"#, #"{"text":"a","tags":["b"]}"#,
        #"{"text":"a","tags":"b"}"#, #"{"text":"a",}"#, #"{"text":"a"} x"#,
    ])
    func `Any other body is left to Foundation`(json: String) {
        #expect(FlatDecoder.decode(Body.self, from: Array(json.utf8)) == nil)
    }
}
