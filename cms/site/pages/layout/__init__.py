"""What surrounds the content of every page: identity, menu, footer, banner, languages and stylesheet."""
