import Routing
import Wire

/// The made-up team, links, customers and conversations of the demo. cluster/driver/history.py
/// relies on the bot's username, the logins and the link codes.
enum DemoCast {
    struct Colleague {
        let login: Text
        let name: Text
        /// Local hours online, from Monday to Friday and on the weekend.
        let weekdays: [Range<Double>]
        var weekend: [Range<Double>] = []
        /// The median time to a reply.
        let replySeconds: Double
        var permissions: Permissions = [.view, .reply, .transfer]
    }

    struct Campaign {
        let code: Text
        let name: Text
        /// The share of clicks after which the visitor starts the bot.
        let conversion: Double
        /// A click has one of these query strings and referrers.
        let origins: [(query: Text, referrer: Text)]
    }

    /// A customer's message and the agent's reply.
    typealias Exchange = (customer: Text, agent: Text)

    static let project = ProjectSettings(name: "Acme (demo data)", botUsername: "acme_support_bot")
    /// The fake Bot API knows the customers from this ID on.
    static let firstCustomer: Int64 = 4_000_000_001

    static let team = [
        Colleague(
            login: "you", name: "Alex Kim", weekdays: [9..<12.5, 13.5..<17], replySeconds: 55,
            permissions: [.all, .broadcast]),
        Colleague(
            login: "ana", name: "Ana Costa", weekdays: [7..<12, 12.75..<15.5], replySeconds: 35),
        Colleague(
            login: "wei", name: "Wei Zhang", weekdays: [14..<18, 18.5..<22], replySeconds: 70),
        Colleague(
            login: "omar", name: "Omar Haddad", weekdays: [10..<14], weekend: [8..<15],
            replySeconds: 130),
        Colleague(
            login: "lena", name: "Lena Fischer", weekdays: [16..<18], weekend: [13..<21],
            replySeconds: 50),
    ]

    /// Visitors per hour on a weekday, from midnight on.
    static let visitorsPerHour: [Double] = [
        0.4, 0.2, 0.1, 0.1, 0.2, 0.4, 1.5, 4, 8, 12, 14, 13, 9, 10, 13, 12, 10, 8, 5, 5, 4, 3, 1,
        0.6,
    ]
    /// Traffic relative to that, from Monday on.
    static let weekdayFactors = [1.25, 1.1, 1, 1.05, 0.9, 0.6, 0.5]

    static let campaigns = [
        Campaign(
            code: "spring", name: "Spring newsletter", conversion: 0.45,
            origins: [
                ("utm_source=newsletter&utm_medium=email&utm_campaign=spring-sale", ""),
                ("utm_source=newsletter&utm_medium=email&utm_campaign=new-arrivals", ""),
            ]),
        Campaign(
            code: "shop", name: "Shop footer", conversion: 0.6,
            origins: [
                ("utm_source=website&utm_medium=footer", "https://shop.example.com/"),
                ("utm_source=website&utm_medium=help", "https://help.example.com/returns"),
                ("utm_source=google&utm_medium=cpc&utm_campaign=brand&utm_term=acme", ""),
            ]),
        Campaign(
            code: "card", name: "Card in the parcel", conversion: 0.75,
            origins: [("utm_source=parcel&utm_medium=qr", "")]),
        Campaign(
            code: "social", name: "Social media ads", conversion: 0.2,
            origins: [
                (
                    "utm_source=instagram&utm_medium=ad&utm_campaign=spring-sale&utm_content=reel",
                    ""
                ),
                ("utm_source=instagram&utm_medium=bio", ""),
                ("utm_source=youtube&utm_medium=ad&utm_campaign=spring-sale", ""),
            ]),
    ]
    /// Indexes of `campaigns`, repeated by popularity.
    static let popularity = [0, 0, 0, 1, 1, 1, 1, 1, 2, 3, 3, 3]

    static let browsers: [Text] = [
        "Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) Version/18.1 Mobile Safari/604.1",
        "Mozilla/5.0 (Linux; Android 15) AppleWebKit/537.36 Chrome/142.0 Mobile Safari/537.36",
        "Mozilla/5.0 (Linux; Android 14) AppleWebKit/537.36 Chrome/141.0 Mobile Safari/537.36",
        "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/142.0 Safari/537.36",
        "Mozilla/5.0 (Macintosh; Intel Mac OS X 10.15; rv:145.0) Gecko/20100101 Firefox/145.0",
    ]
    static let previewBot: Text = "TelegramBot (like TwitterBot)"

    static let firstNames = [
        "Amara", "Ben", "Carla", "Daniel", "Elif", "Felix", "Grace", "Hugo", "Ines", "Jonas",
        "Kenji",
        "Laura", "Mateo", "Nadia", "Oliver", "Priya", "Rafael", "Sofia", "Tom", "Yara", "Marta",
    ]
    static let lastNames = [
        "Almeida", "Becker", "Chen", "Dubois", "Evans", "Garcia", "Ito", "Jensen", "Khan",
        "Kowalski",
        "Larsen", "Moreau", "Novak", "Okafor", "Patel", "Rossi", "Silva", "Turner", "Yilmaz",
    ]
    static let languages: [Text] = ["en", "en", "en", "en", "de", "es", "fr", "pt-br"]
    static let transferNotes: [Text] = [
        "You know this carrier best. Could you take it?", "I am about to go into a meeting.",
        "This one needs access to billing.",
    ]

    static let offerConversation: [Exchange] = [
        ("Does the 15% apply to backpacks too?", "It does. Which one would you like?"),
        ("The green one, please.", "Here is your order link, with the discount applied."),
    ]

    static let conversations: [[Exchange]] = [
        [
            ("Hi, my order should have come on Tuesday.", "Sorry about that! What is its number?"),
            ("It is 48213.", "It is at the local depot and will be delivered tomorrow."),
            ("Great, thank you!", "You are welcome. Have a nice day!"),
        ],
        [
            ("Can I still change my delivery address?", "Yes. What is the new address?"),
            ("12 Harbour Street, flat 4", "Done. You will get a confirmation by email."),
        ],
        [
            ("I would like to return a pair of shoes.", "Of course. A refund, or another size?"),
            ("One size up, please: 43.", "Size 43 is reserved. I have emailed a return label."),
            ("Perfect, thanks.", "Glad to help!"),
        ],
        [("Do you ship to Portugal?", "We do. It takes three to five working days.")],
        [
            ("My invoice shows the wrong company name.", "I can fix that. What should it say?"),
            ("Northwind Studio Ltd", "The corrected invoice is in your account now."),
        ],
        [
            ("The code SPRING20 does not work.", "It applies from 50 euros. What is your total?"),
            ("47.90", "That is close enough. I have applied it for you."),
            ("That is kind, thank you!", "Enjoy your order!"),
        ],
        [
            ("I was charged twice for one order.", "Let me check that with our payments team."),
            ("OK, I will wait.", "The second charge is refunded. It takes up to three days."),
        ],
        [("Is the blue backpack coming back?", "Yes, next week. I have put you on the list.")],
        [
            ("The lamp arrived with a cracked shade.", "I am sorry! Shall I send a replacement?"),
            ("Yes, please.", "It ships today. There is no need to return the broken one."),
        ],
    ]
}
