# The collections of a STAC catalogue or of any OGC API: /collections, and single collections.
#
# detect 160: stac_version extent
# detect 160: extent.spatial links.href

# The first box contains the others.  Of six numbers, two are heights.
def bounds:
  at("extent.spatial.bbox")
  | (first_child | arrays) // .
  | [children]
  | when(length == 6; del(.[2, 5]))[];

def hrefs($rel): .links | children | select(text("rel") == $rel) | member("href");

def providers($role): .providers | children | select(any(member("roles") | children; . == $role));

def assets:
  .assets
  | children
  | select([member("roles") | first_child][0] | IN("thumbnail", "overview") | not);

# Other OGC APIs have links where STAC has assets.
def data_links:
  select(has("stac_version") | not)
  | .links
  | children
  | select(text("rel") | IN("items", "enclosure", "canonical", "data"))
  | select(text("type") | startswith("text/html") | not);

# The extensions for authentication and storage.  Anybody may be able to obtain a signed URL.
def barrier($collection):
  (select(any(member("auth:refs") | items | strings;
              . as $name | [$collection | member("auth:schemes") | member($name) | text("type")]
              != ["signedUrl"]))
   | "An account is required"),
  (select(any(member("storage:requester_pays"); . == true))
   | "An account is required, and the requester pays for the transfer");

def with_access:
  . as $collection
  | set_list("files"; .files | items | when(type == "object"; default("rights"; barrier($collection))))
  | when([., (.files | items), (.item_assets | children),
          (.links | children | select(text("rel") == "items")) | barrier($collection)] != [];
         .level = "restricted");

def record:
  default("title"; member("id"))
  | default("period"; at("extent.temporal.interval") | iterables | select(length > 0))
  | set_list("box"; bounds)
  | default("license_link"; hrefs("license"))
  | default("page"; hrefs("about", "self"))
  | default("producer"; providers("producer"))
  | default("host"; providers("host"), (.providers | first_child))
  | set_list("files"; assets, data_links)
  | with_access
  | del(.extent, .providers, .assets);

# ["2015-06-27T00:00:00Z", null]
def interval:
  [children] as [$start, $finish]
  | {}
  | default("startDate"; $start | strings)
  | default("endDate"; $finish | strings);

def provider: [["name", "name"], ["url", "homepage"], {drop: ["roles"]}];

def asset: [
  ["title", "title"],
  ["description", "description", "markdown"],
  ["href", "downloadURL", "link"],
  ["type", "mediaType"],
  ["rights", "rights"],
  {drop: ["roles", "rel", "hreflang"]}
];

def fields: [
  ["id", "identifier"],
  ["title", "title"],
  ["description", "description", "markdown"],
  ["keywords", "keyword"],
  ["license_link", "license"],
  ["license", "license"],
  ["level", "accessRights"],
  ["producer", "creator", provider],
  ["host", "publisher", provider],
  ["box", "spatial"],
  ["period", "temporal", "interval"],
  ["page", "landingPage"],
  ["files", "distribution", asset],
  ["created", "issued"],
  ["updated", "modified"],
  ["version", "version"],
  {drop: ["links", "type", "stac_version", "stac_extensions", "itemType", "crs", "storageCrs"]}
];
