"""Publishing regularly: what is due at a rhythm, the watch that feeds it, and what came out each year."""
