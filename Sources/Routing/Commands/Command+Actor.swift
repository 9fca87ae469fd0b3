extension Command {
    /// The account that gave the command; nil if a node or an operator gave it.
    public var actor: AgentID? {
        switch self {
        case .signIn(let by, _, _, _, _), .signOut(let by, _), .setAway(let by, _),
            .setPreferences(let by, _),
            .reply(_, let by, _), .claim(_, let by, _), .transfer(_, let by, _, _, _, _),
            .giveBack(_, let by, _), .takeOver(_, let by, _), .bar(_, _, let by, _, _),
            .complete(_, let by, _), .reopen(_, let by, _), .resend(_, let by),
            .addNote(_, let by, _), .addRemark(_, let by, _), .setTags(_, let by, _, _),
            .moderatedReply(_, let by, _, _), .formattedReply(_, let by, _, _, _),
            .answer(_, let by, _, _, _, _, _), .revise(_, let by, _, _, _),
            .reviseQueued(_, let by, _, _), .replyWithFile(_, let by, _, _, _, _),
            .refuseReply(_, let by, _):
            by
        case .setLifecycle(_, let by, _, _): by
        case .expireSessions, .purgeHistories: nil
        case .security(let command): command.actor
        case .pingHook(_, let by), .passOverDelivery(_, _, let by): by
        case .through(_, let command), .ifUnchanged(_, let command): command.actor
        case .bootstrap, .createAgent, .updateAgent, .forceOffline, .createProject, .updateProject,
            .setMembers, .setDeskBook, .setModeration, .pointWebhook, .createPool, .updatePool,
            .removePool, .createLink, .makeLink, .updateLink, .editLink, .createToken,
            .revokeToken, .createHook, .updateHook, .removeHook, .eraseCustomer, .raiseLevel:
            audited?.by
        case .advance, .update, .clicks, .renewLeases, .closeConnections, .resolveHours,
            .beginEpoch, .startSending, .finishSending, .tellURL, .rotateKey, .finishDeliveries,
            .moveSignIn,
            .eraseSession, .finishErasure, .forgetClicks, .tellErased, .forgetFiles, .resetTime,
            .reportIntake:
            nil
        }
    }
}
