/// Shell completion. Each shell's script passes the command line to `roundhouse completion words`,
/// and completes a file name if that prints nothing.
public enum Completion {
    /// The script for a shell; nil for an unknown shell.
    public static func script(for shell: String) -> String? {
        ["bash": bash, "zsh": zsh, "fish": fish][shell]
    }

    /// The commands or options that can complete the last word.
    public static func candidates(for words: [String]) -> [String] {
        guard let typed = words.last else { return [] }
        let before = Array(words.dropLast().drop { $0 == "help" })
        let scanned = CommandSpec.scan(before)
        guard !scanned.needsValue, !before.contains("--") else { return [] }
        let path = CommandSpec.path(in: scanned.words)
        var found: [String] = []
        if typed.hasPrefix("-") {
            let family = path.isEmpty ? [] : CommandSpec.commands(under: path)
            let commands = family.first { $0.path == path }.map { [$0] } ?? family
            found = Set(commands.flatMap(\.options).map { "--\($0.name)" } + ["--help"]).sorted()
        } else if path == scanned.words {
            found = CommandSpec.subcommands(of: path)
        }
        return found.filter { $0.hasPrefix(typed) }
    }

    private static let bash = """
        _roundhouse() {
            mapfile -t COMPREPLY < <(roundhouse completion words -- "${COMP_WORDS[@]:1:COMP_CWORD}")
        }
        complete -o default -F _roundhouse roundhouse

        """

    private static let zsh = """
        #compdef roundhouse
        _roundhouse() {
            local -a found
            found=(${(f)"$(roundhouse completion words -- "${(@)words[2,CURRENT]}")"})
            if (( $#found )); then compadd -a found; else _files; fi
        }
        if [[ $funcstack[1] == _roundhouse ]]; then
            _roundhouse
        else
            compdef _roundhouse roundhouse
        fi

        """

    private static let fish = """
        function __roundhouse_words
            set -l typed (commandline -ct)
            roundhouse completion words -- (commandline -opc)[2..] "$typed"
        end
        complete -c roundhouse -f -n 'count (__roundhouse_words) >/dev/null' \\
            -a '(__roundhouse_words)'

        """
}
