# Pure, the research information system: /data-sets of its API, and the older web services (524 and
# earlier), which write each text as [{"locale", "value"}].  Only datasets are read.
#
# detect 230: pureId title
# detect 230: uuid managingOrganization

def is_dataset:
  (text("type.uri") | . == "" or contains("/dataset/"))
  and (text("systemName") | IN("", "DataSet"));

# Remove the marks of a public record; the reader takes any others as reasons to leave it out.
def drop_public:
  when(first_text("workflow.step", "workflow.workflowStep") | IN("validated", "approved");
       del(.workflow))
  | when(text("visibility.key") == "FREE"; del(.visibility))
  | when(text("workflow.workflowStep") | IN("entryInProgress", "forApproval"); .draft = true)
  | when(.confidential == true; .private = true)
  | del(.confidential);

# The people with the role of creator, or all if nobody has it.
def creators:
  [first(member("contributors", "persons", "personAssociations"))
   | children
   | select(text("name.lastName") != "")]
  | (.[] | select(first_text("role.uri", "personRole.uri") | endswith("/creator"))) // .[]
  | [text("name.firstName", "name.lastName") | cut(140)] as $parts
  | {name: ($parts | join_texts(" ")), familyName: $parts[1]} | set_text("givenName"; $parts[0]);

# The strings in lists below "freeKeywords", whose depth depends on the version.
def keywords($is_free; $levels):
  select($levels > 0)
  | if type == "array" then
      .[] | if type == "string" then select($is_free) else keywords($is_free; $levels - 1) end
    else
      objects | keys[] as $key | .[$key] | keywords($is_free or $key == "freeKeywords"; $levels - 1)
    end;

# {"text": [{"locale", "value"}]} as {"en_GB": "Wells"}.
def localised:
  if type != "object" then .
  elif has("text") then
    reduce (.text | children | objects | select(has("value"))) as $one ({};
      .[($one.locale | strings) // "und"] = $one.value)
  else (.value | strings) // .
  end;

# A term of a classification, in English if possible.
def term:
  localised
  | when(type == "object" and . != {}; .[first(keys | (.[] | select(startswith("en"))), .[0])]);

def pad($width): when(length < $width; "0" + . | pad($width));

# {"year": 2010, "month": 3}
def pure_date:
  when(type == "object";
       [.year, .month, .day | integer]
       | leading(. != null and length <= 4 and (startswith("-") | not))
       | select(. != [])
       | [(.[0] | pad(4)), (.[1:][] | pad(2))]
       | join("-"));

def is_future: . as $date | any(null | convert("today") | values; . < $date[:10]);

def is_hidden_file:
  (text("visibility.key") | IN("", "FREE") | not) or (text("visibleOnPortalDate") | is_future);

# The term of a permission may be in any language, but its URI is not.  The strictest comes first.
def level:
  ([at("openAccess.openAccessPermission", "openAccessPermission")][0] // {}) as $permission
  | ($permission | text("uri") | split("/")[-1]) as $code
  | ([$permission | member("term") | term | strings | ascii_downcase][0]) as $term
  | if $code | IN("closed", "embargoed", "restricted") then $code | select(. != $term)
    else (at("openAccess.openAccessEmbargoDate") | pure_date | strings | select(is_future)
          | "Embargoed until \(.)"),
         (select(any(.documents | items; is_hidden_file)) | "restricted")
    end;

def with_access:
  default("level"; level)
  | when(.documents | type == "array"; .documents |= map(select(is_hidden_file | not)))
  | set_text("terms"; [.legalConditions | items | member("description") | term | strings]
                      | join_texts("\n\n"));

def record:
  select(is_dataset)
  | drop_public
  | with_access
  | set_list("creators"; creators)
  | set_list("words"; .keywordGroups | keywords(false; 8))
  | [member("doi") | when(type == "object"; member("doi"))] as $doi
  | when($doi != []; .link_of_doi = ($doi[0] | convert("doi")))
  | set_list("identifiers_here"; member("uuid"), (.link_of_doi | strings));

def period: [["startDate", "startDate", "pure_date"], ["endDate", "endDate", "pure_date"]];

def file: [
  ["title", "title"],
  ["fileName", "title"],
  ["url", "downloadURL"],
  ["mimeType", "mediaType"],
  ["size", "byteSize"],
  ["license.term", "license", "term"],
  ["documentLicense.term", "license", "term"],
  {drop: ["title", "fileName", "type", "pureId", "fileId", "license", "documentLicense", "created",
          "creator", "visibility", "visibleOnPortalDate", "fileStoreLocations", "uploadedFile",
          "remoteFile"]}
];

def fields: [
  ["identifiers_here", "identifier"],
  ["title", "title", "localised"],
  ["descriptions.value", "description", "localised"],
  ["words", "keyword"],
  ["license.term", "license", "term"],
  ["terms", "rights"],
  ["level", "accessRights"],
  ["openAccess.openAccessPermission.term", "accessRights", "term"],
  ["openAccessPermission.term", "accessRights", "term"],
  ["creators", "creator"],
  ["publisher.name", "publisher.name", "localised"],
  ["managingOrganisationalUnit.name", "publisher.name", "localised"],
  ["managingOrganization.name", "publisher.name", "localised"],
  ["publicationAvailableDate", "issued", "pure_date"],
  ["publicationDate", "issued", "pure_date"],
  ["modifiedDate", "modified"],
  ["info.modifiedDate", "modified"],
  ["temporalCoveragePeriod", "temporal", period],
  ["geoLocation.geographicalCoverage", "spatial.name", "localised"],
  ["geographicalCoverage", "spatial.name", "localised"],
  ["portalUrl", "landingPage"],
  ["info.portalUrl", "landingPage"],
  ["link_of_doi", "landingPage"],
  ["documents", "distribution", file],
  ["visibility", "visibility"],
  ["workflow", "workflow"],
  # About the register, or mapped above.
  {drop: ["doi", "uuid", "info", "type", "pureId", "version", "license", "publisher", "createdBy",
          "createdDate", "modifiedBy", "modifiedDate", "systemName", "openAccess", "portalUrl",
          "link_of_doi", "descriptions", "keywordGroups", "persons", "contributors",
          "personAssociations", "organizations", "organisationalUnits", "managingOrganization",
          "managingOrganisationalUnit", "openAccessPermission", "openAireCompliant",
          "prettyUrlIdentifiers", "previousUuids", "totalNumberOfAuthors", "externallyManaged"]}
];
