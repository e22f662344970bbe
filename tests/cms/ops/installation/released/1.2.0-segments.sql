INSERT INTO audiences_contact ("id", "address", "name", "organisation", "kind", "source", "known_since", "search_text", "updated_at", "custom_values") VALUES
(900001, 'presse@segments.invalid', '', '', 'press', 'Congrès', '2027-01-09', ' presse@segments.invalid', '2027-01-09 22:52:01.386371', '{}'),
(900002, 'partenaire@segments.invalid', '', '', 'partner', 'Congrès', '2027-01-09', ' partenaire@segments.invalid', '2027-01-09 22:52:01.393972', '{"custom_900015": "oui"}'),
(900003, 'lecteur@segments.invalid', '', '', 'reader', 'Congrès', '2027-01-09', ' lecteur@segments.invalid', '2027-01-09 22:52:01.401988', '{}'),
(900004, 'lecteur-etiquete@segments.invalid', '', '', 'reader', 'Congrès', '2027-01-09', ' lecteur-etiquete@segments.invalid', '2027-01-09 22:52:01.406029', '{"custom_900015": "oui"}'),
(900005, 'p3@segments.invalid', '', '', 'press', 'Congrès', '2027-01-09', ' p3@segments.invalid', '2027-01-09 22:52:01.413899', '{}'),
(900006, 'p6@segments.invalid', '', '', 'other', 'Congrès', '2027-01-09', ' p6@segments.invalid', '2027-01-09 22:52:01.417305', '{"custom_900016": "oui"}'),
(900007, 'p12@segments.invalid', '', '', 'reader', 'Congrès', '2027-01-09', ' p12@segments.invalid', '2027-01-09 22:52:01.425982', '{}'),
(900008, 'desinscrit@segments.invalid', '', '', 'press', 'Congrès', '2027-01-09', ' desinscrit@segments.invalid', '2027-01-09 22:52:01.429969', '{}');
INSERT INTO audiences_segment ("id", "name", "lines", "contacts", "updated_at", "changed_by_id") VALUES
(900001, 'profession', '[{"join": "and", "is": "profession", "of": ["900001", "900002"]}]', '[]', '2027-01-09 22:52:01.522439', 900001),
(900002, 'except profession', '[{"join": "except", "is": "profession", "of": ["900001", "900002"]}]', '["press"]', '2027-01-09 22:52:01.829214', 900001),
(900003, 'specialty', '[{"join": "and", "is": "specialty", "of": ["900001"]}]', '[]', '2027-01-09 22:52:02.147860', 900001),
(900004, 'except specialty', '[{"join": "except", "is": "specialty", "of": ["900001"]}]', '["press"]', '2027-01-09 22:52:02.406275', 900001),
(900005, 'department', '[{"join": "and", "is": "department", "of": ["31"]}]', '[]', '2027-01-09 22:52:02.751927', 900001),
(900006, 'except department', '[{"join": "except", "is": "department", "of": ["31"]}]', '["press"]', '2027-01-09 22:52:03.032418', 900001),
(900007, 'college', '[{"join": "and", "is": "college", "of": ["900001"]}]', '[]', '2027-01-09 22:52:03.378938', 900001),
(900008, 'except college', '[{"join": "except", "is": "college", "of": ["900001"]}]', '["press"]', '2027-01-09 22:52:03.681050', 900001),
(900009, 'organisation', '[{"join": "and", "is": "organisation", "of": ["900001"]}]', '[]', '2027-01-09 22:52:04.090529', 900001),
(900010, 'except organisation', '[{"join": "except", "is": "organisation", "of": ["900001"]}]', '["press"]', '2027-01-09 22:52:04.451144', 900001),
(900011, 'organisation_type', '[{"join": "and", "is": "organisation_type", "of": ["900002"]}]', '[]', '2027-01-09 22:52:04.874800', 900001),
(900012, 'except organisation_type', '[{"join": "except", "is": "organisation_type", "of": ["900002"]}]', '["press"]', '2027-01-09 22:52:05.120898', 900001),
(900013, 'group', '[{"join": "and", "is": "group", "of": ["900001", "900002"]}]', '[]', '2027-01-09 22:52:05.445119', 900001),
(900014, 'except group', '[{"join": "except", "is": "group", "of": ["900001", "900002"]}]', '["press"]', '2027-01-09 22:52:05.740589', 900001),
(900015, 'led_group', '[{"join": "and", "is": "led_group", "of": ["900001"]}]', '[]', '2027-01-09 22:52:06.148034', 900001),
(900016, 'except led_group', '[{"join": "except", "is": "led_group", "of": ["900001"]}]', '["press"]', '2027-01-09 22:52:06.432506', 900001),
(900017, 'group_role', '[{"join": "and", "is": "group_role", "of": ["guest", "patient"]}]', '[]', '2027-01-09 22:52:06.820567', 900001),
(900018, 'except group_role', '[{"join": "except", "is": "group_role", "of": ["guest", "patient"]}]', '["press"]', '2027-01-09 22:52:07.068378', 900001),
(900019, 'body', '[{"join": "and", "is": "body", "of": ["2"]}]', '[]', '2027-01-09 22:52:07.338766', 900001),
(900020, 'except body', '[{"join": "except", "is": "body", "of": ["2"]}]', '["press"]', '2027-01-09 22:52:07.531163', 900001),
(900021, 'course', '[{"join": "and", "is": "course", "of": ["1"]}]', '[]', '2027-01-09 22:52:07.934874', 900001),
(900022, 'except course', '[{"join": "except", "is": "course", "of": ["1"]}]', '["press"]', '2027-01-09 22:52:08.168235', 900001),
(900023, 'letter', '[{"join": "and", "is": "letter", "of": ["900002", "900003"]}]', '[]', '2027-01-09 22:52:08.534434', 900001),
(900024, 'except letter', '[{"join": "except", "is": "letter", "of": ["900002", "900003"]}]', '["press"]', '2027-01-09 22:52:09.101474', 900001),
(900025, 'consent', '[{"join": "and", "is": "consent", "of": ["newsletters"]}]', '[]', '2027-01-09 22:52:09.861286', 900001),
(900026, 'except consent', '[{"join": "except", "is": "consent", "of": ["newsletters"]}]', '["press"]', '2027-01-09 22:52:10.188008', 900001),
(900027, 'person_tag', '[{"join": "and", "is": "person_tag", "of": ["custom_900011", "custom_900012"]}]', '[]', '2027-01-09 22:52:10.604131', 900001),
(900028, 'except person_tag', '[{"join": "except", "is": "person_tag", "of": ["custom_900011", "custom_900012"]}]', '["press"]', '2027-01-09 22:52:11.199876', 900001),
(900029, 'organisation_tag', '[{"join": "and", "is": "organisation_tag", "of": ["custom_900013"]}]', '[]', '2027-01-09 22:52:11.854579', 900001),
(900030, 'except organisation_tag', '[{"join": "except", "is": "organisation_tag", "of": ["custom_900013"]}]', '["press"]', '2027-01-09 22:52:12.604425', 900001),
(900031, 'person text', '[{"join": "and", "is": "custom_900001", "of": ["Nord"]}]', '[]', '2027-01-09 22:52:13.493423', 900001),
(900032, 'except person text', '[{"join": "except", "is": "custom_900001", "of": ["Nord"]}]', '["press"]', '2027-01-09 22:52:13.939239', 900001),
(900033, 'person number', '[{"join": "and", "is": "custom_900002", "of": ["12"]}]', '[]', '2027-01-09 22:52:14.549615', 900001),
(900034, 'except person number', '[{"join": "except", "is": "custom_900002", "of": ["12"]}]', '["press"]', '2027-01-09 22:52:15.022633', 900001),
(900035, 'person date', '[{"join": "and", "is": "custom_900003", "of": ["2024-03-01"]}]', '[]', '2027-01-09 22:52:15.552481', 900001),
(900036, 'except person date', '[{"join": "except", "is": "custom_900003", "of": ["2024-03-01"]}]', '["press"]', '2027-01-09 22:52:16.037451', 900001),
(900037, 'person yes_no', '[{"join": "and", "is": "custom_900004", "of": ["oui"]}]', '[]', '2027-01-09 22:52:16.726426', 900001),
(900038, 'except person yes_no', '[{"join": "except", "is": "custom_900004", "of": ["oui"]}]', '["press"]', '2027-01-09 22:52:17.205791', 900001),
(900039, 'person choice', '[{"join": "and", "is": "custom_900005", "of": ["A"]}]', '[]', '2027-01-09 22:52:17.873214', 900001),
(900040, 'except person choice', '[{"join": "except", "is": "custom_900005", "of": ["A"]}]', '["press"]', '2027-01-09 22:52:18.457233', 900001),
(900041, 'organisation text', '[{"join": "and", "is": "custom_900006", "of": ["Nord"]}]', '[]', '2027-01-09 22:52:19.068989', 900001),
(900042, 'except organisation text', '[{"join": "except", "is": "custom_900006", "of": ["Nord"]}]', '["press"]', '2027-01-09 22:52:19.559961', 900001),
(900043, 'organisation number', '[{"join": "and", "is": "custom_900007", "of": ["12"]}]', '[]', '2027-01-09 22:52:20.252896', 900001),
(900044, 'except organisation number', '[{"join": "except", "is": "custom_900007", "of": ["12"]}]', '["press"]', '2027-01-09 22:52:20.745283', 900001),
(900045, 'organisation date', '[{"join": "and", "is": "custom_900008", "of": ["2024-03-01"]}]', '[]', '2027-01-09 22:52:21.400287', 900001),
(900046, 'except organisation date', '[{"join": "except", "is": "custom_900008", "of": ["2024-03-01"]}]', '["press"]', '2027-01-09 22:52:21.895085', 900001),
(900047, 'organisation yes_no', '[{"join": "and", "is": "custom_900009", "of": ["oui"]}]', '[]', '2027-01-09 22:52:22.574475', 900001),
(900048, 'except organisation yes_no', '[{"join": "except", "is": "custom_900009", "of": ["oui"]}]', '["press"]', '2027-01-09 22:52:23.025299', 900001),
(900049, 'organisation choice', '[{"join": "and", "is": "custom_900010", "of": ["A"]}]', '[]', '2027-01-09 22:52:23.641375', 900001),
(900050, 'except organisation choice', '[{"join": "except", "is": "custom_900010", "of": ["A"]}]', '["press"]', '2027-01-09 22:52:24.107882', 900001),
(900051, 'and', '[{"join": "and", "is": "profession", "of": ["900001"]}, {"join": "and", "is": "department", "of": ["30", "31"]}]', '[]', '2027-01-09 22:52:24.717240', 900001),
(900052, 'or', '[{"join": "and", "is": "group", "of": ["900001"]}, {"join": "and", "is": "specialty", "of": ["900001", "900002"]}, {"join": "or", "is": "body", "of": ["2"]}, {"join": "or", "is": "profession", "of": ["900002"]}]', '[]', '2027-01-09 22:52:25.162958', 900001),
(900053, 'and or except', '[{"join": "and", "is": "profession", "of": ["900001"]}, {"join": "and", "is": "college", "of": ["900001", "900002"]}, {"join": "or", "is": "person_tag", "of": ["custom_900011"]}, {"join": "except", "is": "led_group", "of": ["900001", "900002"]}, {"join": "except", "is": "department", "of": ["34"]}]', '["partner", "custom_900016"]', '2027-01-09 22:52:25.799895', 900001),
(900054, 'staff and declared', '[{"join": "and", "is": "group", "of": ["900001", "900002"]}, {"join": "and", "is": "profession", "of": ["900001", "900002", "900003"]}]', '[]', '2027-01-09 22:52:26.767872', 900001),
(900055, 'staff except declared', '[{"join": "and", "is": "group", "of": ["900001", "900002"]}, {"join": "except", "is": "profession", "of": ["900002"]}]', '[]', '2027-01-09 22:52:27.270291', 900001),
(900056, 'retired value', '[{"join": "and", "is": "profession", "of": ["900003"]}]', '[]', '2027-01-09 22:52:27.690641', 900001),
(900057, 'site', '[{"join": "and", "is": "organisation", "of": ["900004"]}]', '[]', '2027-01-09 22:52:28.088293', 900001),
(900058, 'unused text', '[{"join": "and", "is": "custom_900001", "of": ["Sud", "Nord-Est"]}]', '[]', '2027-01-09 22:52:28.627764', 900001),
(900059, 'contacts only', '[]', '["press", "other", "custom_900015"]', '2027-01-09 22:52:29.103733', 900001),
(900060, 'empty', '[]', '[]', '2027-01-09 22:52:29.451620', 900001),
(900061, 'deleted contact tag', '[]', '["partner", "custom_999"]', '2027-01-09 22:52:29.764532', 900001),
(900062, 'deleted group', '[{"join": "and", "is": "profession", "of": ["900001"]}, {"join": "except", "is": "group", "of": ["999999"]}]', '["press"]', '2027-01-09 22:52:30.109077', 900001),
(900063, 'deleted choice', '[{"join": "and", "is": "custom_900005", "of": ["A", "Z"]}]', '[]', '2027-01-09 22:52:30.314932', 900001),
(900064, 'deleted tag', '[{"join": "and", "is": "person_tag", "of": ["custom_900011", "custom_999"]}]', '[]', '2027-01-09 22:52:30.452051', 900001);
INSERT INTO audiences_subscriptionpreference ("id", "is_subscribed", "source", "at", "proof", "contact_id", "newsletter_id", "person_id", "recorded_by_id") VALUES
(900001, TRUE, 'link', '2025-01-01 01:00:00', '{}', NULL, 900002, 900006, NULL),
(900002, TRUE, 'link', '2025-01-01 01:00:00', '{}', NULL, 900002, 900008, NULL),
(900003, FALSE, 'link', '2025-01-01 02:00:00', '{}', NULL, 900002, 900008, NULL),
(900004, FALSE, 'link', '2025-01-01 01:00:00', '{}', NULL, 900001, 900012, NULL),
(900005, TRUE, 'link', '2025-01-01 01:00:00', '{}', NULL, 900002, 900014, NULL),
(900006, FALSE, 'link', '2025-01-01 02:00:00', '{}', NULL, NULL, 900014, NULL),
(900007, TRUE, 'link', '2025-01-01 01:00:00', '{}', 900007, 900002, NULL, NULL),
(900008, TRUE, 'link', '2025-01-01 01:00:00', '{}', 900003, 900002, NULL, NULL),
(900009, FALSE, 'link', '2025-01-01 01:00:00', '{}', 900008, NULL, NULL, NULL),
(900010, TRUE, 'staff', '2025-01-01 01:00:00', '{}', NULL, 900003, 900010, NULL),
(900011, TRUE, 'link', '2025-01-01 01:00:00', '{"only_accepts": true}', NULL, 900003, 900011, NULL);
INSERT INTO custom_fields_customfield ("id", "label", "target", "kind", "choices") VALUES
(900001, 'Champ text', 'people.person', 'text', '[]'),
(900002, 'Champ number', 'people.person', 'number', '[]'),
(900003, 'Champ date', 'people.person', 'date', '[]'),
(900004, 'Champ yes_no', 'people.person', 'yes_no', '[]'),
(900005, 'Champ choice', 'people.person', 'choice', '[["A", "Alpha"], ["B", "B\u00eata"]]'),
(900006, 'Champ text', 'organisations.organisation', 'text', '[]'),
(900007, 'Champ number', 'organisations.organisation', 'number', '[]'),
(900008, 'Champ date', 'organisations.organisation', 'date', '[]'),
(900009, 'Champ yes_no', 'organisations.organisation', 'yes_no', '[]'),
(900010, 'Champ choice', 'organisations.organisation', 'choice', '[["A", "Alpha"], ["B", "B\u00eata"]]'),
(900011, 'Étiquette 1', 'people.person', 'tag', '[]'),
(900012, 'Étiquette 2', 'people.person', 'tag', '[]'),
(900013, 'Étiquette 1', 'organisations.organisation', 'tag', '[]'),
(900014, 'Étiquette 2', 'organisations.organisation', 'tag', '[]'),
(900015, 'Étiquette 1', 'audiences.contact', 'tag', '[]'),
(900016, 'Étiquette 2', 'audiences.contact', 'tag', '[]');
INSERT INTO governance_mandate ("id", "start_on", "end_on", "kind", "origin", "decision", "end_reason", "updated_at", "organisation_id", "person_id", "seat_id", "renewal_year") VALUES
(900001, '2022-01-03', NULL, 'holder', 'election', 'CANARI décision', '', '2027-01-09 22:52:01.175562', NULL, 900002, 900001, NULL),
(900002, '2022-01-03', NULL, 'holder', 'election', 'CANARI décision', '', '2027-01-09 22:52:01.217114', NULL, 900005, 900002, NULL),
(900003, '2022-01-03', '2024-01-01', 'holder', 'election', 'CANARI décision', 'term', '2027-01-09 22:52:01.259516', NULL, 900006, 900003, NULL);
INSERT INTO governance_seat ("id", "start_on", "end_on", "label", "office", "office_changed_on", "has_vote", "for_general_practitioner", "order", "body_id", "college_id") VALUES
(900001, '2022-01-03', NULL, 'Siège des segments 1', '', NULL, TRUE, FALSE, 1, 2, NULL),
(900002, '2022-01-03', NULL, 'Siège des segments 4', '', NULL, TRUE, FALSE, 1, 2, NULL),
(900003, '2022-01-03', NULL, 'Siège des segments 5', '', NULL, TRUE, FALSE, 1, 2, NULL);
INSERT INTO groups_grouprole ("id", "start_on", "end_on", "role", "decision", "source", "updated_at", "organisation_id", "person_id", "group_id") VALUES
(900001, '2022-01-03', NULL, 'lead', '', '', '2027-01-09 22:52:00.317967', NULL, 900001, 900001),
(900002, '2022-01-03', NULL, 'member', '', '', '2027-01-09 22:52:00.386457', NULL, 900002, 900002),
(900003, '2022-01-03', NULL, 'expert', '', '', '2027-01-09 22:52:00.482502', NULL, 900004, 900002),
(900004, '2022-01-03', NULL, 'patient', '', '', '2027-01-09 22:52:00.529930', NULL, 900005, 900001),
(900005, '2022-01-03', NULL, 'member', '', '', '2027-01-09 22:52:00.622434', NULL, 900007, 900001),
(900006, '2022-01-03', '2023-01-01', 'guest', '', '', '2027-01-09 22:52:00.695058', NULL, 900008, 900002),
(900007, '2022-01-03', NULL, 'patient', '', '', '2027-01-09 22:52:00.785864', NULL, 900010, 900002),
(900008, '2022-01-03', NULL, 'lead', '', '', '2027-01-09 22:52:00.859426', NULL, 900011, 900001),
(900009, '2022-01-03', NULL, 'guest', '', '', '2027-01-09 22:52:00.983165', NULL, 900013, 900001),
(900010, '2022-01-03', NULL, 'expert', '', '', '2027-01-09 22:52:01.055105', NULL, 900014, 900002);
INSERT INTO groups_statusperiod ("id", "start_on", "end_on", "status", "decision", "reason", "group_id") VALUES
(900001, '2020-01-01', NULL, 'active', '', '', 900001),
(900002, '2020-01-01', NULL, 'active', '', '', 900002);
INSERT INTO groups_workinggroup ("id", "shipped", "code", "name", "slug", "kind", "mission", "referral_guidance", "is_published", "order", "source", "updated_at", "date_poll_id", "tumour_site_id") VALUES
(900001, '{}', NULL, 'Groupe 0 des segments', 'segments-0', 'transversal', '', '', TRUE, 0, '', '2027-01-09 22:51:59.975890', NULL, NULL),
(900002, '{}', NULL, 'Groupe 1 des segments', 'segments-1', 'transversal', '', '', TRUE, 0, '', '2027-01-09 22:52:00.126040', NULL, NULL);
INSERT INTO issues_newsletter ("id", "name", "slug", "description", "cadence", "legal_basis", "sending_hours", "sender_name", "reply_to", "has_public_form", "in_use", "is_for_crises", "issue_template", "group_id", "picture_id") VALUES
(900001, 'Segments open', 'open', '', 'monthly', 'mission', 'any', '', 'a@exemple.invalid', TRUE, TRUE, FALSE, '[]', NULL, NULL),
(900002, 'Segments consent', 'consent', '', 'monthly', 'consent', 'any', '', 'a@exemple.invalid', TRUE, TRUE, FALSE, '[]', NULL, NULL),
(900003, 'Segments closed', 'closed', '', 'monthly', 'mission', 'any', '', 'a@exemple.invalid', FALSE, TRUE, FALSE, '[]', NULL, NULL);
INSERT INTO membership_college ("id", "name", "short_name", "slug", "order", "voting_right", "board_seats", "description", "in_use") VALUES
(900001, 'Collège 0 des segments', 'CS0', 'segments-0', 0, 'voting', 0, '', TRUE),
(900002, 'Collège 1 des segments', 'CS1', 'segments-1', 0, 'voting', 0, '', TRUE);
INSERT INTO membership_collegeperiod ("id", "start_on", "end_on", "decision", "college_id", "membership_id") VALUES
(900001, '2024-03-15', NULL, '', 900001, 900001),
(900002, '2024-03-15', NULL, '', 900002, 900002),
(900003, '2024-03-15', NULL, '', 900001, 900003);
INSERT INTO membership_membership ("id", "status", "active_from", "ended_on", "territorial_network", "created_at", "updated_at", "merged_into_id", "organisation_id", "signatures_waived") VALUES
(900001, 'active', '2024-03-15', NULL, '', '2027-01-09 22:51:59.862310', '2027-01-09 22:51:59.862339', NULL, 900001, FALSE),
(900002, 'active', '2024-03-15', NULL, '', '2027-01-09 22:51:59.904462', '2027-01-09 22:51:59.904491', NULL, 900002, FALSE),
(900003, 'candidate', '2024-03-15', NULL, '', '2027-01-09 22:51:59.957064', '2027-01-09 22:51:59.957102', NULL, 900003, FALSE);
INSERT INTO organisations_organisation ("id", "custom_values", "kind", "name", "display_name", "short_name", "finess", "siret", "rna", "sector", "cancer_status", "is_regional_referral_centre", "service_code", "order_number", "requires_service_code", "requires_order_number", "street", "address_extra", "postcode", "city", "latitude", "longitude", "phone", "email", "website", "closed_on", "suspended_from", "suspended_until", "source", "source_date", "notes", "manual_fields", "slug", "search_text", "created_at", "updated_at", "department_id", "type_id", "parent_id", "order_year") VALUES
(900001, '{"custom_900006": "Nord", "custom_900007": "12.5", "custom_900009": "oui", "custom_900010": "B", "custom_900013": "oui", "custom_900014": "oui"}', 'legal_entity', 'HOPITAL 0', 'Hôpital 0', '', NULL, NULL, NULL, 'unknown', 'unknown', FALSE, '', '', FALSE, FALSE, '', '', '31000', 'Toulouse', NULL, NULL, '', '', '', NULL, NULL, NULL, '', NULL, '', '[]', 'hopital-0', 'hopital 0 hopital 0 toulouse', '2027-01-09 22:51:53.832459', '2027-01-09 22:51:53.832513', '30', 900001, NULL, NULL),
(900002, '{"custom_900006": "Nord-Est", "custom_900008": "2024-03-01", "custom_900009": "non"}', 'legal_entity', 'HOPITAL 1', 'Hôpital 1', '', NULL, NULL, NULL, 'unknown', 'unknown', FALSE, '', '', FALSE, FALSE, '', '', '31000', 'Toulouse', NULL, NULL, '', '', '', NULL, NULL, NULL, '', NULL, '', '[]', 'hopital-1', 'hopital 1 hopital 1 toulouse', '2027-01-09 22:51:59.565336', '2027-01-09 22:51:59.565376', '31', 900002, NULL, NULL),
(900003, '{"custom_900007": "12", "custom_900008": "2025-06-30", "custom_900010": "A"}', 'legal_entity', 'HOPITAL 2', 'Hôpital 2', '', NULL, NULL, NULL, 'unknown', 'unknown', FALSE, '', '', FALSE, FALSE, '', '', '31000', 'Toulouse', NULL, NULL, '', '', '', NULL, NULL, NULL, '', NULL, '', '[]', 'hopital-2', 'hopital 2 hopital 2 toulouse', '2027-01-09 22:51:59.664152', '2027-01-09 22:51:59.664189', '34', 900001, NULL, NULL),
(900004, '{"custom_900006": "Nord-Est", "custom_900008": "2024-03-01", "custom_900009": "non", "custom_900014": "oui"}', 'site', 'SITE', 'Site', '', NULL, NULL, NULL, 'unknown', 'unknown', FALSE, '', '', FALSE, FALSE, '', '', '31000', 'Toulouse', NULL, NULL, '', '', '', NULL, NULL, NULL, '', NULL, '', '[]', 'site', 'site site toulouse', '2027-01-09 22:51:59.744609', '2027-01-09 22:51:59.744647', '31', NULL, 900001, NULL);
INSERT INTO organisations_organisationtype ("id", "shipped", "code", "label", "order", "in_use", "source", "family") VALUES
(900001, '{"label": "Centre hospitalier universitaire (CHU)", "family": "facility", "order": "10", "source": "Cat\u00e9gorie FINESS 101"}', 'segment-0', 'segment-0', 10, TRUE, 'segment-0', 'facility'),
(900002, '{"label": "Centre hospitalier universitaire (CHU)", "family": "facility", "order": "10", "source": "Cat\u00e9gorie FINESS 101"}', 'segment-1', 'segment-1', 10, TRUE, 'segment-1', 'facility');
INSERT INTO people_affiliation ("id", "start_on", "end_on", "function", "service", "practice_mode", "main", "confirmed_on", "source", "organisation_id", "person_id") VALUES
(900001, '2022-01-03', NULL, '', '', '', FALSE, NULL, '', 900001, 900001),
(900002, '2022-01-03', NULL, '', '', '', FALSE, NULL, '', 900002, 900002),
(900003, '2022-01-03', NULL, '', '', '', FALSE, NULL, '', 900003, 900003),
(900004, '2022-01-03', NULL, '', '', '', FALSE, NULL, '', 900004, 900004),
(900005, '2022-01-03', NULL, '', '', '', FALSE, NULL, '', 900001, 900006),
(900006, '2022-01-03', '2023-01-01', '', '', '', FALSE, NULL, '', 900002, 900007),
(900007, '2022-01-03', NULL, '', '', '', FALSE, NULL, '', 900003, 900008),
(900008, '2022-01-03', NULL, '', '', '', FALSE, NULL, '', 900004, 900009),
(900009, '2022-01-03', '2023-01-01', '', '', '', FALSE, NULL, '', 900001, 900011),
(900010, '2022-01-03', NULL, '', '', '', FALSE, NULL, '', 900002, 900012),
(900011, '2022-01-03', NULL, '', '', '', FALSE, NULL, '', 900003, 900013),
(900012, '2022-01-03', NULL, '', '', '', FALSE, NULL, '', 900004, 900014),
(900013, '2023-01-01', NULL, '', '', '', FALSE, NULL, '', 900002, 900001);
INSERT INTO people_consent ("id", "purpose", "given", "at", "source", "recorded_by_id", "text_id", "person_id") VALUES
(900001, 'newsletters', TRUE, '2025-01-01 00:00:00', 'space', NULL, 2, 900001),
(900002, 'surveys', TRUE, '2025-01-01 00:00:00', 'space', NULL, 3, 900001),
(900003, 'newsletters', TRUE, '2025-01-01 00:00:00', 'space', NULL, 2, 900002),
(900004, 'surveys', TRUE, '2025-01-01 00:00:00', 'space', NULL, 3, 900002),
(900005, 'newsletters', FALSE, '2025-01-01 01:00:00', 'space', NULL, 2, 900002),
(900006, 'surveys', FALSE, '2025-01-01 01:00:00', 'space', NULL, 3, 900002),
(900007, 'newsletters', FALSE, '2025-01-01 00:00:00', 'space', NULL, 2, 900003),
(900008, 'surveys', FALSE, '2025-01-01 00:00:00', 'space', NULL, 3, 900003),
(900009, 'newsletters', TRUE, '2025-01-01 01:00:00', 'space', NULL, 2, 900003),
(900010, 'surveys', TRUE, '2025-01-01 01:00:00', 'space', NULL, 3, 900003),
(900011, 'newsletters', TRUE, '2025-01-01 00:00:00', 'space', NULL, 2, 900009),
(900012, 'surveys', TRUE, '2025-01-01 00:00:00', 'space', NULL, 3, 900009);
INSERT INTO people_person ("id", "custom_values", "title", "last_name", "first_name", "gender", "rpps", "palliative_care", "phone", "to_confirm", "profile_confirmed_on", "links_revoked_at", "departed_on", "departure_reason", "departure_undo_data", "source", "notes", "search_text", "name_key", "created_at", "updated_at", "user_id") VALUES
(900001, '{"custom_900001": "Nord", "custom_900002": "12.5", "custom_900004": "oui", "custom_900005": "B", "custom_900011": "oui", "custom_900012": "oui"}', '', 'Segment 00', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, '', '', 'segment 00 dominique', '00 dominique segment', '2027-01-09 22:52:00.267953', '2027-01-09 22:52:00.267988', NULL),
(900002, '{"custom_900001": "Nord-Est", "custom_900003": "2024-03-01", "custom_900004": "non"}', '', 'Segment 01', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, '', '', 'segment 01 dominique', '01 dominique segment', '2027-01-09 22:52:00.323420', '2027-01-09 22:52:00.323463', NULL),
(900003, '{"custom_900002": "12", "custom_900003": "2025-06-30", "custom_900005": "A"}', '', 'Segment 02', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, '', '', 'segment 02 dominique', '02 dominique segment', '2027-01-09 22:52:00.390386', '2027-01-09 22:52:00.390433', NULL),
(900004, '{"custom_900001": "Nord", "custom_900002": "12.5", "custom_900004": "oui", "custom_900005": "B", "custom_900011": "oui"}', '', 'Segment 03', 'Dominique', '', NULL, FALSE, '', 'work', NULL, NULL, NULL, '', NULL, '', '', 'segment 03 dominique', '03 dominique segment', '2027-01-09 22:52:00.435393', '2027-01-09 22:52:00.435427', NULL),
(900005, '{"custom_900001": "Nord-Est", "custom_900003": "2024-03-01", "custom_900004": "non", "custom_900012": "oui"}', '', 'Segment 04', 'Dominique', '', NULL, FALSE, '', 'work', NULL, NULL, NULL, '', NULL, '', '', 'segment 04 dominique', '04 dominique segment', '2027-01-09 22:52:00.498237', '2027-01-09 22:52:00.498299', NULL),
(900006, '{"custom_900002": "12", "custom_900003": "2025-06-30", "custom_900005": "A"}', '', 'Segment 05', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, '', '', 'segment 05 dominique', '05 dominique segment', '2027-01-09 22:52:00.535419', '2027-01-09 22:52:00.535455', NULL),
(900007, '{"custom_900001": "Nord", "custom_900002": "12.5", "custom_900004": "oui", "custom_900005": "B", "custom_900011": "oui"}', '', 'Segment 06', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, '', '', 'segment 06 dominique', '06 dominique segment', '2027-01-09 22:52:00.564126', '2027-01-09 22:52:00.564161', NULL),
(900008, '{"custom_900001": "Nord-Est", "custom_900003": "2024-03-01", "custom_900004": "non"}', '', 'Segment 07', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, '', '', 'segment 07 dominique', '07 dominique segment', '2027-01-09 22:52:00.626194', '2027-01-09 22:52:00.626226', NULL),
(900009, '{"custom_900002": "12", "custom_900003": "2025-06-30", "custom_900005": "A", "custom_900012": "oui"}', '', 'Segment 08', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, '', '', 'segment 08 dominique', '08 dominique segment', '2027-01-09 22:52:00.706196', '2027-01-09 22:52:00.706231', NULL),
(900010, '{"custom_900001": "Nord", "custom_900002": "12.5", "custom_900004": "oui", "custom_900005": "B", "custom_900011": "oui"}', '', 'Segment 09', 'Dominique', '', NULL, FALSE, '', 'work', NULL, NULL, NULL, '', NULL, '', '', 'segment 09 dominique', '09 dominique segment', '2027-01-09 22:52:00.743425', '2027-01-09 22:52:00.743473', NULL),
(900011, '{"custom_900001": "Nord-Est", "custom_900003": "2024-03-01", "custom_900004": "non"}', '', 'Segment 10', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, '', '', 'segment 10 dominique', '10 dominique segment', '2027-01-09 22:52:00.790233', '2027-01-09 22:52:00.790299', NULL),
(900012, '{"custom_900002": "12", "custom_900003": "2025-06-30", "custom_900005": "A"}', '', 'Segment 11', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, '', '', 'segment 11 dominique', '11 dominique segment', '2027-01-09 22:52:00.874670', '2027-01-09 22:52:00.874711', NULL),
(900013, '{"custom_900001": "Nord", "custom_900002": "12.5", "custom_900004": "oui", "custom_900005": "B", "custom_900011": "oui", "custom_900012": "oui"}', '', 'Segment 12', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, '', '', 'segment 12 dominique', '12 dominique segment', '2027-01-09 22:52:00.922171', '2027-01-09 22:52:00.922220', NULL),
(900014, '{"custom_900001": "Nord-Est", "custom_900003": "2024-03-01", "custom_900004": "non"}', '', 'Segment 13', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, '', '', 'segment 13 dominique', '13 dominique segment', '2027-01-09 22:52:00.994668', '2027-01-09 22:52:00.994717', NULL),
(900015, '{}', '', 'Segment public', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, 'Inscription à un événement grand public', '', 'segment public dominique', 'dominique public segment', '2027-01-09 22:52:01.075543', '2027-01-09 22:52:01.075592', NULL),
(900016, '{}', '', 'Segment sans fiche', 'Dominique', '', NULL, FALSE, '', '', NULL, NULL, NULL, '', NULL, '', '', 'segment sans fiche dominique', 'dominique fiche sans segment', '2027-01-09 22:52:01.102640', '2027-01-09 22:52:01.102692', NULL);
INSERT INTO people_person_professions ("id", "person_id", "profession_id") VALUES
(900001, 900002, 900001),
(900002, 900003, 900002),
(900003, 900004, 900001),
(900004, 900004, 900002),
(900005, 900005, 900003),
(900006, 900006, 900001),
(900007, 900006, 900003),
(900008, 900007, 900002),
(900009, 900007, 900003),
(900010, 900008, 900001),
(900011, 900008, 900002),
(900012, 900008, 900003),
(900013, 900010, 900001),
(900014, 900011, 900002),
(900015, 900012, 900001),
(900016, 900012, 900002),
(900017, 900013, 900003),
(900018, 900014, 900001),
(900019, 900014, 900003),
(900020, 900015, 900001);
INSERT INTO people_person_specialties ("id", "person_id", "specialty_id") VALUES
(900001, 900001, 900001),
(900002, 900001, 900002),
(900003, 900002, 900002),
(900004, 900004, 900001),
(900005, 900004, 900002),
(900006, 900005, 900002),
(900007, 900007, 900001),
(900008, 900007, 900002),
(900009, 900008, 900002),
(900010, 900010, 900001),
(900011, 900010, 900002),
(900012, 900011, 900002),
(900013, 900013, 900001),
(900014, 900013, 900002),
(900015, 900014, 900002);
INSERT INTO people_personemail ("id", "address", "preferred", "verified_at", "source", "person_id") VALUES
(900001, 'p0@segments.invalid', TRUE, NULL, '', 900001),
(900002, 'p1@segments.invalid', TRUE, NULL, '', 900002),
(900003, 'p2@segments.invalid', TRUE, NULL, '', 900003),
(900004, 'p3@segments.invalid', TRUE, NULL, '', 900004),
(900005, 'p4@segments.invalid', TRUE, NULL, '', 900005),
(900006, 'p5@segments.invalid', TRUE, NULL, '', 900006),
(900007, 'p6@segments.invalid', TRUE, NULL, '', 900007),
(900008, 'p7@segments.invalid', TRUE, NULL, '', 900008),
(900009, 'p8@segments.invalid', TRUE, NULL, '', 900009),
(900010, 'p9@segments.invalid', TRUE, NULL, '', 900010),
(900011, 'p10@segments.invalid', TRUE, NULL, '', 900011),
(900012, 'p11@segments.invalid', TRUE, NULL, '', 900012),
(900013, 'p12@segments.invalid', TRUE, NULL, '', 900013),
(900014, 'p13@segments.invalid', TRUE, NULL, '', 900014),
(900015, 'public@segments.invalid', TRUE, NULL, '', 900015),
(900016, 'rien@segments.invalid', TRUE, NULL, '', 900016);
INSERT INTO people_profession ("id", "shipped", "code", "label", "order", "in_use", "source") VALUES
(900001, '{"label": "M\u00e9decin", "order": "10", "source": "RPPS, NOS TRE_G15"}', 'S0', 'Profession 0', 10, TRUE, 'RPPS, NOS TRE_G15'),
(900002, '{"label": "M\u00e9decin", "order": "10", "source": "RPPS, NOS TRE_G15"}', 'S1', 'Profession 1', 10, TRUE, 'RPPS, NOS TRE_G15'),
(900003, '{"label": "M\u00e9decin", "order": "10", "source": "RPPS, NOS TRE_G15"}', 'S2', 'Profession 2', 10, FALSE, 'RPPS, NOS TRE_G15');
INSERT INTO people_specialty ("id", "shipped", "code", "label", "order", "in_use", "source", "family", "profession_id") VALUES
(900001, '{"label": "Anatomie et cytologie pathologiques", "profession": "10", "family": "pathology", "order": "10", "source": "RPPS, savoir-faire ; famille \u00e0 v\u00e9rifier"}', 'S0', 'Spécialité 0', 10, TRUE, 'RPPS, savoir-faire ; famille à vérifier', 'pathology', 1),
(900002, '{"label": "Anatomie et cytologie pathologiques", "profession": "10", "family": "pathology", "order": "10", "source": "RPPS, savoir-faire ; famille \u00e0 v\u00e9rifier"}', 'S1', 'Spécialité 1', 10, TRUE, 'RPPS, savoir-faire ; famille à vérifier', 'pathology', 1);
INSERT INTO people_user ("id", "password", "last_login", "is_superuser", "first_name", "last_name", "is_staff", "is_active", "date_joined", "email", "is_name_unverified", "was_staff", "inactivity_warned_at") VALUES
(900001, '!pdhRm6pYp1BcJiiPuf7oD1YDI27yiAdlBShS61qf', NULL, FALSE, 'Camille', 'Martin 0', FALSE, TRUE, '2027-01-09 22:52:01.509420', 'auteur@segments.invalid', FALSE, FALSE, NULL);
INSERT INTO registration_registration ("id", "workplace", "state", "seat", "priority", "asked_at", "queued_at", "offered_until", "offered_to_all_at", "missed_offer_count", "cancellation_reason", "answers", "needs", "diet", "shares_name", "change_count", "changed_at", "needs_notification", "notified_snapshot", "can_cancel_freely", "reminded_at", "convened_at", "is_convened_orally", "asked_by_id", "organisation_id", "person_id", "profession_id", "session_id", "order_id", "ordered_name", "ordered_state", "replaces_id", "ticket_type_id") VALUES
(900001, '', 'attended', NULL, 0, '2025-01-01 00:00:00', '2025-01-01 00:00:00', NULL, NULL, 0, '', '[]', '', '', FALSE, 0, '2027-01-09 22:52:01.270805', FALSE, '{}', FALSE, NULL, NULL, FALSE, NULL, NULL, 900003, NULL, 1, NULL, '', '', NULL, NULL),
(900002, '', 'attended', NULL, 0, '2025-01-01 00:00:00', '2025-01-01 00:00:00', NULL, NULL, 0, '', '[]', '', '', FALSE, 0, '2027-01-09 22:52:01.282512', FALSE, '{}', FALSE, NULL, NULL, FALSE, NULL, NULL, 900010, NULL, 1, NULL, '', '', NULL, NULL),
(900003, '', 'confirmed', NULL, 0, '2025-01-01 00:00:00', '2025-01-01 00:00:00', NULL, NULL, 0, '', '[]', '', '', FALSE, 0, '2027-01-09 22:52:01.290606', FALSE, '{}', FALSE, NULL, NULL, FALSE, NULL, NULL, 900004, NULL, 1, NULL, '', '', NULL, NULL),
(900004, '', 'absent', NULL, 0, '2025-01-01 00:00:00', '2025-01-01 00:00:00', NULL, NULL, 0, '', '[]', '', '', FALSE, 0, '2027-01-09 22:52:01.298045', FALSE, '{}', FALSE, NULL, NULL, FALSE, NULL, NULL, 900006, NULL, 1, NULL, '', '', NULL, NULL);
INSERT INTO sending_campaign_segments ("id", "campaign_id", "segment_id") VALUES
(900001, 1, 900051),
(900002, 1, 900052);
UPDATE issues_issuepage SET sending_choices = '{"recipients": ["subscribers", "900052"], "scheduled_at": ""}';
INSERT INTO core_auditentry ("id", "label", "action", "data", "timestamp", "content_changed", "deleted", "object_id", "content_type_id")
SELECT 900001, 'or', 'wagtail.edit', '{}', '2025-01-01 00:00:00', FALSE, FALSE, '900052', id FROM django_content_type WHERE model = 'segment';
