import Wire

extension RoutingState {
    /// Passes a press to its feature, which records in the history whatever it accepts.
    mutating func receive(
        _ press: ButtonPress, from user: TelegramID, _ presser: Presser?, in slot: Int
    ) -> PressResult {
        guard press.feature == .subscription || !rooms[slot].barred.contains(user) else {
            return .outdated
        }
        switch press.feature {
        case .menu: return pressMenuButton(press.numbers, from: user, presser, in: slot)
        case .rating: return rate(press.numbers, from: user, in: slot)
        case .broadcast: return pressBroadcastButton(press, from: user, in: slot)
        case .subscription: return pressSubscriptionButton(press.numbers, from: user, in: slot)
        }
    }
}
