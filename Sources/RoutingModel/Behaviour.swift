import Wire

/// A behaviour that a feature level introduced. Code asks for it by name, as in
/// `level.has(.eviction)`, which an optimised build reduces to a comparison with a constant.
///
/// The level of a released behaviour never changes. `docs/reference/feature-levels.md` is generated
/// from the comments below, so write each as one sentence that an operator understands.
public struct Behaviour: Sendable {
    /// The first level that has the behaviour.
    public let level: FeatureLevel

    @inlinable init(_ level: FeatureLevel) { self.level = level }
}

extension FeatureLevel {
    /// Whether a cluster at this level has a behaviour.
    @inlinable public func has(_ behaviour: Behaviour) -> Bool { self >= behaviour.level }

    /// Whether a behaviour begins at exactly this level. For migrations.
    @inlinable public func introduces(_ behaviour: Behaviour) -> Bool { self == behaviour.level }
}

// MARK: Level 2

extension Behaviour {
    /// Changes to the configuration are written to the audit log.
    @inlinable public static var auditLog: Self { Self(.second) }
    /// An answered session is completed after the project's idle time.
    @inlinable public static var autoComplete: Self { Self(.second) }
    /// A console reports how long it has been hidden, and which assignments it has shown.
    @inlinable public static var consoleActivity: Self { Self(.second) }
    /// Closing an agent's last console counts as a use of the sign-in.
    @inlinable public static var consoleExtendsSignIn: Self { Self(.second) }
    /// A routing decision records the number of seats and the figures of a rate limit.
    @inlinable public static var decisionLimits: Self { Self(.second) }
    /// A new session inherits the link clicks of the customer's previous session.
    @inlinable public static var earlierTouches: Self { Self(.second) }
    /// A message that fails after its session has ended is not kept for resending.
    @inlinable public static var failuresEndWithSession: Self { Self(.second) }
    /// A session keeps its language when the customer's Telegram language changes.
    @inlinable public static var fixedSessionLanguage: Self { Self(.second) }
    /// Edits and button presses count against a flood limit.
    @inlinable public static var floodLimitForEdits: Self { Self(.second) }
    /// A closed project keeps holding sessions while its new business hours are resolved.
    @inlinable public static var holdWhileHoursResolve: Self { Self(.second) }
    /// A late response from Telegram changes an uncertain message to `sent`.
    @inlinable public static var lateConfirmations: Self { Self(.second) }
    /// A link has parameter rules, and a click carries its language, pool and project.
    @inlinable public static var linkTerms: Self { Self(.second) }
    /// A link has a version for conditional changes.
    @inlinable public static var linkVersions: Self { Self(.second) }
    /// A manager can reply in an unassigned session without being allowed to claim it.
    @inlinable public static var managerReplies: Self { Self(.second) }
    /// Claiming or reopening a session records a routing decision.
    @inlinable public static var manualDecisions: Self { Self(.second) }
    /// A customer's message keeps its formatting and other details, and an edit keeps its file.
    @inlinable public static var messageExtras: Self { Self(.second) }
    /// A long text is split near the end of each part, and never inside a character.
    @inlinable public static var messageSplitting: Self { Self(.second) }
    /// Each agent's online time is counted.
    @inlinable public static var onlineTime: Self { Self(.second) }
    /// Time without a quorum counts neither as online time nor against an agent's timers.
    @inlinable public static var outageExclusion: Self { Self(.second) }
    /// Changing a password ends the account's other sign-ins.
    @inlinable public static var passwordChangeSignsOut: Self { Self(.second) }
    /// A session stores when it entered the queue, and a project stores its recent waits.
    @inlinable public static var queueWaits: Self { Self(.second) }
    /// An agent can reopen only a session that they can see.
    @inlinable public static var reopenNeedsVisibility: Self { Self(.second) }
    /// A returning customer who has to wait in the queue still goes to their last agent.
    @inlinable public static var returnToLastAgent: Self { Self(.second) }
    /// A session is reassigned if its agent stays offline or misses the first reply.
    @inlinable public static var sessionTimers: Self { Self(.second) }
    /// A setting has a version for conditional changes.
    @inlinable public static var settingVersions: Self { Self(.second) }
    /// A start token is hidden from the message's text unless it is for another project.
    @inlinable public static var startTokenText: Self { Self(.second) }
    /// An update ID that was seen long ago no longer counts as a duplicate.
    @inlinable public static var updateIDExpiry: Self { Self(.second) }
    /// A session stores the ID of its last update, so that a late update can be recognised.
    @inlinable public static var updateOrder: Self { Self(.second) }
}

// MARK: Level 3

extension Behaviour {
    /// The audit log has a limit for each actor and kind of record instead of one total.
    @inlinable public static var auditShares: Self { Self(.third) }
    /// An automatic message has a size limit after its placeholders are filled in.
    @inlinable public static var automaticMessageLimit: Self { Self(.third) }
    /// Stored idempotency keys are limited for each account instead of in total.
    @inlinable public static var idempotencyShares: Self { Self(.third) }
    /// The audit log shows business hours as days and times, and cuts no character in half.
    @inlinable public static var readableAuditValues: Self { Self(.third) }
    /// The leader registers a changed webhook, and the old secret is valid until Telegram has the
    /// new one.
    @inlinable public static var replicatedWebhookSync: Self { Self(.third) }
    /// A log entry makes fewer routing decisions in a large project, so that it cannot stall a
    /// node.
    @inlinable public static var routingBudget: Self { Self(.third) }
    /// Each sign-in's browser and address, and an account's known networks, are replicated.
    @inlinable public static var signInDetails: Self { Self(.third) }
    /// Accounts can use two-factor sign-in.
    @inlinable public static var twoFactor: Self { Self(.third) }
    /// A full queue of an outgoing webhook drops an event of the lowest priority first.
    @inlinable public static var webhookPriorities: Self { Self(.third) }
    /// A session's preview stores enough text to end at a whole character.
    @inlinable public static var wholeCharacterPreviews: Self { Self(.third) }
}

// MARK: Level 4

extension Behaviour {
    /// A reply that moderation blocks has its own command result.
    @inlinable public static var blockedReplyOutcome: Self { Self(.fourth) }
    /// A bot program can serve customers and hand them over to agents.
    @inlinable public static var botPrograms: Self { Self(.fourth) }
    /// A session can be with the bot instead of with agents.
    @inlinable public static var botSessions: Self { Self(.fourth) }
    /// A project can send broadcasts.
    @inlinable public static var broadcasts: Self { Self(.fourth) }
    /// A customer's edit updates the session's preview and can make the session unanswered.
    @inlinable public static var customerEdits: Self { Self(.fourth) }
    /// Outgoing webhooks keep a history of their delivery attempts.
    @inlinable public static var deliveryHistory: Self { Self(.fourth) }
    /// An erasure cannot finish while a session still names the customer.
    @inlinable public static var erasureCompletionCheck: Self { Self(.fourth) }
    /// Completed sessions are evicted from memory in the background.
    @inlinable public static var eviction: Self { Self(.fourth) }
    /// Presses of Roundhouse's own buttons go to their feature, such as a menu or a rating.
    @inlinable public static var featureButtons: Self { Self(.fourth) }
    /// A note can mention an agent.
    @inlinable public static var mentions: Self { Self(.fourth) }
    /// A project can have a menu.
    @inlinable public static var menus: Self { Self(.fourth) }
    /// Session retention also removes a session's 16th and later clicks.
    @inlinable public static var orphanedClickRetention: Self { Self(.fourth) }
    /// A customer gets the out-of-hours message once per closed period, also in an open session.
    @inlinable public static var outOfHoursInOpenSessions: Self { Self(.fourth) }
    /// An agent can be available on their phone.
    @inlinable public static var phoneAvailability: Self { Self(.fourth) }
    /// A session's preview follows changes to the message that it shows.
    @inlinable public static var previewUpdates: Self { Self(.fourth) }
    /// Agents can get push notifications.
    @inlinable public static var pushNotifications: Self { Self(.fourth) }
    /// A customer's wait is measured in business time against the project's reply target.
    @inlinable public static var replyTarget: Self { Self(.fourth) }
    /// Retention keeps totals of the deleted sessions and clicks for reports.
    @inlinable public static var retentionTotals: Self { Self(.fourth) }
    /// An agent can snooze a session.
    @inlinable public static var snoozing: Self { Self(.fourth) }
    /// A session becomes unanswered again if its answer fails or is deleted.
    @inlinable public static var standingAnswers: Self { Self(.fourth) }
    /// A project can store files, for example for canned replies.
    @inlinable public static var storedFiles: Self { Self(.fourth) }
    /// An account that an API token sets up is marked as token-managed.
    @inlinable public static var tokenManagedAccounts: Self { Self(.fourth) }
    /// Messages and replies can be translated.
    @inlinable public static var translation: Self { Self(.fourth) }
    /// Simultaneous requests cannot create a second project for a bot.
    @inlinable public static var uniqueBots: Self { Self(.fourth) }
    /// Simultaneous requests cannot create look-alike link codes.
    @inlinable public static var uniqueLinkCodes: Self { Self(.fourth) }
}

// MARK: Level 5

extension Behaviour {
    /// A bot program's button for a person works in a handover and after the program is turned off.
    @inlinable public static var agentButtonWithoutProgram: Self { Self(.fifth) }
    /// A click from before the attribution window cannot take the credit from one within it.
    @inlinable public static var attributionWithinWindow: Self { Self(.fifth) }
    /// Erasure removes a customer from other people's updates in a bot program's backlog.
    @inlinable public static var backlogErasure: Self { Self(.fifth) }
    /// The copy of a broadcast in a session's history names its file.
    @inlinable public static var broadcastFileNames: Self { Self(.fifth) }
    /// A broadcast skips people who are known only from a bot program's messages.
    @inlinable public static var broadcastsSkipBotOnly: Self { Self(.fifth) }
    /// A broadcast reaches customers without restoring their evicted sessions.
    @inlinable public static var broadcastsWithoutRestore: Self { Self(.fifth) }
    /// Erasure covers a person's data in Business chats and groups.
    @inlinable public static var connectedChatErasure: Self { Self(.fifth) }
    /// A project can serve Business accounts and client groups.
    @inlinable public static var connectedChats: Self { Self(.fifth) }
    /// A contact button that a menu has left behind is removed by a later message.
    @inlinable public static var contactButtonRemoval: Self { Self(.fifth) }
    /// A conversion for reaching a person uses only unreported clicks within the attribution
    /// window.
    @inlinable public static var conversionClickWindow: Self { Self(.fifth) }
    /// A failed conversion can be resent, so a final refusal from Meta is not retried.
    @inlinable public static var conversionResending: Self { Self(.fifth) }
    /// Meta gets only one Purchase for a corrected sale.
    @inlinable public static var correctedConversions: Self { Self(.fifth) }
    /// A menu follows a customer's edit of their last answer.
    @inlinable public static var editedMenuAnswers: Self { Self(.fifth) }
    /// A session gets a checksum when it is evicted.
    @inlinable public static var evictionChecksums: Self { Self(.fifth) }
    /// An update that keeps failing at a bot program's webhook causes a handover.
    @inlinable public static var failingProgramUpdates: Self { Self(.fifth) }
    /// A project can hide the features that it does not use.
    @inlinable public static var featureSwitches: Self { Self(.fifth) }
    /// A handover command also works in a caption, in an edit and beyond `messagesPerMinute`.
    @inlinable public static var handoverCommands: Self { Self(.fifth) }
    /// A bot program can get `roundhouse_handover` updates.
    @inlinable public static var handoverUpdates: Self { Self(.fifth) }
    /// A push notification is held while a console is visible, and sent if the console is lost.
    @inlinable public static var heldPushes: Self { Self(.fifth) }
    /// A menu explains why it did not accept an answer.
    @inlinable public static var menuAnswerHints: Self { Self(.fifth) }
    /// A menu that ends early hands over to the pool to which the customer was heading.
    @inlinable public static var menuHandoverDestination: Self { Self(.fifth) }
    /// A menu matches a customer's text against its keywords and buttons.
    @inlinable public static var menuKeywords: Self { Self(.fifth) }
    /// Presses of a menu's buttons count against `messagesPerMinute`.
    @inlinable public static var menuPressFloodLimit: Self { Self(.fifth) }
    /// A menu records the delivery of its question, to tell whether a message can answer it.
    @inlinable public static var menuQuestionReceipts: Self { Self(.fifth) }
    /// The history names each menu step that a customer visits.
    @inlinable public static var menuStepNames: Self { Self(.fifth) }
    /// Renaming a customer tag also renames it in menus.
    @inlinable public static var menuTagRenames: Self { Self(.fifth) }
    /// A bot program's default updates include `subscription` and `stopped_message_generation`.
    @inlinable public static var moreDefaultUpdateKinds: Self { Self(.fifth) }
    /// A button of an earlier menu message leads to its step, or starts the menu again.
    @inlinable public static var oldMenuButtons: Self { Self(.fifth) }
    /// A customer's postbacks are sent in order.
    @inlinable public static var orderedPostbacks: Self { Self(.fifth) }
    /// Removing a tag or field halts the started broadcasts whose filter uses it.
    @inlinable public static var outdatedBroadcasts: Self { Self(.fifth) }
    /// An order can have several refunds, which take the currency and the credit of its sale.
    @inlinable public static var partialRefunds: Self { Self(.fifth) }
    /// A session can have 1,000 instead of 200 outcomes from Telegram.
    @inlinable public static var paymentOutcomeLimit: Self { Self(.fifth) }
    /// A payment that a bot program does not accept causes a handover.
    @inlinable public static var paymentsAwaitProgram: Self { Self(.fifth) }
    /// A placeholder can have a fallback text.
    @inlinable public static var placeholderFallbacks: Self { Self(.fifth) }
    /// The values of removed customer fields and tags are deleted from every file.
    @inlinable public static var profilePurge: Self { Self(.fifth) }
    /// A bot program gets no presses, edits, Mini App data or inline queries of blocked or limited
    /// customers.
    @inlinable public static var programAdmission: Self { Self(.fifth) }
    /// Messages that a bot program deletes are hidden in the history.
    @inlinable public static var programDeletions: Self { Self(.fifth) }
    /// A queued push notification that no longer matters gives way to a less important one.
    @inlinable public static var pushReplacement: Self { Self(.fifth) }
    /// Status 406 from a push service counts as throttling.
    @inlinable public static var pushThrottling: Self { Self(.fifth) }
    /// Presses and queries expire in a bot program's backlog.
    @inlinable public static var queryExpiry: Self { Self(.fifth) }
    /// A rating's comment is limited to the first reply within ten minutes.
    @inlinable public static var ratingCommentWindow: Self { Self(.fifth) }
    /// A broadcast keeps lists of its recipients by result.
    @inlinable public static var recipientLists: Self { Self(.fifth) }
    /// A bot program's refused calls appear in the history.
    @inlinable public static var refusedCalls: Self { Self(.fifth) }
    /// A bot program's request for a person is recorded if an agent already has the chat.
    @inlinable public static var repeatedHandoverRequests: Self { Self(.fifth) }
    /// Resending a reply does not answer what the customer has since written to the bot.
    @inlinable public static var resendKeepsBotSession: Self { Self(.fifth) }
    /// Completing or snoozing a session can be refused if the agent has not seen its last message.
    @inlinable public static var seenCondition: Self { Self(.fifth) }
    /// Agents can link their Telegram accounts.
    @inlinable public static var staffAccounts: Self { Self(.fifth) }
    /// An outcome keeps the attribution window with which it was recorded.
    @inlinable public static var storedAttributionWindow: Self { Self(.fifth) }
    /// A message that a bot program never gets causes a handover, even if its session has ended.
    @inlinable public static var strandedHandovers: Self { Self(.fifth) }
    /// A bot program's streamed answer is one history item.
    @inlinable public static var streamedAnswers: Self { Self(.fifth) }
    /// A bot program can undo a handover with `takeBackChat`.
    @inlinable public static var takeBackChat: Self { Self(.fifth) }
    /// No timer fires in the log entry that resets log time before the reset itself.
    @inlinable public static var timeResetBeforeTimers: Self { Self(.fifth) }
    /// A reply that did not arrive puts its session in the **Undelivered** list.
    @inlinable public static var undeliveredList: Self { Self(.fifth) }
    /// A conversation cannot end in a menu if it has a message that a person must read.
    @inlinable public static var unreadMenuMessages: Self { Self(.fifth) }
    /// A session that a visible console fails to show gets the countdown for phones.
    @inlinable public static var unseenAssignments: Self { Self(.fifth) }
    /// A customer can be unsubscribed with `/stop`, in the console or by API.
    @inlinable public static var unsubscribing: Self { Self(.fifth) }
    /// A broadcast that the wallet rule blocks pauses with `walletBlocked`.
    @inlinable public static var walletBlockedBroadcasts: Self { Self(.fifth) }
    /// A bot program gets no quote of a customer's message to the team, and an edit of one causes a
    /// handover.
    @inlinable public static var withheldHandoverMessages: Self { Self(.fifth) }
}

// MARK: Level 6

extension Behaviour {
    /// Access rules apply at each check of company sign-in, and a deleted rule's permissions end at
    /// once.
    @inlinable public static var accessRuleChecks: Self { Self(.sixth) }
    /// Refunds and corrections are queued for a disabled tracker.
    @inlinable public static var amendmentsWhileDisabled: Self { Self(.sixth) }
    /// A new session also inherits the clicks that get the credit once its last click is too old.
    @inlinable public static var attributionFallbacks: Self { Self(.sixth) }
    /// A broadcast that is too long shortens the customer's name instead of its own end.
    @inlinable public static var broadcastNameShortening: Self { Self(.sixth) }
    /// Consoles are notified when a connected chat's tags change.
    @inlinable public static var chatTagUpdates: Self { Self(.sixth) }
    /// An outcome has the time when it happened, and is credited as of that time.
    @inlinable public static var datedOutcomes: Self { Self(.sixth) }
    /// Erasure looks for all of a person's known names in groups and in waiting updates.
    @inlinable public static var erasureByKnownNames: Self { Self(.sixth) }
    /// A payment opens a new session if the open one has reached its limit of outcomes.
    @inlinable public static var fullSessionPayments: Self { Self(.sixth) }
    /// A group's new session takes the previous session's language only if it has none.
    @inlinable public static var groupSessionLanguage: Self { Self(.sixth) }
    /// Open sessions follow the renaming of their group or topic.
    @inlinable public static var groupSessionNames: Self { Self(.sixth) }
    /// A session's detected language is discarded when the messages behind it change.
    @inlinable public static var languageRedetection: Self { Self(.sixth) }
    /// Erasure also covers a click that is still waiting in a node's spool.
    @inlinable public static var lateClickErasure: Self { Self(.sixth) }
    /// A late response from Telegram also confirms a menu step or a broadcast's message.
    @inlinable public static var lateFeatureConfirmations: Self { Self(.sixth) }
    /// A group can open sessions only for mentions and replies.
    @inlinable public static var mentionsOnlyGroups: Self { Self(.sixth) }
    /// A message is read again if the menu was published while the message was on its way.
    @inlinable public static var menuReadingVersions: Self { Self(.sixth) }
    /// A menu does not take a text for its answer if the text may refer to another message.
    @inlinable public static var offTopicMenuAnswers: Self { Self(.sixth) }
    /// A filter stays out of date when its tag or field is removed and added again.
    @inlinable public static var outdatedFilters: Self { Self(.sixth) }
    /// An agent can lift only their own block.
    @inlinable public static var ownBlocks: Self { Self(.sixth) }
    /// A console extends only its own sign-in and those of push devices, which availability on a
    /// phone also extends.
    @inlinable public static var ownSignInRenewal: Self { Self(.sixth) }
    /// An outcome records that it was reported to a tracker without net amounts.
    @inlinable public static var postbackMarks: Self { Self(.sixth) }
    /// A refund counts under **(no link)** until its transaction ID has a sale.
    @inlinable public static var refundsFollowSale: Self { Self(.sixth) }
    /// `/stop` and a menu's request for a person are accepted beyond `messagesPerMinute`.
    @inlinable public static var requestsBeyondFloodLimit: Self { Self(.sixth) }
    /// The audit log records sign-ins, cluster membership, restores and recoveries.
    @inlinable public static var securityAudit: Self { Self(.sixth) }
    /// A session has the time of its last change, so that a program can poll for changed sessions.
    @inlinable public static var sessionChangeTimes: Self { Self(.sixth) }
    /// A team member's message in Telegram is an answer only if it has content for the customer.
    @inlinable public static var telegramAnswerRule: Self { Self(.sixth) }
    /// An update about a topic shows that the topic was not deleted after all.
    @inlinable public static var topicRevival: Self { Self(.sixth) }
    /// Auto-complete does not end a session that was unassigned and waits for a colleague.
    @inlinable public static var unassignedAwaitColleague: Self { Self(.sixth) }
    /// A menu step that may not have arrived causes a handover.
    @inlinable public static var uncertainMenuSteps: Self { Self(.sixth) }
    /// An edit that nobody would see counts as a new message, and triggers `message.received`.
    @inlinable public static var unseenEdits: Self { Self(.sixth) }
    /// A bot program cannot see a message from a handover through a pin or a quote.
    @inlinable public static var unsharedMessages: Self { Self(.sixth) }
    /// A topic in which nobody has written is remembered for up to a year, unless its chat is
    /// declined.
    @inlinable public static var unusedTopics: Self { Self(.sixth) }
}

// MARK: Level 7

extension Behaviour {
    /// A reply in a private chat records until when Telegram's rate limit holds it.
    @inlinable public static var heldPrivateReplies: Self { Self(.seventh) }
    /// A block or a refused message that reaches the cluster late does not override the customer's
    /// newer press or message.
    @inlinable public static var lateBlocks: Self { Self(.seventh) }
    /// A project's past business hours are recorded, so that reports can leave out closed hours.
    @inlinable public static var hoursHistory: Self { Self(.seventh) }
    /// The cluster records its recent changes of leader.
    @inlinable public static var leaderChanges: Self { Self(.seventh) }
    /// When an agent leaves, the customers who have waited longest are reassigned first.
    @inlinable public static var leavingOrder: Self { Self(.seventh) }
    /// The sessions that an agent has lost through reassignment are recorded for that agent.
    @inlinable public static var lostSessions: Self { Self(.seventh) }
    /// One rule and one clock per project replace the separate timers for reassignment.
    @inlinable public static var unifiedReassignment: Self { Self(.seventh) }
}

// MARK: Level 8

extension Behaviour {
    /// Managers are alerted to a customer who has waited an hour, an answered session stops
    /// counting towards `openLimit`, and no session stays overdue without a reply target.
    @inlinable public static var agingSessions: Self { Self(.eighth) }
    /// A session is snoozed only after an answer, and finished unanswered only with `seen`.
    @inlinable public static var answerFirst: Self { Self(.eighth) }
    /// A backlog is held only for those who usually work at that time, and within the reply target.
    @inlinable public static var backlogShifts: Self { Self(.eighth) }
    /// The dedicated agent comes first in every decision, and sees the sessions of a colleague's
    /// cover.
    @inlinable public static var dedicatedThroughout: Self { Self(.eighth) }
    /// An edit in a completed session reopens it.
    @inlinable public static var editsReopen: Self { Self(.eighth) }
    /// An opt-out from broadcasts outlives the customer's erasure, as a keyed hash.
    @inlinable public static var erasedOptOuts: Self { Self(.eighth) }
    /// An agent who does nothing while a customer waits is absent.
    @inlinable public static var idleAgents: Self { Self(.eighth) }
    /// A bot that was logged out has a problem of its own, instead of that of a rejected token.
    @inlinable public static var loggedOutBots: Self { Self(.eighth) }
    /// A broadcast gives up the recipients whom Telegram's rate limit holds back for long.
    @inlinable public static var limitedRecipients: Self { Self(.eighth) }
    /// Each event of an outgoing webhook has its own backoff, and only a customer's events are
    /// ordered.
    @inlinable public static var parallelEvents: Self { Self(.eighth) }
    /// A transfer out of a pool ends its restriction, and one into a pool ignores the scope.
    @inlinable public static var poolTransferRules: Self { Self(.eighth) }
    /// The raise turns on `reassignWhenAway` and the default handover command.
    @inlinable public static var protectiveDefaults: Self { Self(.eighth) }
    /// A session that wakes waits for a person until its agent has opened it.
    @inlinable public static var reminders: Self { Self(.eighth) }
    /// `/stop` also unsubscribes a customer whose chat a bot program has.
    @inlinable public static var stopWithProgram: Self { Self(.eighth) }
    /// A bot program's default updates include widget queries, which expire after 150 seconds.
    @inlinable public static var widgetUpdates: Self { Self(.eighth) }
    /// A webhook can have a fixed IP address.
    @inlinable public static var webhookAddress: Self { Self(.eighth) }
    /// The leader polls a bot whose webhook has stopped delivering.
    @inlinable public static var webhookFallback: Self { Self(.eighth) }
}
