"""Distribution of the directories outside their own pages.

It provides PDF leaflets (`leaflets.py`), open data (`open_data.py`), the list of recent changes (`news.py`)
and a list that other websites can embed (`views.py`).
"""
