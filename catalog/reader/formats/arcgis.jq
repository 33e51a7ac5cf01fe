# ArcGIS: the items of a portal (sharing/rest/search, content/items/ID) and of a Hub's search.
# A portal's responses do not name their host, so the landing page needs --base.
#
# detect 170: typeKeywords owner
# detect 170: properties.typeKeywords properties.owner

def is_dataset:
  IN("Web Map", "Web Scene", "Web Mapping Application", "Web Experience", "Dashboard", "StoryMap",
     "Hub Site Application", "Hub Page", "Application", "Form", "Code Attachment", "Layer Template",
     "Operation View", "Notebook", "Solution", "Workforce Project", "Hub Initiative",
     "Survey123 Add In", "Insights Workbook", "Site Page", "Site Application",
     "Desktop Application", "Mobile Application", "Style")
  | not;

# On the Hub that sent the response, or else below --base.
def page:
  text("id") as $id
  | (text("links.href") / "/api/search/") as [$hub, $search]
  | if $search != null and ($hub | utf8bytelength) <= 400 then "\($hub)/datasets/\($id | cut(60))"
    else "home/item.html?id=\($id)" | below
    end;

def record:
  unwrap("properties")
  | select(text("type") | is_dataset)
  | .page = page
  | [.extent | children | items] as $box # [[west, south], [east, north]]
  | del(.extent)
  | when($box | length == 4; .box = $box)
  | when(text("access") | . != "" and . != "public"; .private = true)
  | when(.url | type == "string"; .file = {url, format: text("type")} | del(.url, .type));

def fields: [
  ["id", "identifier"],
  ["title", "title"],
  ["description", "description"],
  ["snippet", "description"],
  ["tags", "keyword"],
  ["license", "license"],
  ["licenseInfo", "license"],
  ["source", "publisher.name"],
  ["created", "issued"],
  ["modified", "modified"],
  ["culture", "language"],
  ["box", "spatial"],
  ["page", "landingPage"],
  ["file", "distribution", [["url", "accessURL"], ["format", "format"]]],
  ["private", "private"],
  # About the item, not the data.
  {drop: ["owner", "access", "name", "guid", "thumbnail", "spatialReference", "typeKeywords",
          "numViews", "numComments", "numRatings", "avgRating", "scoreCompleteness", "lastViewed",
          "size", "protected"]},
  # Added by a Hub.
  {drop: ["geometry", "links", "time", "slug", "itemModified"]}
];
