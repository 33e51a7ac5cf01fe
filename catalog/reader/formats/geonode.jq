# GeoNode: /api/v2/datasets and /api/v2/resources.
#
# detect 200: detail_url alternate|resource_type

# Other links lead to pages, images and metadata.
def is_data: text("link_type") | . == "data" or startswith("OGC");

# "perms" are those of the visitor.  A remote layer is never downloaded from GeoNode itself.
def is_restricted:
  text("restriction_code_type.identifier") == "restricted"
  or (any(.perms | items; . == "view_resourcebase")
      and all(.perms | items; . != "download_resourcebase")
      and .sourcetype != "REMOTE" and .subtype != "remote");

# The raw form of a missing text is "None".
def terms: first_text("raw_constraints_other", "constraints_other") | when(. == "None"; "");

def record:
  select(.resource_type | IN("map", "geostory", "dashboard") | not)
  | when(.is_published == false or .is_approved == false or .advertised == false; .private = true)
  | when(is_restricted; .level = "restricted")
  | when(terms != ""; .terms = terms | del(.raw_constraints_other, .constraints_other))
  | set_list("files"; .links | children | select(is_data));

def specified: strings | select(. != "not_specified");
def place: {geometry: .};

def file: [
  ["url", "accessURL"],
  ["name", "title"],
  ["mime", "mediaType"],
  ["extension", "format"],
  {drop: ["link_type"]}
];

def fields: [
  ["uuid", "identifier"],
  ["title", "title"],
  ["raw_abstract", "description"],
  ["abstract", "description"],
  ["keywords.name", "keyword"],
  ["category.gn_description", "theme"],
  ["license.name_long", "license"],
  ["license.url", "license"],
  ["license.identifier", "license", "specified"],
  ["terms", "rights"],
  ["level", "accessRights"],
  ["language", "language"],
  ["date", "issued"],
  ["last_updated", "modified"],
  ["maintenance_frequency", "accrualPeriodicity"],
  ["temporal_extent_start", "temporal.startDate"],
  ["temporal_extent_end", "temporal.endDate"],
  ["ll_bbox_polygon", "spatial", "place"],
  ["regions.name", "spatial"],
  ["attribution", "publisher.name"],
  ["publisher.organization", "publisher.name"],
  ["poc", "contactPoint", [["organization", "fn"], ["name", "fn"], ["email", "hasEmail"]]],
  ["detail_url", "landingPage"],
  ["files", "distribution", file],
  ["private", "private"],
  # About the server, not the data.
  {drop: ["pk", "abstract", "category", "license", "keywords", "regions", "links", "extent",
          "owner", "publisher", "perms", "store", "link", "embed_url", "thumbnail_url",
          "download_urls", "popular_count", "share_count", "rating", "is_published", "is_approved",
          "resource_type", "date_type", "featured", "advertised"]}
];
