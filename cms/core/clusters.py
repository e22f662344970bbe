"""The base of the records that are edited with inline rows, and that lists load by the hundred."""

from typing import Any

from modelcluster.models import ClusterableModel


class QuickClusterableModel(ClusterableModel):
    """A `ClusterableModel` that is as quick to load as a plain model."""

    class Meta:
        abstract = True

    def __init__(self, *values: Any, **fields: Any) -> None:
        """Skip modelcluster's search for inline rows in `fields` if there are none, as for a loaded row.

        It walks all the relations of the model for each instance, which doubles the cost of loading one.
        """
        if fields:
            super().__init__(*values, **fields)
        else:
            super(ClusterableModel, self).__init__(*values)
