import Wire

/// The methods about a chat and its members.
extension MessageMethods {
    func getChat() -> Reply {
        inChat(.read) { conversation in
            var fields = conversation.chatJSON.members ?? []
            if let group = conversation.group {
                fields.append(
                    .init("permissions", .object(Membership.permissionFields(denied: []))))
                if let id = group.linkedChannel { fields.append(.init("linked_chat_id", .int(id))) }
            }
            if conversation.chatJSON["accepted_gift_types"] == nil {
                let gifts = Conversation.giftTypes(accepted: conversation.group == nil)
                fields.append(.init("accepted_gift_types", gifts))
            }
            fields += [.init("max_reaction_count", 11), .init("accent_color_id", 0)]
            return .ok(.object(fields))
        }
    }

    func getChatMember() -> Reply {
        guard let user = arguments.int("user_id"), user > 0 else {
            return .bad("invalid user_id specified")
        }
        return inChat(user == bot.id ? .read : .readMembers) { conversation in
            if let group = conversation.group { return .ok(group.memberJSON(user)) }
            guard user == bot.id || user == conversation.customer.id else {
                return .bad("member not found")
            }
            let shown = user == bot.id ? bot.userJSON : conversation.customer.userJSON
            return .ok(Membership.member.json(user: shown, inSupergroup: false))
        }
    }

    func getChatAdministrators() -> Reply {
        inChat(.readMembers) { conversation in
            guard let group = conversation.group else {
                return .bad("there are no administrators in the private chat")
            }
            var users = group.people.filter(\.value.administers).keys.sorted()
            if group.botMembership.administers { users.append(bot.id) }
            return .ok(.array(users.map(group.memberJSON)))
        }
    }

    func getChatMemberCount() -> Reply {
        inChat(.readMembers) { conversation in
            let people = conversation.group?.people.values.count(where: \.isPresent) ?? 1
            return .ok(.int(Int64(people + 1)))
        }
    }

    func leaveChat() -> Reply {
        inChat(.read) { conversation in
            guard let group = conversation.group else { return .bad("can't leave private chats") }
            if group.botMembership.isPresent { group.setBotMembership(.left, by: nil) }
            return .ok(true)
        }
    }
}
