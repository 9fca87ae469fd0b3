// The values of `RoutingModel` appear throughout this module's interface.
@_exported import RoutingModel
