// swift-tools-version: 6.2
// A package of TidyTests alone, so that `make lint` does not have to build the product.
// TidyTests in this folder is a symbolic link.
import PackageDescription

let package = Package(
    name: "lint",
    targets: [.testTarget(name: "TidyTests", path: "TidyTests")]
)
