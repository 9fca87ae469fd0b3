"""Runs a cluster one thread at a time, on a clock that the benchmark advances.

docs/internals/benchmarks.md describes the method.
"""
