import APIModels
import Base
import Foundation
import Routing
import Translators
import Wire

/// A project's translation settings. Administrators change them, and managers may read them.
extension TranslationHandlers {
    private static let testSentence: Text = "Where is my order?"
    private static let testLanguage: Text = "de"
    /// Every German version of the sentence has one of these.
    private static let testStems = ["wo ", "bestell", "auftrag"]

    private func administeredProject(_ call: APICall) throws(Problem) -> ProjectID {
        let id = try call.visibleProject().id
        guard call.caller.isAdmin else { throw .forbidden }
        return id
    }

    func respondTranslationSettings(of project: ProjectID, _ call: APICall) {
        var view = API.TranslationSettingsView(of: project, in: state, at: logTime)
        if !call.caller.seesURLSecrets { view.url = view.url.withoutURLSecrets }
        call.respond(view, setting: Setting(.translation, of: project))
    }

    func configure(_ call: APICall) throws(Problem) {
        let project = try administeredProject(call)
        let old = state.translation(of: project)
        let (settings, key) = try call.body(API.TranslationSettingsBody.self).checked(over: old)
        // Translation can still be turned off after the operator has disallowed its address.
        if settings.isEnabled || settings.url != old.settings.url,
            let url = HookURL(settings.url.string)
        {
            try context.checkIsPublic(url, for: "Texts cannot go")
        }
        let sealed = key.map { $0.isEmpty ? [] : secrets.seal($0, for: .translationKey) }
        call.submit(
            .translation(.configure(project, by: call.caller.agent, settings, sealedKey: sealed))
        ) { _ in respondTranslationSettings(of: project, call) }
    }

    /// Works while translation is off and is not charged, because it sends no customer's text.
    func testTranslation(_ call: APICall) throws(Problem) {
        let project = try administeredProject(call)
        let stored = state.translation(of: project)
        try stored.settings.checkIsComplete(hasKey: !stored.sealedKey.isEmpty)
        try call.hold(quota)
        translator.translate(
            [SourceText(Self.testSentence)], from: "en", to: Self.testLanguage.string,
            using: try translationAccess(of: project), for: .test
        ) { results in
            if case .success(let translated) = results[0] {
                let text = translated.text.string.lowercased()
                let isGerman = Self.testStems.contains { text.contains($0) }
                if let warning = translated.warning ?? (isGerman ? nil : .unrelated) {
                    return call.respond(Problem.translationFailed(warning.explanation))
                }
            }
            call.respond(draft: results[0], in: Self.testLanguage)
        }
    }

    /// The address and the decrypted key of a project's service.
    func translationAccess(of project: ProjectID) throws(Problem) -> TranslationAccess {
        let stored = state.translation(of: project)
        let settings = stored.settings
        let key =
            stored.sealedKey.isEmpty ? "" : secrets.open(stored.sealedKey, for: .translationKey)
        guard let key else { throw .translationFailed("this node cannot decrypt the API key") }
        return TranslationAccess(
            service: settings.service, url: settings.url.string, model: settings.model.string,
            key: key.string)
    }
}
