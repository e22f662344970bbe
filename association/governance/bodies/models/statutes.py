"""The statutory rules of a body, in dated versions. Each rule cites the article that it comes from."""

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import F, Q
from django.urls import reverse

from association.governance.bodies.models.bodies import Body
from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.meetings.rules.proxies import ProxyRule
from association.governance.meetings.rules.quorum import QuorumRule
from association.governance.querysets import RuleSetQuerySet
from association.governance.votes.rules.majorities import MajorityBase, MajorityRule
from association.governance.votes.rules.seat_allocation import ElectionMethod
from association.membership.models import College
from association.organisations.models import OrganisationType


def make_article_field(label_suffix: str = "") -> models.CharField:
    """Return a model field for the article of the statutes that a rule comes from."""
    return models.CharField(
        f"article{label_suffix}", max_length=300, blank=True, help_text="Cité tel quel dans les explications."
    )


def make_strict_field() -> models.BooleanField:
    """Return a model field that says whether a share must be exceeded, as in « la moitié plus un »."""
    return models.BooleanField("plus un", default=False)


class RuleSet(models.Model):
    """A version of a body's rules, in force from effective_on until the next version takes effect.

    A draft has no effective_on. A meeting references the version in force on its date, whose rules no
    longer change once the meeting is called.
    """

    class BlankProxies(models.TextChoices):
        REFUSED = "refused", "Refusés"
        FEWEST = "fewest", "Attribués au membre présent qui en détient le moins"

    body = models.ForeignKey(Body, models.PROTECT, related_name="rule_sets", verbose_name="instance")
    version = models.PositiveSmallIntegerField("version", editable=False)
    effective_on = models.DateField("en vigueur le", null=True, blank=True, editable=False)
    adopted_by = models.CharField("adoptée par", max_length=200, blank=True, editable=False)

    notice_days = models.PositiveSmallIntegerField("délai de convocation, en jours", default=15)
    notice_article = make_article_field(" du délai de convocation")

    board_can_convene = models.BooleanField("le conseil d’administration peut convoquer", default=True)
    president_can_convene = models.BooleanField("la présidence peut convoquer", default=True)
    callers_numerator = models.PositiveSmallIntegerField(
        "proportion de membres pouvant convoquer", default=1, help_text="0 : aucune."
    )
    callers_denominator = models.PositiveSmallIntegerField(
        "sur", default=4, validators=[MinValueValidator(1)]
    )
    callers_strict = make_strict_field()
    callers_article = make_article_field(" de l’auteur de la convocation")

    proxy_cap = models.PositiveSmallIntegerField(
        "nombre maximal de pouvoirs par personne",
        default=2,
        help_text="En plus de sa propre voix. 0 : aucun.",
    )
    proxies_same_college = models.BooleanField("pouvoirs donnés dans le même collège seulement", default=True)
    blank_proxies = models.CharField(
        "pouvoirs en blanc", max_length=10, choices=BlankProxies, default=BlankProxies.FEWEST
    )
    allows_delegates = models.BooleanField(
        "un membre peut envoyer un délégué",
        default=True,
        help_text="Une personne de son choix, nommée pour une seule séance, qui vote en son nom.",
    )
    proxies_article = make_article_field(" des pouvoirs")

    casting_vote = models.BooleanField("voix prépondérante de la présidence", default=True)
    casting_article = make_article_field(" de la voix prépondérante")

    has_secret_elections = models.BooleanField("scrutin secret pour élire des personnes", default=True)
    secret_ballot_min_requests = models.PositiveSmallIntegerField(
        "nombre de membres requis pour demander le scrutin secret", default=1, help_text="0 : personne."
    )
    secret_article = make_article_field(" du scrutin secret")

    election_method = models.CharField(
        "mode d’élection", max_length=10, choices=ElectionMethod, default=ElectionMethod.PEOPLE
    )
    first_round_absolute = models.BooleanField(
        "majorité absolue au premier tour d’une élection", default=True
    )
    college_elects_officers = models.BooleanField(
        "membres du bureau élus par leur seul collège",
        default=False,
        help_text="Si la case est décochée, ils sont élus par toute l’instance, même si leur siège est "
        "réservé à un collège.",
    )
    election_article = make_article_field(" des élections")

    withdrawn_count_in_quorum = models.BooleanField(
        "un membre qui se retire d’un point compte dans le quorum",
        default=True,
        help_text="En cas de lien d’intérêts déclaré. Dans tous les cas, ce membre ne vote pas.",
    )
    withdrawal_article = make_article_field(" des liens d’intérêts")

    remote_attendance = models.BooleanField(
        "présence à distance admise",
        default=False,
        help_text="Les participants à distance comptent dans le quorum.",
    )
    remote_voting = models.BooleanField("vote électronique à distance admis", default=False)
    remote_article = make_article_field(" de la participation à distance")

    advance_voting = models.BooleanField(
        "vote par correspondance admis",
        default=False,
        help_text="Les membres peuvent voter les résolutions avant la séance, depuis leur convocation.",
    )
    advance_article = make_article_field(" du vote par correspondance")

    speaking_slot = models.BooleanField(
        "temps de parole des associations de patients",
        default=True,
        help_text="Cochez pour l’exiger à chaque séance, comme le prévoit la circulaire 2007/357.",
    )
    speaking_article = make_article_field(" du temps de parole")

    weights_article = make_article_field(" du nombre de voix")
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    #: Annotated by `with_version_status()`.
    is_used: bool

    objects = RuleSetQuerySet.as_manager()

    class Meta:
        verbose_name = "version des règles"
        verbose_name_plural = "règles des instances"
        ordering = ["body", "-version"]
        permissions = [("adopt_ruleset", "Adopter version des règles")]
        constraints = [
            models.UniqueConstraint(fields=["body", "version"], name="rule_set_version_once"),
            models.UniqueConstraint(
                fields=["body", "effective_on"],
                name="rule_set_one_a_day",
                violation_error_message="Une autre version entre en vigueur ce jour-là.",
            ),
            models.UniqueConstraint(
                fields=["body"],
                condition=Q(effective_on__isnull=True),
                name="rule_set_one_draft_per_body",
                violation_error_message="Une version est déjà en préparation.",
            ),
        ]

    def __str__(self) -> str:
        return f"Règles de l’instance « {self.body.short_name} », version {self.version}"

    @property
    def adopted(self) -> bool:
        return self.effective_on is not None

    @property
    def proxy_rule(self) -> ProxyRule:
        return ProxyRule(self.proxy_cap, self.proxies_same_college)

    @property
    def takes_blank_proxies(self) -> bool:
        return self.blank_proxies != self.BlankProxies.REFUSED

    @property
    def takes_delegates(self) -> bool:
        """Whether a member may send a delegate. A seat is personal, so only an assembly takes them."""
        return self.allows_delegates and self.body.is_assembly

    @property
    def callers(self) -> RequiredFraction | None:
        """Return the share of the members that can call a meeting, or None if members cannot call one."""
        share = RequiredFraction(self.callers_numerator, self.callers_denominator, self.callers_strict)
        return share if share else None

    def get_backoffice_url(self) -> str:
        return reverse("ruleset:inspect", args=[self.pk])


class DecisionRule(models.Model):
    """The quorum and the majority required for one regime (kind of decision) in a rule set."""

    class Regime(models.TextChoices):
        ORDINARY = "ordinary", "Décisions ordinaires"
        EXTRAORDINARY = "extraordinary", "Décisions extraordinaires"
        DISSOLUTION = "dissolution", "Dissolution"

    class QuorumBase(models.TextChoices):
        MEMBERS = "heads", "des membres ayant voix délibérative"
        VOTES = "voices", "des voix"

    rule_set = models.ForeignKey(
        RuleSet, models.CASCADE, related_name="decision_rules", verbose_name="version des règles"
    )
    regime = models.CharField("régime", max_length=15, choices=Regime)

    quorum_numerator = models.PositiveSmallIntegerField("quorum", default=1, help_text="0 : aucun.")
    quorum_denominator = models.PositiveSmallIntegerField("sur", default=4, validators=[MinValueValidator(1)])
    quorum_strict = make_strict_field()
    quorum_base = models.CharField(
        "quorum calculé sur la part", max_length=8, choices=QuorumBase, default=QuorumBase.MEMBERS
    )
    quorum_in_person = models.BooleanField("quorum compté sans les pouvoirs", default=False)
    quorum_per_college = models.BooleanField(
        "quorum atteint dans chaque collège", default=False, help_text="En plus du quorum d’ensemble."
    )
    second_numerator = models.PositiveSmallIntegerField(
        "quorum sur seconde convocation", default=0, help_text="0 : aucun."
    )
    second_denominator = models.PositiveSmallIntegerField("sur", default=1, validators=[MinValueValidator(1)])
    second_strict = make_strict_field()
    second_call_days = models.PositiveSmallIntegerField(
        "délai minimal avant la seconde séance, en jours", default=15, validators=[MaxValueValidator(365)]
    )
    quorum_article = make_article_field(" du quorum")

    majority_numerator = models.PositiveSmallIntegerField("majorité", default=1)
    majority_denominator = models.PositiveSmallIntegerField(
        "sur", default=2, validators=[MinValueValidator(1)]
    )
    majority_strict = models.BooleanField("plus que cette part", default=True)
    majority_base = models.CharField(
        "majorité calculée sur", max_length=12, choices=MajorityBase, default=MajorityBase.CAST
    )
    majority_article = make_article_field(" de la majorité")

    class Meta:
        verbose_name = "règle de décision"
        verbose_name_plural = "règles de décision"
        ordering = ["rule_set", "id"]
        constraints = [
            models.UniqueConstraint(fields=["rule_set", "regime"], name="decision_rule_once_per_regime"),
            models.CheckConstraint(
                condition=Q(quorum_numerator__lte=F("quorum_denominator"))
                & Q(second_numerator__lte=F("second_denominator")),
                name="decision_rule_quorum_is_a_part",
                violation_error_message="Le quorum ne peut pas dépasser 100 %%.",
            ),
            models.CheckConstraint(
                condition=Q(majority_numerator__lte=F("majority_denominator")),
                name="decision_rule_majority_is_a_part",
                violation_error_message="La majorité ne peut pas dépasser 100 %%.",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.get_regime_display()}, {self.rule_set}"

    def quorum_rule(self, *, second_call: bool = False) -> QuorumRule:
        """Return the quorum rule for a meeting on first or second call.

        A second call has no quorum per college: its purpose is to stop an absent college from blocking the
        others.
        """
        first = RequiredFraction(self.quorum_numerator, self.quorum_denominator, self.quorum_strict)
        second = RequiredFraction(self.second_numerator, self.second_denominator, self.second_strict)
        return QuorumRule(
            second if second_call else first,
            by_weight=self.quorum_base == self.QuorumBase.VOTES,
            per_college=self.quorum_per_college and not second_call,
            second_call=second_call,
            in_person=self.quorum_in_person,
            article=self.quorum_article,
        )

    @property
    def majority_rule(self) -> MajorityRule:
        share = RequiredFraction(self.majority_numerator, self.majority_denominator, self.majority_strict)
        return MajorityRule(share, self.majority_base)


class CollegeVoteWeight(models.Model):
    """The number of votes of each member of a college in a rule set. Zero means advisory only."""

    rule_set = models.ForeignKey(
        RuleSet, models.CASCADE, related_name="college_weights", verbose_name="version des règles"
    )
    college = models.ForeignKey(College, models.PROTECT, related_name="+", verbose_name="collège")
    vote_weight = models.PositiveSmallIntegerField(
        "voix par membre", default=1, help_text="0 : voix consultative."
    )

    class Meta:
        verbose_name = "voix d’un collège"
        verbose_name_plural = "voix des collèges"
        ordering = ["rule_set", "college__order", "id"]
        constraints = [
            models.UniqueConstraint(fields=["rule_set", "college"], name="college_weight_once_per_rule_set")
        ]

    def __str__(self) -> str:
        return f"{self.college} : {self.vote_weight}"


class TypeVoteWeightManager(models.Manager["TypeVoteWeight"]):
    """A manager that also selects the organisation type, whose name appears in the text of the rules."""

    def get_queryset(self) -> models.QuerySet[TypeVoteWeight]:
        return super().get_queryset().select_related("type")


class TypeVoteWeight(models.Model):
    """The number of votes of each member of an organisation type. It overrides that of a voting college."""

    rule_set = models.ForeignKey(
        RuleSet, models.CASCADE, related_name="type_weights", verbose_name="version des règles"
    )
    type = models.ForeignKey(
        OrganisationType, models.PROTECT, related_name="+", verbose_name="type d’organisation"
    )
    vote_weight = models.PositiveSmallIntegerField("voix par membre")

    objects = TypeVoteWeightManager()

    class Meta:
        verbose_name = "voix d’un type d’organisation"
        verbose_name_plural = "voix des types d’organisation"
        ordering = ["rule_set", "type__order", "id"]
        constraints = [
            models.UniqueConstraint(fields=["rule_set", "type"], name="type_weight_once_per_rule_set")
        ]

    def __str__(self) -> str:
        return f"{self.type} : {self.vote_weight}"
