"""Word lists for facility names and addresses, written as in the registers: upper case, without accents."""

import re

from association.records.names import normalize_for_search, normalize_with_homoglyphs

#: Matches the separator between initials, so that « C.H.U. », « C. H. U. » and « C H U » all become « CHU ».
#: The « d » of « C.H. d’Albi » is not an initial.
INITIALS_SEPARATOR_PATTERN = re.compile(r"\b(\w)[. ]+(?=[^\W\d_]\b(?!['’]))")


def normalise_organisation_name(name: str) -> str:
    """Return a name in the form used for comparisons: lower case, without accents, with initials joined."""
    return normalize_with_homoglyphs(INITIALS_SEPARATOR_PATTERN.sub(r"\1", name))


def to_word_set(text: str) -> frozenset[str]:
    return frozenset(text.split())


#: Health-sector acronyms that stay in capitals although they could be read as words.
ACRONYMS = to_word_set("""
APJA ARS ASM ASP ATIR CAMSP CATTP CCA CCAS CCMPPA CEGIDD CH CHI CHIC CHIVAL CHR CHRU CHS CHU CIC
CLAT CLCC CMP CMPEA CMPP COS CRF CSAPA CSSR EHPAD EPSM ESPIC ESS GCS GHT GIE HAD HAS HDJ HIA HJ HL
IME IRM ITEP IUCT MAO MGEN MSA MSP PASA PIG PIJ SA SAMU SARL SAS SDIS SIDA SMR SMUR SSIAD SSR UAP
UGECAM UHSA UMD URPS USLD USP USSAP
""")

#: Articles, prepositions and conjunctions, which are lower case inside a name.
LINKING_WORDS = to_word_set("""
A AU AUX CONTRE D DE DES DU EN ET L LA LE LES LEZ OU PAR POUR SOUS SUR S
""")

#: Common nouns and adjectives that describe a facility, which are lower case inside a name.
COMMON_WORDS = to_word_set("""
ACCUEIL ADMISSION ADOLESCENT ADOLESCENTS ADULTE ADULTES AGEES ALCOOLIQUES AMBULATOIRE AMBULATOIRES
ANNEXE ANTENNE ANTI BIOLOGIE CANCER CANCEROLOGIE CARDIO CARDIOLOGIE CENTRE CENTRES CHIRURGICAL
CHIRURGICALE CHIRURGIE CLINIQUE COMMUNAL COMPLETE CONSULTATION CONSULTATIONS CONVALESCENCE CURE DEPART
DEPARTEMENTAL DEPISTAGE DIALYSE DIETETIQUE DOMICILE DUREE EDUCATION ENFANT ENFANTS EQUIPE ETABLISSEMENT
ETABLISSEMENTS EX FAMILIAL FAMILIALE FERME FONCTIONNELLE FORME FRANCAISE GENERALE GERIATRIE GERIATRIQUE
GERONTO GERONTOLOGIE GERONTOLOGIQUE GRATUIT GROUPE GROUPEMENT HEPATITES HOPITAL HOPITAUX HOSPIT
HOSPITALIER HOSPITALIERE HOSPITALISATION INFANTO INFIRMIER INFIRMIERS INFORMATION INSTITUT INTERCOMMUNAL
JEUNES JOUR JUVENILE LABORATOIRE LOCAL LONG LONGUE LUTTE LUTTES MAISON MEDECINE MEDICAL MEDICALE
MEDICALISE MEDICO MENTALE MERE MOBILE MODULE MOYEN MUTUALISTE NEUROLOGIE NEUROLOGIQUE NUIT ONCOLOGIE
ORIENTATION ORIENTE PALLIATIFS PATIENTS PEDIATRIE PEDIATRIQUE PEDOPSYCHIATRIE PENITENTIERE PERSONNES
PETITS PHYSIQUE PLACEMENT PLANIFICATION PLATE PNEUMOLOGIE POLE POLYCLINIQUE POST PRIVE PRIVEE PSY
PSYCHIATRIE PSYCHIATRIQUE PSYCHO PSYCHOLOGIQUE PSYCHOTHERAPIQUE PUBLIQUE RADIOTHERAPIE READAPTATION
REEDUCATION REGIONAL REGIONALE REHABILITATION REPOS RESIDENCE SANITAIRE SANTE SECTEUR SECTORISATION
SEJOUR SERVICE SIEGE SITE SOINS SPECIALISE SPECIALISEE SPECIALISES SUITE TARIFICATION TERRITOIRE
THERAPEUTIQUE THERMALE TRAITEMENT TUBERCULEUSE UNITE UNITES UNIVERSITAIRE URBAIN URGENCES VOCATION
""")

#: The spelling of the usual words of a facility's name whose accents the registers leave out.
ACCENTED_WORDS = {
    normalize_for_search(word).upper(): word
    for word in to_word_set("""
âgées cancérologie château complète départemental dépistage diététique durée éducation équipe
établissement établissements française général générale gériatrie gériatrique géronto gérontologie
gérontologique hépatites hôpital hôpitaux hospitalière hôtel juvénile médecine médical médicale
médicalisé médico mère pédiatrie pédiatrique pédopsychiatrie pôle privé privée psychothérapique
radiothérapie réadaptation rééducation régional régionale réhabilitation résidence santé séjour siège
spécialisé spécialisée spécialisés thérapeutique unité unités
""")
}

#: Street types, which are lower case after the house number.
STREET_WORDS = to_word_set("""
ALLEE ALLEES AVENUE BIS BOULEVARD CHEMIN COURS DIT ESPLANADE FAUBOURG IMPASSE LIEU MONTEE PASSAGE
PLACE POINT PROMENADE QUAI ROND ROUTE RUE SENTIER SQUARE TER TRAVERSE VOIE
""")

#: Postal sorting codes and types of business park, which stay in capitals in an address.
POSTAL_ACRONYMS = to_word_set("""
BP CRS CS LD TSA ZA ZAC ZAE ZI ZUP
""")

#: Abbreviated words that would otherwise be mistaken for acronyms, usually because they have no vowel.
ABBREVIATIONS = to_word_set("""
CTRE DR ME MGR MR PR ST STE STS
""")
