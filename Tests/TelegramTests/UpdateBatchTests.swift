import Telegram
import Testing

@Suite struct UpdateBatchTests {
    @Test func `An update that cannot be decoded hides no other`() throws {
        let deep = String(repeating: "[", count: 300) + String(repeating: "]", count: 300)
        let body =
            #"{"ok":true,"result":[{"update_id":7,"a":"}]\"\\"},"#
            + #"{"update_id":8,"b":\#(deep)},{"update_id":9}]}"#
        let batch = try #require(UpdateBatch(Array(body.utf8)))
        #expect((0..<batch.count).map { try? Update.decode(batch.json(at: $0)).id } == [7, nil, 9])
        #expect(batch.id(at: 1) == 8)
    }

    @Test(arguments: ["", "<html>", #"{"ok":true}"#, #"{"result":1}"#, #"{"result":[{"a":1}"#])
    func `Other bodies are no batch`(body: String) {
        #expect(UpdateBatch(Array(body.utf8)) == nil)
    }
}
