"""Draft texts required by law, for editors to complete (see cms/site/pages/editing/placeholders.py).

Sources: LCEN (loi 2004-575, art. 1-1) for the legal notice; GDPR art. 13 and loi 78-17 for personal data;
decree 2019-768 and the RGAA 4.1 model statement for accessibility.
"""

LEGAL_NOTICE = """
<h2>Éditeur</h2>
<p>[nom du réseau], [forme juridique du réseau].</p>
<p>[adresse postale du réseau]</p>
<p>Téléphone : [téléphone du réseau]. E-mail : [adresse e-mail du réseau].</p>
<p>Directeur de la publication : [à compléter : nom et fonction].</p>
<h2>Hébergement</h2>
<p>[à compléter : nom, adresse et téléphone de l’hébergeur, et sa certification pour les données de
santé s’il en a une]</p>
<h2>Réutilisation</h2>
<p>Les textes de ce site peuvent être cités avec leur source et leur date. Les photographies et les
documents restent la propriété de leurs auteurs.</p>
<h2>Limites</h2>
<p>L’information donnée ici ne remplace pas l’avis d’un médecin. Chaque référentiel porte sa date et
celle de sa prochaine révision.</p>
"""

PRIVACY_POLICY = """
<h2>Responsable du traitement</h2>
<p>[nom du réseau]. Délégué à la protection des données : [à compléter : nom ou fonction, adresse].
E-mail : [adresse e-mail du réseau].</p>
<h2>Quand vous lisez ce site</h2>
<p>Le site ne dépose pas de traceur et n’appelle aucun autre site. Un visiteur qui ne se connecte pas
n’y laisse rien qui permette de le reconnaître. Pour bloquer les robots, les envois de formulaires
sont comptés pendant un jour sous une forme qui ne permet pas de retrouver l’adresse.</p>
<h2>Quand vous nous écrivez</h2>
<p>Les réponses aux formulaires servent à vous répondre, sur le fondement de l’intérêt légitime du
réseau. Seules les personnes qui en ont la charge les lisent. Elles sont effacées après douze mois au
plus.</p>
<h2>Données de santé</h2>
<p>Ce site ne collecte aucune donnée de patient. N’en saisissez pas dans les formulaires.</p>
<h2>Vos droits</h2>
<p>Accès, rectification, effacement, limitation, opposition : écrivez à [adresse e-mail du réseau]. Avec
un compte, « Mon espace » montre vos données et permet d’en demander l’effacement. Sans réponse
satisfaisante, vous pouvez saisir la Commission nationale de l’informatique et des libertés (cnil.fr).</p>
"""

ACCESSIBILITY_STATEMENT = """
<p>[nom du réseau] s’engage à rendre ce site accessible, conformément à l’article 47 de la loi 2005-102
du 11 février 2005.</p>
<h2>État de conformité</h2>
<p>Ce site est <b>non conforme</b> avec le référentiel général d’amélioration de l’accessibilité
(RGAA), version 4.1, en l’absence d’audit de conformité en cours de validité.</p>
<h2>Résultats des contrôles</h2>
<p>À chaque version du logiciel, des contrôles automatiques vérifient, pour les pages qu’il produit :</p>
{checked}
<p>Mesuré le {measured_on} sur {measured_pages} pages d’un site de démonstration, une de chaque type :
accessibilité selon Lighthouse {lighthouse}, {accessibility} sur 100 au moins ; validateur du W3C
(version {validator}), {errors}. Les pages propres à ce réseau n’en font pas partie.</p>
<p>Ces contrôles couvrent une partie de ce que demande le RGAA et ne remplacent pas un audit. N’ont pas été
testés :</p>
{untried}
<h2>Contenus non accessibles</h2>
<h3>Non-conformités</h3>
<ul>
<li>Images : {images}</li>
<li>Vidéos : {videos} Une vidéo hébergée ici ne peut être publiée sans sa transcription.</li>
<li>Documents : le balisage des fichiers PDF et bureautiques mis en ligne n’est pas vérifié.</li>
<li>Autres défauts : [à compléter : ce que vos lecteurs vous ont signalé ; si rien ne l’a été,
écrivez « aucun signalé à ce jour »]</li>
</ul>
<h3>Dérogations pour charge disproportionnée</h3>
<p>Aucune.</p>
<h3>Contenus non soumis à l’obligation d’accessibilité</h3>
<p>La carte interactive, qui a une liste équivalente sur la même page.</p>
<h2>Établissement de cette déclaration</h2>
<p>Déclaration établie le {today}. Technologies : HTML, CSS, SVG, JavaScript sans lequel tout
fonctionne, la carte exceptée. Outils : axe, Lighthouse, validateur du W3C, dans le
navigateur Chromium, à 1 280 et à 320 pixels. Aucune page propre à ce site n’a encore été
auditée.</p>
<h2>Retour d’information et contact</h2>
<p>Un contenu ou un service ne vous est pas accessible ? Écrivez à [adresse e-mail du réseau]
ou téléphonez au [téléphone du réseau] : nous vous orientons vers une solution ou vous envoyons le
contenu sous une autre forme.</p>
<h2>Voies de recours</h2>
<p>Vous avez signalé un défaut et n’avez pas eu de réponse satisfaisante ? Vous pouvez écrire au
Défenseur des droits (formulaire.defenseurdesdroits.fr), contacter son délégué dans votre département,
ou écrire, sans affranchir, à : Défenseur des droits, Libre réponse 71120, 75342 Paris
CEDEX 07.</p>
"""
