"""What describes pages to the site's search and to search engines."""
