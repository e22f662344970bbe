"""The one list of a person's e-mail addresses: replacing one, and the sign-in addresses that follow it."""
