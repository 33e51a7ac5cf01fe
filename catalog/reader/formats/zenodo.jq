# Zenodo and other InvenioRDM repositories: InvenioRDM's form of the API, and the older one that
# Zenodo still serves.
#
# records: hits.hits
# detect 180: metadata.creators links.self

# The older form has no type, but only a person has an ORCID iD.
def is_person: text("person_or_org.type") == "personal" or text("orcid") != "";

# Whether the harvester chose this API itself (tools/harvest/entry_point.c).  It used OAI-PMH for
# such a repository until version 0.4.0, so the ids and the selection are those of DCAT.
def is_discovered: base // "" | contains("allversions=true") and contains("sort=oldest");

def is_wanted:
  (split("-")[0] // "") as $type
  | ($type | IN("", "dataset"))
    or (($type | IN("image", "video", "audio", "model", "workflow", "lesson", "other"))
        and is_discovered and (base | contains("/api/communities/") | not));

def registry_id:
  (at("orcid") | strings | "https://orcid.org/\(.)"),
  (at("person_or_org.identifiers") | items | select(text("scheme") | IN("orcid", "ror"))
   | "https://\(.scheme).org/\(text("identifier"))"),
  (at("person_or_org.identifiers.identifier") | strings);

# With the second identifier, a listing keeps its id in every protocol; see
# node/publish/alias.h.  Zenodo's older form lacks the one of OAI-PMH.
def with_names($doi):
  (if has("conceptrecid") then "oai:zenodo.org:\(.id | scalar)" else text("pids.oai.identifier") end)
    as $oai
  | [(select(is_discovered) | $doi | select(. != "") | "https://doi.org/\(.)"),
     $doi, (.id | scalar | values) | select(. != "")][0] as $first
  | set_list("names"; ($first | values), ([$oai, $doi | select(. != "" and . != $first)][0] | values));

def with_access:
  first_text("access.embargo.until", "embargo_date") as $until
  | if any(at("access.embargo.active"); . == true) or text("access_right") == "embargoed" then
      .level = ("Embargoed" + ($until | when(. != ""; " until " + .)))
    elif text("access.files") == "restricted" and text("access_right") != "closed" then
      .level = "restricted"
    else set_text("level"; first_text("access_right", "access.files"))
    end
  | when(text("access.record") == "restricted"; .private = true)
  | when(.is_draft == true or .is_published == false or .submitted == false; .draft = true)
  | when(any(at("deletion_status.is_deleted"); . == true); .["@deleted"] = true);

# The conditions of a request and the reason for an embargo matter only while the files are closed.
def access_terms:
  select(text("level") | IN("", "open", "public") | not)
  | text("access_conditions", "parent.access.settings.accept_conditions_text"),
    (select(.level | startswith("Embargoed")) | text("access.embargo.reason"));

# A custom licence has no id.  Its texts are maps by language.
def words($name): [member($name) | (member("en"), first_child, .) | strings][0] // "";
def custom_terms:
  .rights | items | select(text("id") == "")
  | [words("title"), words("description"), text("link")] | join_texts("\n");

# InvenioRDM has the files in an object, by name.  Only Zenodo adds their links.
def files_by_name:
  text("links.self_html") as $page
  | .files.entries | children | objects
  | select(any(at("access.hidden"); . == true) | not)
  | when($page != "" and first_text("links.content", "links.self") == "";
         .links = {content: "\($page)/files/\(text("key") | @uri)"});

def record:
  unwrap("metadata")
  | first_text("resource_type.type", "resource_type.id") as $type
  | select($type | is_wanted)
  | when($type | IN("", "dataset") | not; .kind = $type)
  | first_text("pids.doi.identifier", "doi") as $doi
  | set_text("page"; $doi)
  | with_names($doi)
  # All versions of a record share its concept DOI.
  | set_text("conceptdoi"; first_text("conceptdoi", "parent.pids.doi.identifier"))
  | set_list("creators"; .creators | items | objects | when(is_person; .nameType = "Personal")
                         | default("uri"; registry_id))
  | set_list("communities"; at("parent.communities.entries") | items | member("slug"))
  | with_access
  | [custom_terms] as $custom
  | [access_terms, text("copyright") | select(. != "")] as $more
  | set_list("terms"; if $more == [] or $custom + $more == [.access_conditions] then $custom[]
                      else $custom + $more | join_texts("\n\n")
                      end)
  | when(.files | type == "object"; .files = [files_by_name]);

def person: [
  ["name", "name"],
  ["person_or_org.name", "name"],
  ["uri", "id"],
  {drop: ["person_or_org", "orcid"]}
];

def file: [
  ["key", "title"],
  ["size", "byteSize"],
  ["mimetype", "mediaType"],
  ["checksum", "checksum", "checksum"],
  ["links.content", "downloadURL"],
  ["links.self", "downloadURL"],
  {drop: ["id", "file_id", "version_id", "storage_class", "links", "ext", "access"]}
];

def fields: [
  ["names", "identifier"],
  ["kind", "type"],
  ["title", "title"],
  ["description", "description"],
  ["publication_date", "issued"],
  ["updated", "modified"],
  ["modified", "modified"],
  ["creators", "creator", person],
  ["publisher", "publisher"],
  ["keywords", "keyword"],
  ["subjects.subject", "keyword"],
  ["subjects.term", "keyword"],
  ["license.id", "license"],
  ["rights.id", "license"],
  ["terms", "rights"],
  ["access_conditions", "rights"],
  ["level", "accessLevel"],
  ["language", "language"],
  ["languages.id", "language"],
  ["version", "version"],
  ["conceptdoi", "isVersionOf", "doi"],
  ["links.self_html", "landingPage"],
  ["page", "landingPage", "doi"],
  ["files", "distribution", file],
  # Counters and internal state of the server.
  {drop: ["id", "page", "recid", "links", "doi_url", "pids", "stats", "state", "status",
          "submitted", "created", "modified", "revision", "revision_id", "versions", "owners",
          "is_published", "is_draft", "resource_type", "doi", "access.record",
          "access.files", "access.status", "access.embargo.active", "access.embargo.until",
          "access_right",
          "embargo_date", "rights", "parent", "ui", "swh", "media_files", "deletion_status",
          "internal_notes", "tombstone", "copyright"]}
];
