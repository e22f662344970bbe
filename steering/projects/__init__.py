"""Whatever is followed step by step: projects, shared plans, studies, external evaluations, national
reviews, follow-up shared with town doctors. And the calls for projects that pay for them.
"""
