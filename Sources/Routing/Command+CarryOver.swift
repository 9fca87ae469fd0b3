// What a restore does about each command. A new command does not compile until it is listed here.

extension Command {
    /// What a restore to an earlier time does about the command.
    package var carryOver: CarryOver {
        switch self {
        case .family(let command): command.base.carryOver
        case .through(_, let command), .ifUnchanged(_, let command): command.carryOver

        case .update(let update): .update(update)
        case .startSending, .finishSending, .resend: .delivery()
        case .reviseQueued(let id, _, _, _): .withdrawal(.message(id), self)

        // A sign-in can end the account's oldest one.
        case .updateAgent, .signIn, .signOut, .moveSignIn, .forceOffline, .setMembers, .revokeToken:
            .restriction(.accounts)
        case .updateProject(let id, _, _): .restriction(.project(id))
        case .updateLink(let id, _, _), .editLink(let id, _, _, _, _): .restriction(.link(id))
        case .bar(_, let project, _, _, _): .restriction(.blocks(project))

        // What is newer than the target does not exist afterwards.
        case .bootstrap, .createAgent, .createToken, .createProject, .createLink, .makeLink: .undone
        case .createPool, .updatePool, .removePool, .setDeskBook, .resolveHours, .setAway: .undone
        case .send, .reply, .revise, .claim, .transfer, .giveBack, .takeOver, .complete, .reopen,
            .addNote, .addRemark, .setTags, .clicks:
            .undone
        case .advance, .beginEpoch, .raiseLevel, .resetTime, .renewLeases, .closeConnections,
            .forgetFiles, .tellURL, .pointWebhook, .reportIntake:
            .undone
        }
    }
}

extension BotCallCommand {
    var carryOver: CarryOver {
        switch self {
        case .record, .report: .undone
        }
    }
}

extension BotCommand {
    var carryOver: CarryOver {
        switch self {
        case .receive(let update, _): .update(update)
        case .handOver, .returnToBot: .undone
        }
    }
}

extension BotTestCommand {
    var carryOver: CarryOver {
        switch self {
        case .begin, .open, .report, .press: .undone
        }
    }
}

extension BroadcastCommand {
    var carryOver: CarryOver {
        switch self {
        case .cancel(let id, _): .withdrawal(.broadcast(id), .broadcast(.cancel(id, by: nil)))
        case .queue, .queueWithExcerpts: .delivery()
        // Every restore holds the unfinished broadcasts.
        case .pause, .halt, .remove: .undone
        case .save, .start, .resume, .trial, .begin, .finish, .giveUp: .undone
        }
    }
}

extension ChatCommand {
    var carryOver: CarryOver {
        switch self {
        case .decide(let id, _, _): .restriction(.chat(id))
        case .migrate(let project, let old, _): .groupUpgrade(project, from: old)
        // Telegram itself enforces what a chat's owner withdraws.
        case .observe: .undone
        case .register, .note, .noteDeletion: .undone
        }
    }
}

extension CommandListCommand {
    var carryOver: CarryOver {
        switch self {
        case .record: .undone
        }
    }
}

extension ConversionCommand {
    var carryOver: CarryOver {
        switch self {
        case .update, .remove: .restriction(.receivers)
        case .finish: .delivery()
        case .create, .test, .recordExport, .resend: .undone
        }
    }
}

extension CustomerActionCommand {
    var carryOver: CarryOver {
        switch self {
        case .advance: .subscription
        case .start, .end: .undone
        }
    }
}

extension ErasureCommand {
    var carryOver: CarryOver {
        switch self {
        case .eraseCustomer(let user, let project, _): .erasure(Chat(project: project, user: user))
        // The restored leader takes these steps again.
        case .eraseSession, .eraseChat, .redactSession, .redactUpdates, .finishErasure,
            .forgetClicks, .tellErased:
            .undone
        }
    }
}

extension EvictionCommand {
    var carryOver: CarryOver {
        switch self {
        case .evict, .restore, .replayRestore, .rebuild: .undone
        }
    }
}

extension FileCommand {
    var carryOver: CarryOver {
        switch self {
        case .create, .storeChunk, .delete: .undone
        }
    }
}

extension HookCommand {
    var carryOver: CarryOver {
        switch self {
        case .updateHook, .removeHook: .restriction(.receivers)
        case .passOverDelivery(let sequence, let id, _):
            .withdrawal(.event(sequence), .hooks(.passOverDelivery(sequence, of: id, by: nil)))
        // A receiver that responds with 410 disables its webhook.
        case .finishDeliveries(let reports):
            .delivery(restricting: reports.contains(where: \.attempt.isGone) ? .receivers : nil)
        case .createHook, .pingHook: .undone
        }
    }
}

extension KeyCommand {
    var carryOver: CarryOver {
        switch self {
        // The restored data needs the key that it was written with.
        case .rotateKey: .undone
        }
    }
}

extension LegacyReply {
    var carryOver: CarryOver { .undone }
}

extension LifecycleCommand {
    var carryOver: CarryOver {
        switch self {
        case .setLifecycle(.agent, _, _, _): .restriction(.accounts)
        case .setLifecycle(.link(let id), _, _, _): .restriction(.link(id))
        case .setLifecycle(.project(let id), _, _, _): .restriction(.project(id))
        }
    }
}

extension MentionCommand {
    var carryOver: CarryOver {
        switch self {
        case .mention, .markRead: .undone
        }
    }
}

extension MenuCommand {
    var carryOver: CarryOver {
        switch self {
        case .saveDraft, .publish, .unpublish: .undone
        }
    }
}

extension ModerationCommand {
    var carryOver: CarryOver {
        switch self {
        case .set(let id, _, _, _): .restriction(.project(id))
        case .refuseReply: .undone
        }
    }
}

extension NoteCommand {
    var carryOver: CarryOver { .undone }
}

extension NoticeCommand {
    var carryOver: CarryOver { .undone }
}

extension OutcomeCommand {
    var carryOver: CarryOver {
        switch self {
        case .setTypes, .record, .recordForCustomer, .correct, .replayHolder: .undone
        }
    }
}

extension ParkingCommand {
    var carryOver: CarryOver {
        switch self {
        // A parked update counts when it is delivered.
        case .park, .remove: .undone
        }
    }
}

extension PhoneCommand {
    var carryOver: CarryOver {
        switch self {
        // Every agent counts as offline from the restore's target on.
        case .setAvailable, .opened, .connectionLost: .undone
        }
    }
}

extension PreferenceCommand {
    var carryOver: CarryOver {
        switch self {
        case .setPreferences, .saveReply, .deleteReply: .undone
        }
    }
}

extension ProfileCommand {
    var carryOver: CarryOver {
        switch self {
        case .importCustomer: .subscription
        case .setSchema, .change, .detach, .purge, .recordImport, .tagChat: .undone
        }
    }
}

extension ProgramCommand {
    var carryOver: CarryOver {
        switch self {
        case .update(let update, _, _): .update(update)
        case .setWebhook: .restriction(.receivers)
        case .polled, .finishDeliveries: .delivery()
        case .expire, .failDeliveries, .takeBack: .undone
        }
    }
}

extension PushCommand {
    var carryOver: CarryOver {
        switch self {
        case .setKey, .register, .remove: .restriction(.accounts)
        // A push service can report that a subscription has ended.
        case .finish(let reports):
            .delivery(restricting: reports.contains(where: \.attempt.isGone) ? .accounts : nil)
        case .test: .undone
        }
    }
}

extension RequestCommand {
    var carryOver: CarryOver {
        switch self {
        case .cancel: .undone
        }
    }
}

extension RetentionCommand {
    var carryOver: CarryOver {
        switch self {
        case .expireSessions, .purgeHistories: .undone
        }
    }
}

extension SecurityCommand {
    var carryOver: CarryOver {
        switch self {
        case .enableTwoFactor, .removeTwoFactor, .replaceRecoveryCodes, .tryCode, .useRecoveryCode,
            .requireTwoFactor, .endSignIn, .endOtherSignIns, .revokeSignIn:
            .restriction(.accounts)
        case .recordFailures, .recordMember, .useSignIns: .undone
        }
    }
}

extension SeenCommand {
    var carryOver: CarryOver {
        switch self {
        case .complete, .returnToBot, .snooze: .undone
        }
    }
}

extension SegmentCommand {
    var carryOver: CarryOver {
        switch self {
        case .save, .remove, .recordExport: .undone
        }
    }
}

extension SendingCommand {
    var carryOver: CarryOver {
        switch self {
        case .postpone, .removed, .dropFormatting, .reportProblems: .undone
        }
    }
}

extension SnoozeCommand {
    var carryOver: CarryOver {
        switch self {
        case .snooze, .wake: .undone
        }
    }
}

extension SpendCommand {
    var carryOver: CarryOver {
        switch self {
        case .set, .mapCampaigns: .undone
        }
    }
}

extension SSOCommand {
    var carryOver: CarryOver {
        switch self {
        case .configure, .signIn, .unlink, .suspend, .applyRules: .restriction(.accounts)
        case .renew, .reportChecks: .undone
        }
    }
}

extension StaffCommand {
    var carryOver: CarryOver {
        switch self {
        case .redeemLink, .unlink: .restriction(.accounts)
        case .listColleague(_, _, let id, _), .removeColleague(_, let id, _):
            .restriction(.project(id))
        case .issueLink: .undone
        }
    }
}

extension SubscriptionCommand {
    var carryOver: CarryOver {
        switch self {
        case .set: .subscription
        }
    }
}

extension SuggestionCommand {
    var carryOver: CarryOver { .undone }
}

extension TotalsCommand {
    var carryOver: CarryOver {
        switch self {
        case .foldSessions, .foldClicks, .dropTotals: .undone
        }
    }
}

extension TransferCommand {
    var carryOver: CarryOver { .undone }
}

extension TranslationCommand {
    var carryOver: CarryOver {
        switch self {
        case .configure: .restriction(.receivers)
        case .claim, .store, .release, .charge, .refund, .detectLanguage, .chooseLanguage: .undone
        }
    }
}

extension UndeliveredCommand {
    var carryOver: CarryOver {
        switch self {
        // The message has failed already, and only a person can send it again.
        case .dismiss: .undone
        }
    }
}

extension AttemptReport {
    fileprivate var isGone: Bool { if case .gone = result { true } else { false } }
}
