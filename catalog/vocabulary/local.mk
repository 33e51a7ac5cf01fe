libvocab_a_SOURCES += \
	%D%/access.c %D%/access.h \
	%D%/attached.c %D%/attached.h \
	%D%/renaming.c %D%/renaming.h \
	%D%/claim.c %D%/claim.h \
	%D%/concept.c %D%/concept.h \
	%D%/country_forms.c %D%/country_forms.h \
	%D%/delivery.c %D%/delivery.h \
	%D%/denial.c %D%/denial.h \
	%D%/file_formats.c %D%/file_formats.h \
	%D%/fold.c %D%/fold.h \
	%D%/format.c %D%/format.h \
	%D%/frequency.c %D%/frequency.h \
	%D%/licence.c %D%/licence.h \
	%D%/licence_text.c %D%/licence_text.h \
	%D%/licences.h \
	%D%/odrl.c %D%/odrl.h \
	%D%/odrl_answer.c %D%/odrl_answer.h \
	%D%/open_words.c %D%/open_words.h \
	%D%/permission.c %D%/permission.h \
	%D%/purpose.c %D%/purpose.h \
	%D%/reader_country.c %D%/reader_country.h \
	%D%/reader_language.c %D%/reader_language.h \
	%D%/memo.c %D%/memo.h \
	%D%/region.c %D%/region.h \
	%D%/restriction.c %D%/restriction.h \
	%D%/sector.c %D%/sector.h \
	%D%/sign_in.c %D%/sign_in.h \
	%D%/storage.c %D%/storage.h \
	%D%/tables.h \
	%D%/terms.c %D%/terms.h \
	%D%/terms_policy.c %D%/terms_policy.h \
	%D%/terms_wording.c %D%/terms_wording.h \
	%D%/theme.c %D%/theme.h \
	%D%/price.c %D%/price.h \
	%D%/sale.c %D%/sale.h \
	%D%/placeholder.c %D%/placeholder.h \
	%D%/use.c %D%/use.h \
	%D%/use_wording.c %D%/use_wording.h

VOCABULARY_LISTS = \
	catalog/list/access.c \
	catalog/list/access_labels.c \
	catalog/list/access_values.c \
	catalog/list/claims.c \
	catalog/list/delivery.c \
	catalog/list/commerce.c \
	catalog/list/countries.c \
	catalog/list/country_aliases.c \
	catalog/list/country_forms.c \
	catalog/list/creative_commons.c \
	catalog/list/creative_commons_ports.c \
	catalog/list/denials.c \
	catalog/list/format_fillers.c \
	catalog/list/formats.c \
	catalog/list/frequencies.c \
	catalog/list/frequency_labels.c \
	catalog/list/frequency_rounded.c \
	catalog/list/frequency_terms.c \
	catalog/list/inspire_labels.c \
	catalog/list/interval_labels.c \
	catalog/list/language_codes.c \
	catalog/list/languages.c \
	catalog/list/licence_name_parts.c \
	catalog/list/licence_placeholders.c \
	catalog/list/licence_sentences.c \
	catalog/list/open_access.c \
	catalog/list/permission_stop_words.c \
	catalog/list/permissions.c \
	catalog/list/placeholders.c \
	catalog/list/purpose_nouns.c \
	catalog/list/purpose_verbs.c \
	catalog/list/refused_files.c \
	catalog/list/prices.c \
	catalog/list/release.c \
	catalog/list/restrictions.c \
	catalog/list/sectors.c \
	catalog/list/sign_in.c \
	catalog/list/theme_words.c \
	catalog/list/themes.c
WORD_LISTS += $(VOCABULARY_LISTS)
nodist_libvocab_a_SOURCES += $(VOCABULARY_LISTS)

VOCABULARY_TABLES = \
	catalog/list/table_countries.c \
	catalog/list/table_country_groups.c \
	catalog/list/table_industries.c \
	catalog/list/table_licences.c \
	catalog/list/table_region_aliases.c \
	catalog/list/table_regions.c \
	catalog/list/table_themes.c
DATA_TABLES += $(VOCABULARY_TABLES)
nodist_libvocab_a_SOURCES += $(VOCABULARY_TABLES)
