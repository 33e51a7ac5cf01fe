# The search of piveau, which runs data.europa.eu and several national portals.
#
# detect 210: translation_meta id
# detect 210: distributions.access_url catalog

# A concept is an object with a URL and a label, or a string in older releases.
def concept: strings // first_text("resource", "label", "id");

# Machine translations are omitted, as in other formats, unless a text has no other form.
def without_languages($tags):
  when(type == "object"; (delpaths($tags | map([.])) | select(length > 0)) // .);

def original_texts($tags):
  reduce ("title", "description") as $name (.; when(has($name); .[$name] |= without_languages($tags)));

def record:
  [at("translation_meta.details") | objects | to_entries[]
   | select(.value | member("machine_translated") == true) | .key] as $translated
  | original_texts($translated)
  # The label may be in any language, so the URL counts too; the stricter one wins.
  | set_text("level"; text("access_right.resource") | when(endswith("/PUBLIC"); ""))
  | when(.distributions | type == "array";
         .distributions |= map(objects | original_texts($translated)));

def keyword:
  text("label") as $text
  | if $text == "" or text("language") == "" then $text
    else {"@value": $text, "@language": .language}
    end;

def wording: strings // first_text("label", "resource", "id");

def period: when(type == "object" and (has("gte") or has("lte")); {startDate: .gte, endDate: .lte});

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
  ["rights", "rights", "wording"],
  ["status", "status", "concept"],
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
  ["keywords", "keyword", "keyword"],
  ["categories.resource", "theme"],
  ["publisher", "publisher"],
  ["creator", "creator"],
  ["contact_point", "contactPoint", contact],
  ["country.label", "spatial"],
  ["issued", "issued"],
  ["modified", "modified"],
  ["temporal", "temporal", "period"],
  ["language.id", "language"],
  ["languages.id", "language"],
  ["frequency.id", "accrualPeriodicity"],
  ["accrual_periodicity.label", "accrualPeriodicity"],
  ["access_right", "accessLevel", "wording"],
  ["level", "accessRights"],
  ["landing_page.resource", "landingPage"],
  ["page.resource", "references"],
  ["distributions", "distribution", file],
  # Added by piveau.
  {drop: ["keywords", "categories", "country", "language", "languages", "landing_page", "catalog",
          "catalog_record", "translation_meta", "quality_meas", "is_hvd", "index"]}
];
