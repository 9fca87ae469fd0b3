import Telegram
import Testing
import Wire

/// Updates as they are passed on to a bot program.
@Suite struct RawUpdateTests {
    private func raw(_ fields: String) throws -> RawUpdate {
        try #require(RawUpdate(Array("{\"update_id\":7,\(fields)}".utf8)))
    }

    @Test func `Values keep their bytes, wherever the ID is`() throws {
        let value = #"{"big":123456789012345678901234567890,"x":1.50,"s":"\ud83d \u0041"}"#
        let body = #"{ "note":1, "update_id":7, "novelty":\#(value) }"#
        let update = try #require(RawUpdate(Array(body.utf8)))
        #expect(Text(update.fields).string == #""note":1,"novelty":\#(value)"#)
        #expect(update.kind == "novelty" && update.chat == nil && update.user == nil)
    }

    @Test(arguments: ["", "[]", #"{"update_id":7}"#, #"{"update_id":7,"message":{"#])
    func `A body without content is no update`(body: String) {
        #expect(RawUpdate(Array(body.utf8)) == nil)
    }

    @Test func `The chat and the person are found in every kind`() throws {
        let group = try raw(#""message":{"from":{"id":5},"chat":{"id":-9}}"#)
        #expect(group.chat == -9 && group.user == 5)
        let press = try raw(
            #""callback_query":{"from":{"id":5},"message":{"from":{"id":1},"chat":{"id":-9},"#
                + #""successful_payment":{}}}"#)
        #expect(press.chat == -9 && press.user == 5 && !press.isPayment)
        let vote = try raw(#""poll_answer":{"user":{"id":5}}"#)
        #expect(vote.chat == nil && vote.user == 5)
        let source = #""source":{"source":"premium","user":{"id":5}}"#
        #expect(try raw(#""chat_boost":{"chat":{"id":-9},"boost":{\#(source)}}"#).user == 5)
        #expect(try raw(#""removed_chat_boost":{"chat":{"id":-9},\#(source)}"#).user == 5)
        #expect(try raw(#""business_message":{"from":{"id":1},"chat":{"id":5}}"#).user == 5)
        #expect(try raw(#""message":{"chat":7,"from":[],"message":3}"#).chat == nil)
    }

    @Test(arguments: [
        #""message":{"successful_payment":{}}"#, #""message":{"refunded_payment":{}}"#,
        #""pre_checkout_query":{}"#, #""shipping_query":{}"#, #""purchased_paid_media":{}"#,
    ])
    func `Every step of a payment is recognised`(fields: String) throws {
        #expect(try raw(fields).isPayment)
    }

    @Test func `A new start payload replaces the text and the entities, and nothing else`() throws {
        let update = try raw(
            #""message":{"entities":[{"offset":9,"length":3,"type":"code"}],"a":{"text":"k"},"#
                + #""text":"\/start@b old","z":1.0}"#)
        let entity = #""entities":[{"offset":0,"length":8,"type":"bot_command"}]"#
        #expect(
            Text(update.fields(startingWith: "new")).string
                == #""message":{\#(entity),"a":{"text":"k"},"text":"/start@b new","z":1.0}"#)
        #expect(
            Text(update.fields(startingWith: "")).string.firstRange(of: #""text":"/start@b","#)
                != nil)
    }
}
