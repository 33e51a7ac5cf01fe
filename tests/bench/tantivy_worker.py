"""Index and search with the Tantivy library, for faceted.py.  This runs in the environment that has the package.

Each line of input and output is JSON.  The first line has the fields' weights, the page length and the documents.  Each
further line is a list of queries, and is answered with the total and the number of hits of each."""
import json
import sys

import tantivy


def main() -> None:
    weights, hits, documents = json.loads(sys.stdin.readline())
    builder = tantivy.SchemaBuilder()
    for field in weights:
        builder.add_text_field(field)
    index = tantivy.Index(builder.build())
    writer = index.writer(heap_size=1 << 30, num_threads=1)  # for one segment
    while documents:
        writer.add_document(tantivy.Document(**documents.pop()))
    writer.commit()
    writer.wait_merging_threads()
    index.reload()
    searcher, fields = index.searcher(), list(weights)
    for line in sys.stdin:
        found = (searcher.search(index.parse_query(text, fields, weights, conjunction_by_default=True), hits)
                 for text in json.loads(line))
        print(json.dumps([(one.count, len(one.hits)) for one in found]), flush=True)


if __name__ == "__main__":
    main()
