# OGC API Records, as GeoNetwork 4, pycsw, pygeoapi and the WMO's information system serve it:
# GeoJSON whose features describe datasets.  STAC items look alike, but are data.
#
# detect 260: links.href properties.title properties.type !stac_version

def contacts: at("properties.contacts") | children;

def contacts_with(roles):
  contacts | select(any(member("roles") | children | strings // text("name"); IN(roles)));

def is_html: text("type") | startswith("text/html");

def is_page:
  text("rel") as $rel | $rel == "about" or (($rel | IN("canonical", "alternate")) and is_html);

def is_file:
  text("rel")
  | IN("license", "about", "canonical", "alternate", "self", "root", "parent", "collection", "next",
       "prev", "search", "items", "describedby", "icon", "preview")
  | not;

def needs_account: any(member("security") | children; true);

def record:
  # A row maps each element of a list separately, so the two ends are wrapped.
  set_list("period";
           (at("time.interval") | values) // (at("time.date", "time.timestamp") | strings | [., .]))
  | set_list("identifiers";
             (.id | values), (at("properties.externalIds") | items | strings, member("value")))
  | when(.geometry == null and (.bbox | type == "array"); .box = {bbox})
  | default("publisher";
            contacts_with("publisher"),
            contacts_with("owner", "custodian", "host", "distributor", "provider"),
            contacts)
  | default("creator";
            contacts_with("author", "creator", "originator", "producer", "principalInvestigator"))
  | default("contact"; contacts_with("pointOfContact", "contact"))
  | default("license_link"; .links | children | select(text("rel") == "license") | member("href"))
  | default("page"; .links | children | select(is_page) | member("href"))
  | set_list("files"; .links | children | select(is_file)
                      | when(needs_account; .rights = "An account is required"))
  | when(any(.files | items; needs_account);
         .level = ([at("properties.accessRights") | values] | if . == [] then "restricted"
                                                              else ["restricted"] + . end));

# ["2010-01-01", ".."]
def interval:
  [children | (strings | select(. != "..")) // null] as [$start, $finish]
  | {}
  | default("startDate"; $start | values)
  | default("endDate"; $finish | values);

def specific_type: select(. != "dataset");

def party: [
  ["organization", "name"],
  ["name", "name"],
  ["emails.value", "email"],
  ["phones.value", "phone"],
  ["links.href", "url"],
  ["identifier", "id"],
  {drop: ["roles", "addresses", "position", "contactInstructions"]}
];

def file: [
  ["title", "title"],
  ["name", "title"],
  ["description", "description"],
  ["href", "accessURL"],
  ["type", "mediaType"],
  ["length", "byteSize"],
  ["rights", "rights"],
  {drop: ["rel", "hreflang", "channel"]}
];

def fields: [
  ["identifiers", "identifier"],
  ["properties.title", "title"],
  ["properties.description", "description"],
  ["properties.keywords", "keyword"],
  ["properties.themes.concepts.url", "theme"],
  ["properties.themes.concepts.title", "theme"],
  ["properties.themes.concepts.id", "theme"],
  ["properties.language.code", "language"],
  ["properties.language", "language"],
  ["properties.license", "license"],
  ["license_link", "license"],
  ["properties.rights", "rights"],
  ["level", "accessRights"],
  ["properties.accessRights", "accessRights"],
  ["properties.created", "issued"],
  ["properties.updated", "modified"],
  ["publisher", "publisher", party],
  ["creator", "creator", party],
  ["contact", "contactPoint", party],
  ["period", "temporal", "interval"],
  ["geometry", "spatial"],
  ["box", "spatial"],
  ["page", "landingPage"],
  ["files", "distribution", file],
  ["properties.type", "type", "specific_type"],
  {drop: ["properties.themes", "properties.contacts", "time", "links", "type", "conformsTo",
          "bbox", "id", "properties.externalIds"]}
];
