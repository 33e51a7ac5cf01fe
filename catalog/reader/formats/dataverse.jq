# Dataverse: datasets from the native API, its exports (also OAI-ORE) and the search.
#
# records: data.items
# detect 10: ore:describes @context.dvcore
# detect 100: in:data.items
# detect 120: data.latestVersion data.identifier
# detect 120: latestVersion identifier
# detect 120: datasetVersion|data.metadataBlocks|metadataBlocks
# detect 120: global_id|identifier_of_dataverse type

# --- OAI-ORE, which is converted to the native form first ---

# Names that differ in more than their prefix; null: the member is dropped.
def ore_names: {
  "schema:license": "license",
  "schema:version": "version",
  "schema:datePublished": "publicationDate",
  "schema:dateModified": "lastUpdateTime",
  "schema:creativeWorkStatus": "versionState",
  "ore:aggregates": "files",
  "schema:name": null,
  "schema:hasPart": null,
  "schema:isPartOf": null,
  "schema:includedInDataCatalog": null,
  "@type": null,
  # Before version 6 the names were the labels of the user interface.
  "Title": "title",
  "Author": "author",
  "Subject": "subject",
  "Language": "language",
  "citation:Description": "dsDescription",
  "citation:Keyword": "keyword",
  "citation:Contact": "datasetContact",
  "citation:Point of Contact": "datasetContact",
  "author:Name": "authorName",
  "keyword:Term": "keywordValue",
  "dsDescription:Text": "dsDescriptionValue",
  "datasetContact:Name": "datasetContactName",
  "datasetContact:E-mail": "datasetContactEmail"
};

def native_name:
  if in(ore_names) then ore_names[.]
  else when(contains(":"); split(":")[1:] | join(":"))
  end;

def rename($levels):
  if $levels == 0 then .
  elif type == "array" then map(rename($levels - 1))
  elif type == "object" then
    . as $ore
    | reduce keys[] as $key ({};
        ($key | native_name) as $name
        | when($name != null;
               default($name; $ore[$key] | when($name != "files"; rename($levels - 1)))))
  else .
  end;

# An object of those members that exist, under new names.
def pick_as($names):
  . as $from
  | reduce ($names | keys[]) as $name ({}; default($name; $from | member($names[$name])));

def native_file:
  pick_as({"label": "schema:name", description: "schema:description", file: "schema:sameAs"})
  + {dataFile:
       (pick_as({contentType: "schema:fileFormat", filesize: "dvcore:filesize",
                 checksum: "dvcore:checksum"})
        | when(has("checksum"); .checksum |= pick_as({type: "@type", value: "@value"})))};

# Older exports have "doi:10.5072/X" as their id, and newer ones its URL.
def with_native_id:
  text("@id") as $id
  | [("https://doi.org/", "doi:") as $prefix | $id | after($prefix)] as [$doi]
  | del(.["@id"])
  | if $doi == null then set_text("datasetPersistentId"; $id)
    else .datasetPersistentId = "doi:\($doi)" | .persistentUrl = "https://doi.org/\($doi)"
    end;

def from_ore:
  (.["ore:describes"] | objects | rename(4)) // {}
  | .files = [.files | items | native_file]
  | with_native_id;

# --- the native form ---

# Metadata blocks hold nested fields, {"typeName", "value"}; this makes them plain members.  The
# key of a field is not always its typeName.
def plain($depth):
  if $depth > 8 then null
  elif type == "array" then map(plain($depth + 1))
  elif type != "object" then .
  elif has("value") and has("typeName") then .value | plain($depth + 1)
  else
    . as $fields
    | reduce keys[] as $key ({};
        .[($fields[$key] | member("typeName") | strings) // $key] =
          ($fields[$key] | plain($depth + 1)))
  end;

def lift_fields:
  reduce (.metadataBlocks | children | member("fields") | children | objects
          | select(.typeName | type == "string")) as $field
    (del(.metadataBlocks); .[$field.typeName] = ($field | plain(0)));

# "doi:10.5072/FK2/ABC", as the search has it.
def persistent_id:
  select(text("protocol") != "")
  | (text("protocol") | cut(20)) + ":" + (text("authority") | cut(250))
    + (text("separator") | when(. == ""; "/") | cut(4)) + (text("identifier") | cut(250));

def version:
  (.versionNumber | scalar | values | cut(30)) + "."
  + (.versionMinorNumber | scalar // "0" | cut(30));

# A file is on the dataset's page, and below the portal if --base is given.
def with_links($page):
  [at("dataFile.id") | integer] as [$id]
  | when($id != null and base != null; .file = ("/api/access/datafile/\($id)" | below))
  | set_text("page"; $page);

def record:
  when(has("ore:describes") and ([at("@context.dvcore")] != []); from_ore)
  | unwrap("data")
  | unwrap("datasetVersion")
  | unwrap("latestVersion")
  | select(.type != "file" and .type != "dataverse")
  | lift_fields
  | default("datasetPersistentId"; persistent_id)
  | default("version"; version)
  | text("persistentUrl") as $page
  | .files = [.files | children | objects | with_links($page)];

def state: strings | {DRAFT: "draft", DEACCESSIONED: "deleted"}[.];

def agent: [
  ["", "name"],
  ["authorName", "name"],
  ["producerName", "name"],
  ["distributorName", "name"],
  ["authorIdentifier", "id"],
  ["producerURL", "url"],
  ["distributorURL", "url"]
];

def contact: [["datasetContactName", "fn"], ["name", "fn"], ["datasetContactEmail", "hasEmail"]];
def period: [["timePeriodCoveredStart", "startDate"], ["timePeriodCoveredEnd", "endDate"]];
def place: [
  ["otherGeographicCoverage", "name"],
  ["city", "name"],
  ["state", "name"],
  ["country", "country"]
];

def file: [
  ["dataFile.persistentId", "id"],
  ["label", "title"],
  ["dataFile.filename", "title"],
  ["description", "description"],
  ["dataFile.description", "description"],
  ["page", "accessURL"],
  ["file", "downloadURL"],
  ["dataFile.contentType", "mediaType"],
  ["dataFile.filesize", "byteSize"],
  ["dataFile.checksum", "checksum", [["type", "algorithm"], ["value", "value"]]],
  ["dataFile.md5", "checksum"]
];

def fields: [
  ["global_id", "identifier"],
  ["datasetPersistentId", "identifier"],
  ["title", "title"],
  ["name", "title"],
  ["dsDescription.dsDescriptionValue", "description"],
  ["description", "description"],
  ["keyword.keywordValue", "keyword"],
  ["keywords", "keyword"],
  ["subject", "theme"],
  ["subjects", "theme"],
  ["topicClassification.topicClassValue", "theme"],
  ["persistentUrl", "landingPage"],
  ["url", "landingPage"],
  ["license.uri", "license"],
  ["license.name", "license"],
  ["license", "license"],
  ["termsOfUse", "rights"],
  ["author", "creator", agent],
  ["authors", "creator", agent],
  ["publisher", "publisher"],
  ["distributor", "publisher", agent],
  ["producer", "publisher", agent],
  ["datasetContact", "contactPoint", contact],
  ["contacts", "contactPoint", contact],
  ["publicationDate", "issued"],
  ["published_at", "issued"],
  ["releaseTime", "modified"],
  ["updatedAt", "modified"],
  ["lastUpdateTime", "modified"],
  ["language", "language"],
  ["timePeriodCovered", "temporal", period],
  ["geographicCoverage", "spatial", place],
  ["geographicBoundingBox", "spatial", "box"],
  ["version", "version"],
  ["files", "distribution", file],
  ["versionState", "state", "state"],
  # About the response, or mapped above in another form.
  {drop: ["status", "score", "citation", "citationHtml", "protocol", "authority", "separator",
          "identifier"]}
];
