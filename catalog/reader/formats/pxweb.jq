# The tables of statistics offices: both versions of the PxWeb API, and Denmark's StatBank.
#
# detect 220: text updated
# detect 220: label firstPeriod

# Other types are menus.
def record:
  select(text("type") | . == "" or . == "t" or ascii_downcase == "table")
  | when(.category | IN("internal", "private"); .private = true)
  | [.links | children | select(text("rel") == "data")] as $links
  | when($links != []; .data = $links[0]);

# "2022M05" is a month, "2008K1" a quarter, and "2022U17" a week, of which the year is kept.
def period:
  when(type == "string" and (.[:4] | explode | all(48 <= . and . <= 57));
       if .[4:5] == "M" then "\(.[:4])-\(.[5:] | cut(2))"
       elif .[4:5] == "K" then "\(.[:4])Q\(.[5:] | cut(1))"
       elif .[4:5] == "U" then .[:4]
       else .
       end);

def data_link: [["href", "accessURL"], {drop: ["rel", "hreflang"]}];

def fields: [
  ["id", "identifier"],
  ["label", "title"],
  ["text", "title"],
  ["description", "description"],
  ["updated", "modified"],
  ["source", "publisher.name"],
  ["firstPeriod", "temporal.startDate", "period"],
  ["lastPeriod", "temporal.endDate", "period"],
  ["latestPeriod", "temporal.endDate", "period"],
  ["timeUnit", "accrualPeriodicity"],
  ["paths.label", "theme"],
  ["data", "distribution", data_link],
  {drop: ["type", "links", "paths", "sortCode", "category", "active"]}
];
