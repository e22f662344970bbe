"""How a page is found from its URL, and when the page cache may store it."""
