# OpenDataSoft: the Explore API v2, with metadata templates ("metas": {"default": ...}), and API v1.
# Responses do not name their host, so the links to pages and exports need --base.
#
# detect 140: dataset_id|datasetid metas
# detect 140: dataset.dataset_id dataset.metas

# Replace the portal's internal URLs in a list of files with public ones.
def link_files($id; $name):
  .[$name] = [.[$name] | children | objects
              | when(text("id") != "";
                     .url = ("/api/datasets/1.0/\($id)/\($name)/\(.id)/" | below))];

def export($id; $format; $type):
  {url: ("/api/explore/v2.1/catalog/datasets/\($id)/exports/\($format)" | below), $type};

# Without data_visible, the portal refuses the exports to visitors, whatever the licence says.
def record:
  unwrap("dataset")
  | first_text("dataset_id", "datasetid") as $id
  | .page = ("/explore/dataset/\($id)/" | below)
  | set_list("levels";
             (select(.data_visible == false) | "restricted"),
             ((.metas, .interop_metas) | children | member("accessRights", "access_rights")
              | items | strings | select(. != "")))
  | .["@open"] = (.data_visible == true and .levels == null)
  | when(.has_records == true and .data_visible != false and base != null;
         .exports = [export($id; "csv"; "text/csv"), export($id; "json"; "application/json")])
  | link_files($id; "alternative_exports")
  | link_files($id; "attachments");

# The visibility "domain" is for all visitors of the portal.
def is_restricted: select(. == "restricted") | true;

def file: [
  ["id", "id"],
  ["title", "title"],
  ["description", "description"],
  ["url", "downloadURL"],
  ["mimetype", "mediaType"]
];

def export_file: [["url", "downloadURL"], ["type", "mediaType"]];

def fields: [
  ["dataset_id", "identifier"],
  ["datasetid", "identifier"],
  ["page", "landingPage"],
  ["metas.default.metadata_languages", "language"],
  ["metas.default.language", "language"],
  ["metas.language", "language"],
  ["metas.default.title", "title"],
  ["metas.title", "title"],
  ["metas.default.description", "description"],
  ["metas.description", "description"],
  ["metas.default.keyword", "keyword"],
  ["metas.keyword", "keyword"],
  ["metas.default.theme", "theme"],
  ["metas.theme", "theme"],
  ["metas.default.license_url", "license"],
  ["metas.license_url", "license"],
  ["metas.default.license", "license"],
  ["metas.license", "license"],
  ["levels", "accessRights"],
  ["metas.dublin-core.rights", "rights"],
  ["metas.default.publisher", "publisher"],
  ["metas.publisher", "publisher"],
  ["metas.dcat.creator", "creator"],
  ["metas.dcat.contact_name", "contactPoint.fn"],
  ["metas.dcat.contact_email", "contactPoint.hasEmail"],
  ["metas.dcat.created", "issued"],
  ["metas.dcat.issued", "issued"],
  ["metas.default.modified", "modified"],
  ["metas.modified", "modified"],
  ["metas.default.update_frequency", "accrualPeriodicity"],
  ["metas.dcat.accrualperiodicity", "accrualPeriodicity"],
  ["metas.dcat.spatial", "spatial"],
  ["metas.default.territory", "spatial"],
  ["metas.territory", "spatial"],
  ["metas.dcat.temporal", "temporal"],
  ["metas.dcat.temporal_coverage_start", "temporal.startDate"],
  ["metas.dcat.temporal_coverage_end", "temporal.endDate"],
  ["metas.default.references", "references"],
  ["metas.references", "references"],
  ["exports", "distribution", export_file],
  ["alternative_exports", "distribution", file],
  ["attachments", "distribution", file],
  ["visibility", "private", "is_restricted"],
  ["metas.visibility", "private", "is_restricted"],
  # Counters and times that change daily, and links between responses.
  {drop: ["metas.explore", "metas.default.metadata_processed", "metas.default.data_processed",
          "metas.metadata_processed", "metas.data_processed", "links", "_links"]}
];
