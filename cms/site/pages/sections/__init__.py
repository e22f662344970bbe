"""The site sections, which are the main pages that a site has once, such as the agenda."""
