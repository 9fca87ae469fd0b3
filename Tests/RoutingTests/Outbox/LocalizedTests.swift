import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Texts by language, and the data of menu and rating buttons.
@Suite struct LocalizedTests {
    private let hello = Localized("Hello", [.init("pt-br", "Oi"), .init("pt", "Olá")])

    @Test func `The closest version wins, and the default is the last resort`() {
        let languages: [Text] = ["pt-BR", "pt-pt", "pt", "ptx", "de", ""]
        let expected: [Text] = ["Oi", "Olá", "Olá", "Hello", "Hello", "Hello"]
        #expect(languages.map(hello.text) == expected)
    }

    @Test func `Versions survive JSON and the desk's row`() throws {
        #expect(Localized(json: hello.json) == hello)
        var book = DeskBook()
        book[.outOfHours] = hello
        #expect(book.refusal == nil)
        #expect(try DeskBook(row: book.row)[.outOfHours] == hello)
        book[.outOfHours] = ""
        #expect(book == DeskBook())
    }

    @Test func `A desk with two versions for one language is refused`() {
        var book = DeskBook()
        book[.welcome] = Localized("a", [.init("de", "b"), .init("de", "c")])
        #expect(book.refusal == "translations")
    }

    @Test func `Only the exact data of a button is a press`() {
        #expect(ButtonPress(data: "roundhouse:r:812:5") == ButtonPress(.rating, [812, 5]))
        let others: [Text] = [
            "roundhouse:agent", "roundhouse:", "roundhouse:m:-1", "roundhouse:m:01",
            "roundhouse:m::1", "roundhouse:menu:1", "roundhouse:m:99999999999999999999",
        ]
        #expect(others.allSatisfy { ButtonPress(data: $0) == nil })
    }
}
