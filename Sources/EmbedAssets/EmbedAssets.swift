import Foundation
import PackagePlugin

/// Build plugin that compiles every file below a target's `Assets` folder into that target, as
/// `embeddedFiles()`. Hidden files are ignored.
///
/// Each text file becomes a raw string literal, plus a gzip copy in Base64. A PNG image becomes
/// Base64 alone. SwiftPM's `embedInCode` generates byte arrays, which are far slower to compile,
/// and its support for generated C is still experimental.
@main
struct EmbedAssets: BuildToolPlugin {
    /// Arguments: the output file, the folder, then the file paths relative to the folder.
    ///
    /// The contents stay inside a function that is never inlined. An edited file therefore leaves
    /// the module's interface unchanged, and dependent modules are not recompiled.
    private static let script = #####"""
        set -eu
        output=$1 folder=$2
        shift 2
        {
            echo '@inline(never)'
            echo 'func embeddedFiles()'
            echo '-> [(name: String, text: StaticString, gzip: StaticString)] { ['
            for name in "$@"; do
                printf '(#"%s"#, ####"""\n' "$name"
                if [ "${name##*.}" = png ]; then
                    base64 -w0 <"$folder/$name"
                    compressed=
                else
                    cat "$folder/$name"
                    compressed=$(gzip -9n <"$folder/$name" | base64 -w0)
                    [ -n "$compressed" ]
                fi
                printf '\n"""####, "%s"),\n' "$compressed"
            done
            echo '] }'
        } >"$output"
        """#####

    func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
        let folder = target.directoryURL.appending(path: "Assets")
        let names = try files(below: folder)
        let output = context.pluginWorkDirectoryURL.appending(path: "EmbeddedFiles.swift")
        return [
            .buildCommand(
                displayName: "Embedding the assets of \(target.name)",
                executable: URL(filePath: "/bin/sh"),
                arguments: ["-c", Self.script, "sh", output.path, folder.path] + names,
                inputFiles: names.map { folder.appending(path: $0) },
                outputFiles: [output])
        ]
    }

    /// The relative paths of the files below a folder, sorted so that builds are reproducible.
    private func files(below folder: URL) throws -> [String] {
        try FileManager.default.subpathsOfDirectory(atPath: folder.path).sorted().filter { name in
            guard !name.split(separator: "/").contains(where: { $0.hasPrefix(".") }) else {
                return false
            }
            let values = try folder.appending(path: name).resourceValues(forKeys: [.isDirectoryKey])
            return values.isDirectory == false
        }
    }
}
