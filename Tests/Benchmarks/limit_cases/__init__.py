"""The inputs of `make limits`, the data that they need, and the measurement."""
