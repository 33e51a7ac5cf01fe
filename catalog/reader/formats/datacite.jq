# DataCite's JSON: responses of the REST API (data[].attributes) and single records.
#
# detect 110: attributes.titles attributes.doi
# detect 110: data.attributes.titles data.attributes.doi
# detect 110: titles creators

# Move the first element of a list that has this type to a member of its own.
def extract($list; $key; $kind; $name; value):
  when((.[$list] | type == "array") and (has($name) | not);
       (.[$list] | position(text($key) == $kind)) as $i
       | when($i != null; .[$name] = [.[$list][$i] | value][0] | del(.[$list][$i])));

def extract_date($kind; $name): extract("dates"; "dateType"; $kind; $name; member("date"));
def extract_title($kind; $name): extract("titles"; "titleType"; $kind; $name; .);

def coordinates: [member("pointLongitude", "pointLatitude") | scalar | values | cut(30)];

# The API has a list of {polygonPoint}, or a list of such lists.  The schema has {polygonPoints}.
def rings:
  (member("geoLocationPolygon") | arrays | if .[0] | type == "array" then .[] else . end
   | [children | member("polygonPoint")]),
  (member("geoLocationPolygons") | children | [member("polygonPoints") | children])
  | map(coordinates);

# Replace polygons by WKT.  Those of a place with a point become a second place.
def polygons:
  [rings] as $rings
  | if $rings == [] or any($rings[]; length < 3 or any(.[]; length != 2)) then .
    else ($rings | map(map(join(" ")) | when(.[0] != .[-1]; . + .[:1]) | "((\(join(", "))))")
          | if length == 1 then "POLYGON \(.[0])" else "MULTIPOLYGON (\(join(", ")))" end) as $wkt
         | del(.geoLocationPolygon, .geoLocationPolygons)
         | if .geoLocationPoint == null then .polygon = $wkt else ., {polygon: $wkt} end
    end;

# OpenAIRE's and COAR's terms for limited access are listed among the licences.
# The strictest comes first.
def limits: [
  ["/closedAccess", "/c_14cb", "Closed Access"],
  ["/embargoedAccess", "/c_f1cf", "Embargoed Access"],
  ["/restrictedAccess", "/c_16ec", "Restricted Access"]
];

def limited_access:
  limits[] as [$openaire, $coar, $words]
  | .rightsList | items | text("rightsUri", "rightsURI", "rights")
  | select(endswith($openaire, $coar) or . == $words);

# The date "Available" is the end of an embargo.
def dated($kind): .dates | items | select(text("dateType") == $kind) | text("date");
def embargo:
  (null | convert("today") | values) as $today
  | dated("Available") | select(test("^[0-9]{4}") and .[:10] > $today) | "Embargoed until \(.)";

# Statements in prose, other than the one that becomes the licence.
def terms:
  [.rightsList | items | objects] as $all
  | any($all[]; first_text("rightsUri", "rightsURI") != "") as $has_link
  | $all | keys[] as $i | .[$i]
  | select(if first_text("rightsUri", "rightsURI") == "" then $has_link or $i > 0
           else text("rights") | length > 100
           end)
  | text("rights") | select(IN("Open Access", limits[][2]) | not);

# Only a findable DOI is public.  The state "draft" is read in every format.
def with_state:
  when(.state == "registered" or (.isActive == false and .state != "draft"); .private = true)
  | when(.state == "tombstoned"; .["@deleted"] = true)
  | when([dated("Withdrawn")] != []; .status = "deleted");

def has_open_access:
  any(.rightsList | items | text("rightsUri", "rightsURI", "rights");
      endswith("/openAccess", "/c_abf2") or . == "Open Access");

def record:
  unwrap("data")
  | unwrap("attributes")
  | default("accessRights"; limited_access, embargo)
  | set_text("terms"; [terms] | join_texts("\n\n"))
  | with_state
  | .["@open"] = (.accessRights == null and has_open_access)
  | when(.geoLocations | type == "array"; .geoLocations |= map(polygons))
  | extract_date("Issued"; "issued")
  | extract_date("Available"; "issued")
  | extract_date("Updated"; "changed")
  | extract_date("Coverage"; "covered")
  | extract_date("Collected"; "covered")
  | extract("descriptions"; "descriptionType"; "Abstract"; "abstracts"; .)
  | extract_title("Subtitle"; "subtitles")
  | extract_title("AlternativeTitle"; "alternativeTitles")
  | extract_title("Other"; "otherTitles");

# "Finch, Fiona", if only the parts of the name are given.
def agent:
  when(type == "object";
       when(text("name") == "";
            set_text("name"; [text("familyName", "givenName")] | join_texts(", ") | cut(399)))
       | set_text("id"; text("nameIdentifiers.nameIdentifier")));

def point:
  coordinates
  | select(length == 2)
  | "POINT (\(join(" ")))";

def literal: [
  ["title", "@value"],
  ["description", "@value"],
  ["subject", "@value"],
  ["lang", "@language"],
  {drop: ["titleType", "descriptionType"]}
];

def place: [
  ["geoLocationPlace", "name"],
  ["geoLocationBox", "bbox", "box"],
  ["geoLocationPoint", "geometry", "point"],
  ["polygon", "geometry"]
];

def fields: [
  ["doi", "identifier"],
  ["id", "identifier"],
  ["identifiers.identifier", "identifier"],
  ["language", "language"],
  ["titles", "title", literal],
  ["abstracts", "description", literal],
  ["descriptions", "description", literal],
  ["subjects", "keyword", literal],
  ["url", "landingPage"],
  ["doi", "landingPage", "doi"],
  ["contentUrl", "distribution", [["", "downloadURL"]]],
  ["rightsList.rightsUri", "license"],
  ["rightsList.rightsURI", "license"],
  ["rightsList.rights", "license"],
  ["terms", "rights"],
  ["accessRights", "accessRights"],
  ["creators", "creator", "agent"],
  ["publisher", "publisher"],
  ["issued", "issued"],
  ["published", "issued"],
  ["publicationYear", "issued"],
  ["publication_year", "issued"],
  ["changed", "modified"],
  ["updated", "modified"],
  ["covered", "temporal"],
  ["geoLocations", "spatial", place],
  ["types.resourceTypeGeneral", "type"],
  ["version", "version"],
  # The same record as XML, and counters that change daily.
  {drop: ["xml", "viewCount", "viewsOverTime", "downloadCount", "downloadsOverTime",
          "citationCount", "citationsOverTime", "referenceCount", "partCount", "partOfCount",
          "versionCount", "versionOfCount", "relationships"]}
];
