"""The images of the site: upload, focal point, renditions and serving, and the preview image of a page."""
