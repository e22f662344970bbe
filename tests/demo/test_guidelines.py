"""Tests of the demonstration's full-size guideline, which goes through the Word import."""

import re
from collections import Counter

from demo.knowledge.guideline_texts import FULL_SIZE
from knowledge.guidelines.services.validation_checks import get_draft_marks
from knowledge.models import GuidelinePage
from tests.demo.base import FullSizeTestCase


class TestFullSizeGuideline(FullSizeTestCase):
    def test_it_is_published_whole_and_the_editor_accepts_it(self):
        page = GuidelinePage.objects.live().get(title=FULL_SIZE.title)
        counts = Counter(block.block_type for block in page.body)
        assert [counts[name] for name in ("callout", "table", "picture", "tree")] == [1, 26, 3, 3]
        text = "".join(str(block["value"]) for block in page.body.raw_data)
        assert len(set(re.findall(r"#ref-\d+", text))) == 40
        assert len(set(re.findall(r"#note-\d+", text))) == 6
        assert re.search(r"<h4>2\.1\.1\sSignes d’appel</h4>", text)
        assert get_draft_marks(page.live_revision.content) == []
        page.body.stream_block.clean(page.body)
