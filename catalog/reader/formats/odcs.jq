# Data contracts in the Open Data Contract Standard, version 3.  Contracts also hold servers, staff
# and sample values, so there is no field table: only the fields named here are published.
#
# detect 10: kind=DataContract
# detect 10: apiVersion=v3.* schema|servers
# Other kinds of contract are detected so that no generic reader publishes them.
# detect 10: dataContractSpecification

def prose($name): (member($name) | strings) // "";
def word($name): (member($name) | scalar | strings) // "";

# The defaults of datacontract-cli's `import` and `init`.
def is_placeholder: test("^\\W*my(\\W|_)*data(\\W|_)*contract((\\W|_)*id)?\\W*$"; "i");

# A physical type can list values or nested columns, as ENUM('a') and STRUCT<a INT> do.
def type_name:
  [prose("logicalType", "physicalType") | select(. != "")][0] // ""
  | split("(")[0] // "" | split("<")[0] // "" | cut(60);

# jq compiles a pattern at each call.  A character class with the flag "i" makes that far slower.
def names_level: test("^\\W*((data|information|security)(\\W|_)*)?(classification|sensitivity|confidentiality)((\\W|_)*level)?\\W*$"; "i");
def is_level: test("^\\W*((top|highly|strictly)(\\W|_)*)?(secret|confidential|restricted|sensitive|private|internal((\\W|_)*use)?((\\W|_)*only)?)\\W*$"; "i");

def is_text_field:
  IN("id", "name", "status", "version", "domain", "tenant", "dataProduct", "purpose", "usage", "limitations")
  or test("(Name|Type|Logic|[dD]escription)$");

# A classification is a field, a custom property, or a tag such as "secret" or "sensitivity:high".
# A level in an unknown field counts too, because its name may be misspelt.
def classification:
  (member("classification"),
   (objects | to_entries[] | select((.key | is_text_field | not) and (.value | strings | is_level)) | .value),
   (member("customProperties") | arrays[] | select(word("property") | names_level) | member("value")
    | if type == "array" then .[] else . end | select(tostring | test("^(none|open|unclassified|false)$"; "i") | not)),
   (member("tags") | arrays[] | strings | [splits("\\s*[:=]\\s*")]
    | select((.[-1] // "" | is_level) or (length == 2 and (.[0] | names_level))) | .[-1]))
  | values | tostring
  | select(. != "" and ascii_downcase != "public");

def element_name: [word("name", "physicalName") | select(. != "")][:1][];
def with_items: ., (member("items") | with_items);
def contents: with_items | member("properties") | arrays[];

# Some contracts list columns directly in the schema.  They become one table, named after the id.
def tables:
  [member("schema") | arrays[]] as $all
  | if $all != [] and all($all[]; [contents] == [] and ([word("logicalType", "type")] - ["", "object", "table", "view"] != []))
    then {name: word("id"), properties: $all}
    else $all[]
    end;

# An element and all that it contains, in the shape that catalog/reader/json/schema.h describes.
def elements($prefix; $depth; $inherited):
  element_name as $name
  | (first(with_items | classification) // $inherited) as $class
  | {name: ($prefix + $name), depth: $depth, classification: $class,
     type: (if $depth == 0 then "" else type_name end),
     description: ([prose("description", "businessName") | select(. != "")][0] // "")},
    (contents | elements(if $depth == 0 then "" else "\($prefix)\($name)." end; $depth + 1; $class));

def fee:
  select(word("priceAmount") | test("^(0+([.,]0*)?)?$") | not)
  | ([word("priceAmount", "priceCurrency")] | join_texts(" ")) as $amount
  | [$amount, word("priceUnit")] | join_texts(" / ");

def rejection:
  if word("apiVersion") | startswith("v3.") | not then
    {found: "another kind or version of data contract",
     expected: "the Open Data Contract Standard, version 3; convert it with 'datacontract export odcs'"}
  else
    [if word("id") == "" then "no id" else empty end,
     (("id", "name") as $key | word($key) | select(is_placeholder) | "the placeholder \($key) \(.)")]
    | select(. != [])
    | {found: join(" and "),
       expected: "a contract with its own id and name; set both, and the status \"active\""}
  end;

# The standard leaves the status open, and its own examples use "production" and "development".
def state:
  ascii_downcase
  | if IN("active", "production", "deprecated") then {}
    elif . == "retired" then {"@deleted": true}
    else {"@draft": true}
    end;

# The rank orders the versions of a contract as text: by status, and then as Semantic Versioning
# does, but with any number of parts.
def rank:
  def padded: gsub("(?<digits>[0-9]+)"; ("0" * 20 + .digits)[-20:]);
  (word("version") | ascii_downcase | ltrimstr("v") | sub("[+].*"; "") | split("-")) as $parts
  | ({active: "3", production: "3", deprecated: "2", retired: "1"}[word("status") | ascii_downcase] // "0")
    + ($parts[0] // "" | sub("([.]0+)+$"; "") | padded)
    + (if $parts[1] then " " + ($parts[1:] | join("-") | padded) else "!" end);

# See catalog_reader_schema_add().  The space keeps an id apart from the keys of names.
def outline:
  def names($prefix): ($prefix + element_name) as $name | $name, (contents | names($name + "."));
  select(word("apiVersion") | startswith("v3."))
  | {id: " \(word("id"))", rank: rank, names: [tables | names("")]};

def names_terms: ascii_downcase | test("licen[cs]|(^|[^a-z])terms([^a-z]|$)|terms[^a-z]*(of|and)|conditions");
def is_terms_link: (word("type") | names_terms) and (prose("url") | test("^https?://"; "i"));
def terms_links: member("authoritativeDefinitions") | arrays[] | select(is_terms_link) | .url;

# Notes name fields, and never show their values.
def notes:
  def filled: select(IN(null, "", [], {}) | not);
  def unread: {name: ., text: "field not published, because fedcat does not read it"};
  def misshapen: {name: ., text: "field not published, because it does not have the type or parts that the standard requires"};
  def licence: {name: ., text: "field not published, although it may state a licence or terms; repeat them in description.limitations"};
  # $known has the accepted types of each field that is read.
  def check($path; $known):
    objects | to_entries[] | select(.value | filled) | (.value | type) as $type
    | ($path + .key) as $name
    | if $known[.key] then select($known[.key] | contains($type) | not) | $name | misshapen
      elif .key | names_terms then $name | licence
      elif .key == "customProperties" then
        ($name | unread), (.value | arrays[] | word("property") | select(names_terms) | "\($name).\(cut(60))" | licence)
      elif .key == "authoritativeDefinitions" and IN($path; "", "description.") then
        select(any(.value | items; is_terms_link | not)) | $name | unread
      else $name | unread
      end;
  "string number" as $word
  | def element($path):
      if [element_name] == [] then "\($path)name" | misshapen
      else
        . as $element
        | check($path; {name: $word, description: "string", logicalType: "string", properties: "array", items: "object", classification: "string number boolean array object"}
                       + ({physicalName: "name", businessName: "description", physicalType: "logicalType"}
                          | with_entries(select(.value as $first | $element | word($first) == "") | .value = $word))),
          (select(prose("description") | utf8bytelength >= 2000)
           | {name: element_name, text: "the text was too long and was truncated"}),
          (member("items") | with_items | check("\($path)items."; {properties: "array", items: "object", classification: $word})),
          (contents | element("schema.properties."))
      end;
    [check(""; {apiVersion: $word, kind: $word, id: $word, name: $word, version: $word, status: $word, tags: "array",
                description: "object string", price: "object", schema: "array", classification: $word}
               + if word("name") == "" then {dataProduct: $word} else {} end),
     (member("description") | check("description."; {purpose: "string", usage: "string", limitations: "string"})),
     (member("price") | objects | check("price."; {priceAmount: $word, priceCurrency: $word, priceUnit: $word}),
        (select(length > 0 and word("priceAmount") == "") | "price" | misshapen)),
     (member("tags") | arrays[] | iterables | "tags" | misshapen),
     (tables | element("schema."),
        (select([contents | element_name] == []) | {name: element_name, text: "table not published, because it has no columns"}))]
  | unique_by([.text, .name]);

def record:
  {"@reject": rejection}
  // (
    [word("name", "dataProduct") | select(. != "" and (is_placeholder | not))][0] as $title
    | (member("description") // null) as $about
    | {identifier: word("id"),
       title: ($title // word("id")),
       accessLevel: "restricted",
       "@outline": {id: " \(word("id"))", rank: rank, "label": "\(word("id")) \(word("version"))"},
       "@notes": (notes + [select($title == null)
                           | {name: word("id"), text: "the contract has no name, so its id is the title; add a name"}]),
       "@schema": [tables | elements(""; 0; "")]}
      + (word("status") | state)
      + ([(., $about) | classification] | if . == [] then {} else {"@classified": .[0]} end)
      + ({version: word("version"),
          description: ([($about | strings, prose("purpose", "usage"))] | join_texts("\n\n")),
          rights: ([($about | prose("limitations")), ([($about, .) | terms_links] | unique[])] | join_texts("\n\n")),
          accessFee: ((member("price") | fee) // "")}
         | with_entries(select(.value != "")))
      + ([member("tags") | arrays[] | scalar | strings] | if . == [] then {} else {keyword: .} end));
