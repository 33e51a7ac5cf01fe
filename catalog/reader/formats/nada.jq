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

def record: unwrap("dataset") | unwrap("metadata") | default("url"; page);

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
  ["study_desc.production_statement.producers", "publisher", agent],
  ["study_desc.distribution_statement.contact", "contactPoint", contact],
  ["study_desc.data_access.dataset_use.contact", "contactPoint", contact],
  ["study_desc.data_access.dataset_use.conditions", "rights"],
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
  # Counters that change daily, and the status of the response.
  {drop: ["total_views", "total_downloads", "rank", "status"]}
];
