"""The models and page types of the knowledge app, imported from its subpackages."""

from knowledge.cancers.models import CancerIndexPage, CancerPage
from knowledge.changes.models import ChangeNote
from knowledge.drugs.models.drug_index import DrugIndexPage
from knowledge.drugs.models.drug_sheets import DrugSheetPage
from knowledge.drugs.models.drugs import Drug
from knowledge.following.models import Follower
from knowledge.guidelines.models.authors import GuidelineAuthor
from knowledge.guidelines.models.follow_up import (
    GuidelineDispatch,
    GuidelineFeedback,
    GuidelineReminder,
    GuidelineRevision,
)
from knowledge.guidelines.models.guideline_index import GuidelineIndexPage
from knowledge.guidelines.models.guidelines import GuidelinePage
from knowledge.guidelines.models.reviews import GuidelineReview, GuidelineReviewTask
from knowledge.guidelines.models.versions import GuidelineLifecycle, GuidelineVersion
from knowledge.library.models.dossiers import DossierPage
from knowledge.library.models.library import LibraryPage
from knowledge.library.models.resources import Resource
from knowledge.library.models.versions import DocumentVersion
from knowledge.other_networks.models import OtherNetwork, SharedItem

__all__ = [
    "CancerIndexPage",
    "CancerPage",
    "ChangeNote",
    "DocumentVersion",
    "DossierPage",
    "Drug",
    "DrugIndexPage",
    "DrugSheetPage",
    "Follower",
    "GuidelineAuthor",
    "GuidelineDispatch",
    "GuidelineFeedback",
    "GuidelineIndexPage",
    "GuidelinePage",
    "GuidelineReminder",
    "GuidelineReview",
    "GuidelineReviewTask",
    "GuidelineRevision",
    "GuidelineLifecycle",
    "GuidelineVersion",
    "LibraryPage",
    "OtherNetwork",
    "Resource",
    "SharedItem",
]
