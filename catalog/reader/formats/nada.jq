# NADA, the catalogue of statistics offices: search results, and studies as they are exported (the
# DDI Codebook as JSON).
#
# records: result.rows rows
# detect 100: in:result.rows
# detect 130: study_desc|series_description|table_description|document_description|dataset.idno
# detect 130: idno title|metadata

# Search results have no link: the page "catalog/7" is beside "api/catalog/search".
def page:
  select(base // "" | contains("/api/catalog/"))
  | "../../catalog/\(.id | scalar | values)"
  | below;

# The rules for terms and the publisher are those of DDI, in catalog/reader/xml/ddi.c.
def is_required: [member("required")][0] | IN("yes", true, 1, "1");
def form($demand):
  items | (strings // text("txt")) as $text | if $text == "" and is_required then $demand else $text end;

# Even "public use files" need a login and an application form.
def needs_account: IN("public", "licensed", "data_enclave");

def with_terms:
  ([at("study_desc.data_access.dataset_use") | objects][0] // {}) as $use
  | set_text("terms_of_use";
             [($use | (.conditions, .restrictions | strings)),
              text("study_desc.data_access.dataset_availability.status"),
              ($use | (.conf_dec | form("A confidentiality declaration is required.")),
                      (.spec_perm | form("Special permission is required.")),
                      (.cit_req, .deposit_req, .disclaimer | strings))]
             | join_texts("\n\n"))
  | if .data_class_code == "confidential" then .permission = "non-public"
    else when(any($use.spec_perm | items; is_required) or .data_class_code == "official"
              or any(.access_policy, .data_access_type, .form_model; needs_account);
              .permission = "restricted")
    end;

def is_partner:
  text("role") | ascii_downcase | . != "" and (startswith("produc") or startswith("publish") | not);

def with_producer:
  [at("study_desc.production_statement.producers") | items] as $producers
  | [at("study_desc.authoring_entity") | items] as $authors
  | when([at("study_desc.distribution_statement.distributors") | items] == [];
         default("publisher"; ($producers[] | select(is_partner | not)),
                              ($authors | select(length == 1 and $producers != []) | .[0])));

def record:
  unwrap("dataset") | unwrap("metadata") | default("url"; page) | with_terms | with_producer;

def nation: [["", "name"], ["name", "name"], ["abbreviation", "country"]];
def period: [["start", "startDate"], ["end", "endDate"], ["cycle", "text"]];
def contact: [["name", "fn"], ["email", "hasEmail"], ["uri", "hasURL"], ["url", "hasURL"]];
def agent: [["", "name"], ["name", "name"], ["uri", "url"]];

def file: [
  ["title", "title"],
  ["description", "description"],
  ["url", "accessURL", "link"],
  ["filename", "downloadURL", "link"],
  ["dcformat", "format"]
];

def fields: [
  ["study_desc.title_statement.idno", "identifier"],
  ["document_description.title_statement.idno", "identifier"],
  ["table_description.title_statement.idno", "identifier"],
  ["series_description.idno", "identifier"],
  ["idno", "identifier"],
  ["study_desc.title_statement.title", "title"],
  ["document_description.title_statement.title", "title"],
  ["table_description.title_statement.title", "title"],
  ["series_description.name", "title"],
  ["title", "title"],
  ["study_desc.study_info.abstract", "description"],
  ["document_description.abstract", "description"],
  ["table_description.description", "description"],
  ["series_description.definition_long", "description"],
  ["abstract", "description"],
  ["study_desc.study_info.keywords.keyword", "keyword"],
  ["study_desc.study_info.topics.topic", "theme"],
  ["url", "landingPage"],
  ["study_desc.authoring_entity", "creator", agent],
  ["authoring_entity", "creator", agent],
  ["study_desc.distribution_statement.distributors", "publisher", agent],
  ["publisher", "publisher", agent],
  ["study_desc.distribution_statement.contact", "contactPoint", contact],
  ["study_desc.data_access.dataset_use.contact", "contactPoint", contact],
  ["terms_of_use", "rights"],
  ["permission", "accessRights"],
  ["access_policy", "accessRights"],
  ["data_access_type", "accessRights"],
  ["form_model", "accessRights"],
  ["study_desc.study_info.nation", "spatial", nation],
  ["nation", "spatial", nation],
  ["study_desc.study_info.bbox", "spatial", "box"],
  ["study_desc.study_info.coll_dates", "temporal", period],
  ["study_desc.study_info.time_periods", "temporal", period],
  ["year_start", "temporal.startDate"],
  ["year_end", "temporal.endDate"],
  ["study_desc.version_statement.version", "version"],
  ["study_desc.version_statement.version_date", "issued"],
  ["created", "issued", "seconds"],
  ["changed", "modified", "seconds"],
  ["resources", "distribution", file],
  {drop: ["study_desc.data_access.dataset_use." + ("conditions", "restrictions", "conf_dec.txt",
          "spec_perm.txt", "cit_req", "deposit_req", "disclaimer")]},
  # Counters that change daily, and the status of the response.
  {drop: ["total_views", "total_downloads", "rank", "status"]}
];
