"""The error for work that only root can do."""


class NeedsRoot(RuntimeError):
    """The message completes "needs root", for example "to mount file systems".

    A test that raises this error is skipped for an ordinary user and fails for root.
    """
