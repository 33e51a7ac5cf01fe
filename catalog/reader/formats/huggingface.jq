# The Hugging Face Hub: /api/datasets and /api/datasets/ID.  Most metadata is in the tags, such as
# "license:mit".  The optional cardData is the YAML header of the dataset's README.
#
# detect 500: id=* !title tags[]=license:*|tags[]=language:*|tags[]=task_categories:*
# detect 500: id=* !title tags[]=size_categories:*|tags[]=region:*|cardData{}
# detect 500: id=* !title sha likes

def hub: "https://huggingface.co/datasets/";

# {list: the member that a tag is added to, value}; nothing for tags about the Hub itself.
def read_tag($id):
  . as $tag
  | split(":") as [$kind, $more]
  | ltrimstr("\($kind):") as $value
  | if startswith("croissant") then empty
    elif $more == null then {list: "keywords", value: $tag}
    elif $kind == "license" then {list: "licences", $value}
    elif $kind == "language" then {list: "languages", $value}
    elif $kind == "format" then
      {list: "files", value: {url: "\(hub)\($id)/tree/main", format: $value}}
    elif $kind == "doi" then {list: "identifiers_here", $value}
    elif $kind == "arxiv" then {list: "papers", value: "https://arxiv.org/abs/\($value | cut(40))"}
    elif $kind | IN("task_categories", "task_ids", "modality") then {list: "keywords", $value}
    elif $kind | IN("size_categories", "annotations_creators", "language_creators",
                    "multilinguality", "source_datasets", "library", "region") then empty
    else {list: "keywords", value: $tag}
    end;

# Use the card where no tag has the information.
def from_card($key; $name):
  when(has($name) | not; set_list($name; .cardData | member($key) | items | strings));

# Several licences apply to different parts, or are alternatives: all go into one text.  The card
# gives the name and link of the licence "other".
def licence($id):
  text("cardData.license_name") as $name
  | (text("cardData.license_link")
     | when(. != "" and (contains("://") | not); "\(hub)\($id)/blob/main/\(cut(200))")) as $link
  | [.licences | children | strings | when(. == "other" and $name != ""; $name) | cut(100)]
  | reduce .[1:][] as $next (.[0] // ""; when(utf8bytelength < 500; "\(.); \($next)"))
  | when(. != "" and $link != "" and ($link | utf8bytelength) < 300; "\(.) (\($link))")
  | cut(899);

def with_terms:
  set_text("terms"; [text("cardData.license_details", "cardData.extra_gated_prompt"),
                     (at("cardData.extra_gated_eu_disallowed") | select(. == true)
                      | "Not available in the European Union.")]
                    | join_texts("\n\n"));

def record:
  (text("id") | cut(200)) as $id
  | reduce ({list: "identifiers_here", value: $id}, (.tags | children | strings | read_tag($id)))
      as {$list, $value} (.; .[$list] = [(.[$list] | arrays[]), $value])
  | from_card("license"; "licences")
  | from_card("language"; "languages")
  # That is the language of the data.  A card does not say in which one it is written.
  | .["@language"] = "und"
  | from_card("tags"; "keywords")
  | set_text("licence"; licence($id))
  | del(.licences)
  | .name = $id
  | .page = hub + $id
  | set_text("owner"; $id | if contains("/") then split("/")[0] else "" end)
  | set_text("owner"; text("author") | cut(200))
  | when(.private == false; del(.private))
  | when(.disabled == true; .["@deleted"] = true)
  | with_terms
  | .["@open"] = (.gated == false)
  # "auto" or "manual": a user has to log in and accept terms.
  | when(.gated | type == "string" or . == true; .access = "restricted");

# The Hub truncates the README and appends a notice; many of the remaining lines are blank.
def excerpt:
  when(type == "string";
       split("See the full description on the dataset page:")[0] // ""
       | [split("\n")[] | scan("[^ \t].*")]
       | join("\n"));

def fields: [
  ["identifiers_here", "identifier"],
  ["cardData.pretty_name", "title"],
  ["name", "title"],
  ["description", "description", "excerpt"],
  ["keywords", "keyword"],
  ["licence", "license"],
  ["languages", "language"],
  ["owner", "publisher.name"],
  ["createdAt", "issued"],
  ["lastModified", "modified"],
  ["terms", "rights"],
  ["access", "accessRights"],
  ["papers", "isReferencedBy"],
  ["page", "landingPage"],
  ["files", "distribution", [["url", "accessURL"], ["format", "format"]]],
  ["private", "private"],
  # About the Hub, or mapped above.
  {drop: ["id", "_id", "key", "sha", "name", "tags", "author", "likes", "gated", "disabled",
          "siblings", "downloads", "downloadsAllTime", "trendingScore", "usedStorage", "cardExists",
          "lastAuthor", "updatedAt", "cardData.tags", "cardData.license", "cardData.license_name",
          "cardData.license_link", "cardData.language", "cardData.task_categories",
          "cardData.size_categories", "cardData.license_details", "cardData.extra_gated_prompt"]},
  # Columns and file sizes, which change with each upload.
  {drop: ["cardData.dataset_info", "cardData.configs"]}
];
