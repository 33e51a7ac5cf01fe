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

# A portal gives [[west, south], [east, north]], and a Hub a GeoJSON polygon.
def box:
  if type == "object" then
    [.coordinates | .. | arrays | select(length >= 2 and all(type == "number"))]
    | select(. != [])
    | [(map(.[0]), map(.[1]) | min), (map(.[0]), map(.[1]) | max)]
  else [children | items] | select(length == 4)
  end;

# A Hub's `license` is a short form of the text in licenseInfo.
def with_terms:
  when(.license == "none" or (.license == "custom" and text("licenseInfo") != ""); del(.license))
  | [.typeKeywords | items | select(IN("Requires Subscription", "Requires Credits"))] as $needs
  | when(text("license") != ""; set_text("terms"; text("licenseInfo")) | del(.licenseInfo))
  | when($needs != [];
         .level = "restricted"
         | .terms = ([text("terms"), "An ArcGIS account is required (\($needs | join(", ")))."]
                     | join_texts("\n\n")))
  | .["@open"] = ($needs == [] and .access == "public");

def record:
  # An item of a portal may have any "properties", which must not make it public.
  any(text("access", "properties.access"); . != "" and . != "public") as $is_private
  | unwrap("properties")
  | select(text("type") | is_dataset)
  | .page = page
  | default("box"; .extent, .geometry | box)
  | del(.extent)
  | when($is_private; .private = true)
  | with_terms
  | when(.url | type == "string"; .file = {url, format: text("type")} | del(.url, .type));

def fields: [
  ["id", "identifier"],
  ["title", "title"],
  ["description", "description"],
  ["snippet", "description"],
  ["tags", "keyword"],
  ["license", "license"],
  ["licenseInfo", "license"],
  ["terms", "rights"],
  ["level", "accessRights"],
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
