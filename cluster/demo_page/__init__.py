"""The page of `make run`: a failover to watch, a chat that stands in for Telegram, and sign-in."""
