"""A public page per cancer site, which gathers what the other parts of the site hold about that cancer.

The pages belong to no module: each part is left out while its own module is off.
"""
