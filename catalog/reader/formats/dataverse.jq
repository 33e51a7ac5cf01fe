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
  "schema:inLanguage": "metadataLanguage",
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
  pick_as({"label": "schema:name", description: "schema:description", file: "schema:sameAs",
           restricted: "dvcore:restricted", directoryLabel: "dvcore:directoryLabel"})
  + {dataFile:
       (pick_as({contentType: "schema:fileFormat", filesize: "dvcore:filesize",
                 checksum: "dvcore:checksum", originalFileFormat: "dvcore:originalFileFormat",
                 embargo: "dvcore:embargoed", retention: "dvcore:retained"})
        | when(has("embargo"); .embargo |= rename(1))
        | when(has("retention"); .retention |= rename(1))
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
  (.["ore:describes"] | objects
   | set_text("schema:creativeWorkStatus"; text("schema:creativeWorkStatus.schema:name"))
   | rename(4)) // {}
  | unwrap("fileTermsOfAccess")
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

# A file is on the dataset's page, and below the portal if its URL is known.
def with_links($page; $base):
  [at("dataFile.id") | integer] as [$id]
  | when($id != null and $base != null;
         .file = (($base | select(contains("/api/")) | split("/api/")[:-1] | join("/api/")) // ""
                  | "\(.)/api/access/datafile/\($id)" | below))
  | set_text("page"; $page);

# Older releases give the original's type, but not its name.
def original_extension:
  (text("dataFile.originalFileName") | split(".")[1:][-1])
  // {"text/csv": "csv", "text/comma-separated-values": "csv", "text/tsv": "tsv",
      "application/x-spss-sav": "sav", "application/x-spss-por": "por",
      "application/x-rlang-transport": "RData",
      "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": "xlsx"
     }[text("dataFile.originalFileFormat")]
  // (text("dataFile.originalFileFormat") | select(startswith("application/x-stata")) | "dta")
  // "tab";

# Dataverse converts uploaded tables to .tab, but the checksum remains that of the upload.
def as_original:
  original_extension as $extension
  | set_text("label"; first_text("label", "dataFile.filename")
                      | when(endswith(".tab"); rtrimstr("tab") + $extension))
  | set_text("file"; text("file") | when(. != "" and (contains("format=original") | not);
                                         . + (if contains("?") then "&" else "?" end)
                                         + "format=original"))
  | .dataFile |= del(.filename, .filesize, .originalFileFormat, .originalFileSize)
                 + pick_as({contentType: "originalFileFormat", filesize: "originalFileSize"});

def with_folder:
  set_text("label"; [text("directoryLabel"), first_text("label", "dataFile.filename")]
                    | join_texts("/"))
  | del(.directoryLabel);

# Without today's date, that of the version's release is the latest that has certainly come.
def today: (null | convert("today")) // text("releaseTime") | .[:10];

def embargo($today): text("dataFile.embargo.dateAvailable") | select(. > $today);
def expiry($today): text("dataFile.retention.dateUnavailable") | select(. != "" and . < $today);

def reason($rule): text("dataFile.\($rule).reason") | when(. != ""; ": " + .);

# The API refuses an expired file, and any file whose guestbook has not been filled in.
def with_file_access($today; $has_guestbook):
  [expiry($today)] as [$expiry]
  | when($expiry != null or $has_guestbook; del(.file))
  | if $expiry != null then
      .rights = "Not available: the retention period ended on \($expiry)\(reason("retention"))"
    elif .restricted == true then .rights = "Restricted access"
    else default("rights"; "Embargoed until \(embargo($today))\(reason("embargo"))",
                           (select($has_guestbook) | "Fill in the guestbook to download this file"))
    end;

# One restricted file restricts the dataset, since the open ones may be only documentation.
def with_access:
  today as $today
  | (.guestbookId != null) as $has_guestbook
  | .files |= map(with_file_access($today; $has_guestbook))
  | if .files != [] and all(.files[]; [expiry($today)] != []) then .accessRights = "non-public"
    elif any(.files[]; .restricted == true or [expiry($today)] != [])
         or (.files == [] and text("termsOfAccess") != "") then
      .accessRights = "restricted"
      | set_text("termsOfUse"; [text("termsOfUse", "termsOfAccess", "availabilityStatus")]
                               | join_texts("\n\n"))
      | del(.termsOfAccess, .availabilityStatus)
    else default("accessRights"; "Embargoed until \([.files[] | embargo($today)] | max | values)")
    end;

# The parts of custom terms that follow termsOfUse, with their headings.
def custom_terms: [
  ["confidentialityDeclaration", "Confidentiality declaration"],
  ["specialPermissions", "Special permissions"],
  ["restrictions", "Restrictions"],
  ["citationRequirements", "Citation requirements"],
  ["depositorRequirements", "Depositor requirements"],
  ["conditions", "Conditions"],
  ["disclaimer", "Disclaimer"]
];

def with_terms:
  reduce custom_terms[] as [$name, $heading] (.;
    when(text($name) != "";
         .termsOfUse = ([text("termsOfUse"), "\($heading): \(.[$name])"] | join_texts("\n\n"))
         | del(.[$name])));

# In a search result, "publisher" is the collection.  Elsewhere it is the name of the installation,
# which many institutions may share.
def with_repository:
  when(has("global_id") | not; default("repository"; member("publisher")) | del(.publisher));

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
  | base as $base
  | .files = [.files | children | objects | with_links($page; $base)
              | when((.dataFile | type == "object") and text("dataFile.originalFileFormat") != "";
                     as_original)
              | with_folder]
  | with_terms
  | with_access
  | with_repository
  | set_text("@language"; text("metadataLanguage"))
  # See tools/harvest/detail.c.
  | .["@copy"] = ($base // "" | endswith("#linked"))
  | .["@open"] = (.accessRights == null and .files != [] and all(.files[]; .restricted == false));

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
  ["rights", "rights"],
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
  ["accessRights", "accessRights"],
  ["author", "creator", agent],
  ["authors", "creator", agent],
  ["distributor", "publisher", agent],
  ["producer", "publisher", agent],
  ["producers", "publisher", agent],
  ["publisher", "publisher"],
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
          "identifier", "isPartOf"]}
];
