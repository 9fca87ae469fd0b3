import APIModels
import Base
import Bots
import HTTP
import NodeRuntime
import Routing
import Wire

/// `setCustomerProfile`, Roundhouse's own Bot API method: the program sets tags and fields.
extension BotAPIHandler {
    /// The method's parameters, and their names in the REST API.
    private static let profileParameters: [(name: Text, field: Text)] = [
        ("fields", "fields"), ("tags", "tags"), ("add_tags", "addTags"),
        ("remove_tags", "removeTags"),
    ]

    /// Responds with `true` once the change is committed.
    func setCustomerProfile(
        _ arguments: BotArguments, in project: ProjectID, respond: @escaping (HTTPResponse) -> Void
    ) {
        guard !arguments.isMalformed else { return respond(.botMalformed) }
        guard let user = arguments.customer, user.isOfTelegram else {
            return respond(.botError(400, "Bad Request: chat_id must be the ID of a private chat"))
        }
        let change: ProfileChange
        do {
            change = try profileChange(arguments, in: project)
        } catch {
            return respond(.botError(400, "Bad Request: \(error.sentence)"))
        }
        if let problem = node.refusalOfChanges { return respond(.botUnavailable(problem.sentence)) }
        let chat = Chat(project: project, user: user)
        node.submit(.profile(.change(chat, by: nil, change))) { answer in
            switch answer {
            case .applied(_, .refused(.invalid(let reason))):
                respond(.botError(400, "Bad Request: \(InvalidRefusal.problem(reason).sentence)"))
            case .applied(_, .done): respond(.botResult(json: Array("true".utf8)))
            case .applied, .refused, .unknown, .readable:
                respond(.botUnavailable("the cluster has not confirmed the change; try again"))
            }
        }
    }

    private func profileChange(_ arguments: BotArguments, in project: ProjectID) throws(Problem)
        -> ProfileChange
    {
        var members: [JSONValue.Member] = []
        for (name, field) in Self.profileParameters where arguments[name]?.isEmpty == false {
            guard let value = arguments.json(name) else {
                throw .invalidParameter(name.string, .format, "must be JSON.")
            }
            members.append(JSONValue.Member(field, value))
        }
        let json = JSONValue.object(members).serialized()
        return try JSON.decode(API.ProfileBody.self, from: json)
            .change(in: state.customerSchema(of: project))
    }
}
