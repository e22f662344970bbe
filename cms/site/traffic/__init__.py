"""Site statistics: page visits, downloads and monthly visitors, counted without personal data.

A page reports its visit with a POST (views.py), so that a GET never writes to the database and cached
pages are counted too. The web processes append visits and downloads to buffer files (buffer.py). A periodic
job then adds each line, exactly once, to PageVisits and Downloads. Apps count their own files with
downloads.count_download().
"""
