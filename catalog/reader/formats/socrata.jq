# Socrata: api/catalog/v1, whose responses name their host, and /api/views and
# /api/views/metadata/v1, which may need --base.
#
# detect 150: resource.id permalink|classification
# detect 150: id viewType|viewLastModified
# detect 150: dataUri webUri

def url($before; $after):
  first_text("resource.id", "id") as $id
  | text("metadata.domain")
  | if . == "" then $before + $id + $after | below
    else "https://\(cut(250))\($before)\($id | cut(60))\($after)"
    end;

# Only tables have a CSV export; other views are maps, charts, files and stories.
def csv_url:
  select(first_text("resource.type", "viewType") | IN("dataset", "tabular"))
  | url("/api/views/"; "/rows.csv?accessType=DOWNLOAD");

# The values of a custom field of the portal, in any group.
def custom($name):
  (at("classification.domain_metadata") | items
   | select(text("key") | endswith("_" + ($name | split(" ") | join("-")))) | text("value")),
  (at("metadata.custom_fields", "customFields") | children | text($name))
  | select(. != "");

def with_access:
  [custom("Public Access Level")] as $levels
  | set_list("levels"; $levels[] | select(ascii_downcase != "public"))
  | set_list("terms"; custom("Rights"), (select(.levels != null) | custom("Access Level Comment")))
  | .["@open"] = ($levels != [] and .levels == null);

# A view that only named users may read is private. A pending approval withdraws nothing.
# Grants to individual users are private.
def with_audience:
  [.grants | items] as $grants
  | any($grants[]; any(at("flags") | items; . == "public")) as $is_public
  | [at("approvals", "metadata.approvals") | items
     | select(first_text("targetAudience", "target_audience") == "public") | text("state")] as $states
  | when($is_public | not;
         when($grants != []; .public = false | .["@private"] = true)
         | .["@draft"] = ($states != [] and all($states[]; . != "approved")))
  | when($grants != []; .grants = ($grants | map(select([member("userId", "userEmail")] == []))));

# A response to a signed-in client also has the roles, rights and settings of an account.
def without_account($name):
  when(.[$name] | type == "object";
       .[$name] |= with_entries(select(.key | IN("id", "displayName", "screenName", "display_name", "user_type"))));

def record:
  with_access
  | without_account("owner")
  | without_account("tableAuthor")
  | with_audience
  | when(has("permalink") or has("webUri") | not; .page = url("/d/"; ""))
  | [csv_url] as [$rows]
  | when($rows != null; .table = {$rows, type: "text/csv"});

def table: [["rows", "downloadURL"], ["type", "mediaType"]];

def fields: [
  ["resource.id", "identifier"],
  ["id", "identifier"],
  ["resource.name", "title"],
  ["name", "title"],
  ["resource.description", "description"],
  ["description", "description"],
  ["classification.domain_tags", "keyword"],
  ["classification.tags", "keyword"],
  ["tags", "keyword"],
  ["classification.domain_category", "theme"],
  ["classification.categories", "theme"],
  ["category", "theme"],
  ["permalink", "landingPage"],
  ["webUri", "landingPage"],
  ["page", "landingPage"],
  ["link", "references"],
  ["license.termsLink", "license"],
  ["license.name", "license"],
  ["metadata.license", "license"],
  ["license", "license"],
  ["licenseId", "license"],
  ["levels", "accessRights"],
  ["terms", "rights"],
  ["resource.attribution", "publisher.name"],
  ["attribution", "publisher.name"],
  ["resource.attribution_link", "publisher.homepage"],
  ["attributionLink", "publisher.homepage"],
  ["resource.contact_email", "contactPoint.hasEmail"],
  ["resource.publication_date", "issued"],
  ["resource.createdAt", "issued"],
  ["publicationDate", "issued", "seconds"],
  ["createdAt", "issued", "seconds"],
  ["resource.data_updated_at", "modified"],
  ["resource.updatedAt", "modified"],
  ["rowsUpdatedAt", "modified", "seconds"],
  ["dataUpdatedAt", "modified"],
  ["viewLastModified", "modified", "seconds"],
  ["table", "distribution", table],
  # Counters that change daily.
  {drop: ["resource.page_views", "resource.download_count", "viewCount", "downloadCount",
          "totalTimesRated", "numberOfComments", "averageRating"]}
];
