# The search of piveau, which runs data.europa.eu and several national portals.
#
# detect 210: translation_meta id
# detect 210: distributions.access_url catalog

def file: [
  ["title", "title"],
  ["description", "description"],
  ["access_url", "accessURL"],
  ["download_url", "downloadURL"],
  ["format.label", "format"],
  ["format.id", "format"],
  ["media_type", "mediaType"],
  ["byte_size", "byteSize"],
  ["license.resource", "license"],
  ["license.label", "license"],
  ["license.id", "license"],
  ["issued", "issued"],
  ["modified", "modified"],
  {drop: ["format", "license"]}
];

def contact: [
  ["name", "fn"],
  ["email", "hasEmail"],
  ["url", "hasURL"],
  ["telephone", "phone"],
  {drop: ["type"]}
];

def fields: [
  ["id", "identifier"],
  ["title", "title"],
  ["description", "description"],
  ["keywords.label", "keyword"],
  ["categories.resource", "theme"],
  ["publisher", "publisher"],
  ["creator", "creator"],
  ["contact_point", "contactPoint", contact],
  ["country.label", "spatial"],
  ["issued", "issued"],
  ["modified", "modified"],
  ["temporal", "temporal"],
  ["languages.id", "language"],
  ["frequency.id", "accrualPeriodicity"],
  ["accrual_periodicity.label", "accrualPeriodicity"],
  ["access_right.label", "accessLevel"],
  ["landing_page.resource", "landingPage"],
  ["page.resource", "references"],
  ["distributions", "distribution", file],
  # Added by piveau.
  {drop: ["keywords", "categories", "country", "languages", "landing_page", "catalog",
          "catalog_record", "translation_meta", "quality_meas", "is_hvd", "index"]}
];
