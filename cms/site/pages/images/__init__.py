"""The images of the site: upload, focal point, renditions and serving, and the preview image of a page.

Images keep Wagtail's model, and their credit is a one-to-one `ImageCredit`. There is no face detection: it
needs OpenCV and NumPy, and no crop of a close portrait to a wide frame keeps the head.
"""
