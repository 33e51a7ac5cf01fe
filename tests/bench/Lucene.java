/* tests/bench/Lucene.java - Apache Lucene 8 for tests/bench/lucene.c, which starts it, sends it terms and asks it
 * questions over its standard input and output; numbers are big-endian.
 *
 *   'D' document   number i32, values of five facets and a second theme u8; terms: form u8 (0 ends them, 1 begins a
 *                  text, whose field u8 follows), length u8, bytes; then what is asked for as a whole: kind u8 (0 ends them, 'k' a keyword,
 *                  'p' a publisher, 'n' a title, identifier or address), length u16, bytes
 *   'C'            commit                           -> u8
 *   'O'            merge into one segment           -> u8
 *   'S'            processor time, bytes on disk    -> i64 ns, i64
 *   'Q' question   kind u8, count facets u8, sideways u8, country i32, theme i32 (-1: any), offset i32, words u8, for
 *                  each: terms u8, for each: length u8, bytes   -> total i64, hits i32, their numbers i32, counts i32
 *                  [5][64] if they were asked for, time i64 ns, of the processor i64 ns
 *
 * Its first argument is a directory, the others are the weights of fields; without, all texts are one field.
 */
import java.io.*;
import java.lang.management.ManagementFactory;
import java.nio.file.*;
import java.util.*;
import java.util.function.IntFunction;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.*;
import org.apache.lucene.document.*;
import org.apache.lucene.facet.*;
import org.apache.lucene.facet.sortedset.*;
import org.apache.lucene.index.*;
import org.apache.lucene.search.*;
import org.apache.lucene.store.*;
import org.apache.lucene.util.BytesRef;

import static java.nio.charset.StandardCharsets.UTF_8;

public class Lucene {
	static final int FACETS = 5, VALUES = 64, HITS = 10, TEXT_GAP = 1000;
	static final String COUNTRY = "f0", THEME = "f4";
	static float[] weights = {1};
	static final int WORDS = 0, ANY = 1, PHRASE = 2, PREFIX = 3; /* enum tools_bench_engine_how */

	static class Terms extends TokenStream {
		final BytesTermAttribute term = addAttribute(BytesTermAttribute.class);
		final PositionIncrementAttribute position = addAttribute(PositionIncrementAttribute.class);
		final List<BytesRef> terms = new ArrayList<>();
		final List<Integer> steps = new ArrayList<>();
		int next;

		@Override public boolean incrementToken()
		{
			if (next == terms.size())
				return false;
			clearAttributes();
			term.setBytesRef(terms.get(next));
			position.setPositionIncrement(steps.get(next++));
			return true;
		}

		@Override public void reset() throws IOException
		{
			super.reset();
			next = 0;
		}
	}

	static DataInputStream in;
	static DataOutputStream out;
	static FSDirectory directory;
	static IndexWriter writer;
	static IndexSearcher searcher;
	static FacetsConfig facets = new FacetsConfig();
	static SortedSetDocValuesReaderState values;

	static void add() throws IOException
	{
		FieldType type = new FieldType();
		Document doc = new Document();
		Terms[] texts = new Terms[weights.length];
		Terms terms = null;
		int[] steps = new int[weights.length];
		int field = 0;

		type.setIndexOptions(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS);
		type.setTokenized(true);
		type.freeze();
		doc.add(new NumericDocValuesField("n", in.readInt()));
		int theme = -1;
		for (int f = 0; f <= FACETS; f++) {
			int value = in.readUnsignedByte();

			if (f < FACETS || value != theme) /* the last is a second theme */
				doc.add(new SortedSetDocValuesFacetField(f < FACETS ? "f" + f : THEME, "" + value));
			theme = value;
		}
		for (int form = in.readUnsignedByte(); form != 0; form = in.readUnsignedByte()) {
			if (form == 1) {
				field = Math.min(in.readUnsignedByte(), weights.length - 1);
				if (texts[field] == null)
					texts[field] = new Terms();
				terms = texts[field];
				steps[field] = terms.terms.isEmpty() ? 1 : TEXT_GAP;
				continue;
			}
			byte[] bytes = new byte[1 + in.readUnsignedByte()];

			bytes[0] = (byte)form;
			in.readFully(bytes, 1, bytes.length - 1);
			terms.terms.add(new BytesRef(bytes));
			terms.steps.add(form == 'w' ? steps[field] : 0); /* others stand where their word does */
			steps[field] = form == 'w' ? 1 : steps[field];
		}
		for (int i = 0; i < texts.length; i++)
			if (texts[i] != null)
				doc.add(new Field("text" + i, texts[i], type));
		for (int kind = in.readUnsignedByte(); kind != 0; kind = in.readUnsignedByte()) {
			byte[] bytes = new byte[in.readUnsignedShort()];

			in.readFully(bytes);
			if (kind == 'n')
				doc.add(new StringField("name", new BytesRef(bytes), Field.Store.NO));
			else
				doc.add(new SortedSetDocValuesFacetField("" + (char)kind, new String(bytes, UTF_8)));
		}
		writer.addDocument(facets.build(doc));
	}

	static BytesRef term() throws IOException
	{
		byte[] bytes = new byte[in.readUnsignedByte()];

		in.readFully(bytes);
		return new BytesRef(bytes);
	}

	static Term filter(String facet, int value)
	{
		return DrillDownQuery.term(facets.getDimConfig(facet).indexFieldName, facet, "" + value);
	}

	/* What some field has. */
	static Query inFields(IntFunction<Query> make)
	{
		BooleanQuery.Builder any = new BooleanQuery.Builder();

		if (weights.length == 1)
			return make.apply(0);
		for (int i = 0; i < weights.length; i++)
			any.add(new BoostQuery(make.apply(i), weights[i]), BooleanClause.Occur.SHOULD);
		return any.build();
	}

	static BytesRef[] first(BytesRef[][] words)
	{
		return Arrays.stream(words).map(terms -> terms[0]).toArray(BytesRef[]::new);
	}

	/* A word in any of its forms: with weights by BM25F, as ours. */
	static Query word(BytesRef[] terms)
	{
		SynonymQuery.Builder one = new SynonymQuery.Builder("text0");
		BM25FQuery.Builder weighted = new BM25FQuery.Builder();

		for (BytesRef term : terms) {
			one.addTerm(new Term("text0", term));
			weighted.addTerm(term);
		}
		for (int i = 0; i < weights.length; i++)
			weighted.addField("text" + i, weights[i]);
		return weights.length == 1 ? one.build() : weighted.build();
	}

	static Query query(int kind, BytesRef[][] words, int country, int theme)
	{
		BooleanQuery.Builder all = new BooleanQuery.Builder();

		if (kind == PHRASE)
			all.add(inFields(i -> new PhraseQuery("text" + i, first(words))), BooleanClause.Occur.MUST);
		else if (kind == PREFIX)
			all.add(inFields(i -> new PrefixQuery(new Term("text" + i, words[0][0]))), BooleanClause.Occur.MUST);
		else
			for (BytesRef[] terms : words)
				all.add(word(terms), kind == ANY ? BooleanClause.Occur.SHOULD : BooleanClause.Occur.MUST);
		if (country >= 0)
			all.add(new TermQuery(filter(COUNTRY, country)), BooleanClause.Occur.FILTER);
		if (theme >= 0)
			all.add(new TermQuery(filter(THEME, theme)), BooleanClause.Occur.FILTER);
		return all.build();
	}

	/* The most frequent values of each facet, with their names. */
	static List<FacetResult> count(Facets counts) throws IOException
	{
		List<FacetResult> best = new ArrayList<>();

		for (int f = 0; f < FACETS; f++)
			best.add(counts.getTopChildren(VALUES, "f" + f));
		return best;
	}

	static List<FacetResult> search(Query query, boolean counts, Collector best) throws IOException
	{
		FacetsCollector matches = counts ? new FacetsCollector() : null;

		searcher.search(query, counts ? MultiCollector.wrap(best, matches) : best);
		return counts ? count(new SortedSetDocValuesFacetCounts(values, matches)) : List.of();
	}

	static List<FacetResult> searchSideways(Query words, int country, int theme, Collector best) throws IOException
	{
		DrillDownQuery query = new DrillDownQuery(facets, words);

		if (country >= 0)
			query.add(COUNTRY, "" + country);
		if (theme >= 0)
			query.add(THEME, "" + theme);
		return count(new DrillSideways(searcher, facets, values).search(query, best).facets);
	}

	static void answer() throws IOException
	{
		int kind = in.readUnsignedByte();
		boolean counts = in.readUnsignedByte() != 0, sideways = in.readUnsignedByte() != 0;
		int country = in.readInt(), theme = in.readInt(), offset = in.readInt();
		BytesRef[][] words = new BytesRef[in.readUnsignedByte()][];

		for (int i = 0; i < words.length; i++) {
			words[i] = new BytesRef[in.readUnsignedByte()];
			for (int k = 0; k < words[i].length; k++)
				words[i][k] = term();
		}
		if (searcher == null) {
			searcher = new IndexSearcher(DirectoryReader.open(directory));
			searcher.setQueryCache(null); /* each question is new */
			values = new DefaultSortedSetDocValuesReaderState(searcher.getIndexReader());
		}
		long cpu = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime(), start = System.nanoTime();
		TopScoreDocCollector best = TopScoreDocCollector.create(offset + HITS, Integer.MAX_VALUE);
		List<FacetResult> counted = sideways ? searchSideways(query(kind, words, -1, -1), country, theme, best)
						     : search(query(kind, words, country, theme), counts, best);
		TopDocs found = best.topDocs(offset, HITS);

		start = System.nanoTime() - start;
		cpu = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - cpu;
		out.writeLong(found.totalHits.value);
		out.writeInt(found.scoreDocs.length);
		for (ScoreDoc hit : found.scoreDocs) {
			List<LeafReaderContext> leaves = searcher.getIndexReader().leaves();
			LeafReaderContext leaf = leaves.get(ReaderUtil.subIndex(hit.doc, leaves));
			NumericDocValues numbers = DocValues.getNumeric(leaf.reader(), "n");

			numbers.advanceExact(hit.doc - leaf.docBase);
			out.writeInt((int)numbers.longValue());
		}
		for (FacetResult facet : counted) {
			int[] all = new int[VALUES];

			for (int i = 0; facet != null && i < facet.labelValues.length; i++)
				all[Integer.parseInt(facet.labelValues[i].label)] = facet.labelValues[i].value.intValue();
			for (int count : all)
				out.writeInt(count);
		}
		out.writeLong(start);
		out.writeLong(cpu);
	}

	static void tell() throws IOException
	{
		long bytes = 0;

		for (String name : directory.listAll())
			bytes += directory.fileLength(name);
		out.writeLong(((com.sun.management.OperatingSystemMXBean)ManagementFactory.getOperatingSystemMXBean())
				      .getProcessCpuTime());
		out.writeLong(bytes);
	}

	public static void main(String[] args) throws IOException
	{
		IndexWriterConfig config = new IndexWriterConfig();

		if (args.length > 1) {
			weights = new float[args.length - 1];
			for (int i = 0; i < weights.length; i++)
				weights[i] = Float.parseFloat(args[i + 1]);
		}
		in = new DataInputStream(new BufferedInputStream(System.in, 1 << 20));
		out = new DataOutputStream(new BufferedOutputStream(System.out));
		facets.setMultiValued(THEME, true);
		for (String whole : new String[] {"k", "p"}) { /* counted when they are asked for */
			facets.setMultiValued(whole, true);
			facets.setIndexFieldName(whole, "whole-" + whole);
		}
		config.setMergeScheduler(new SerialMergeScheduler());
		config.setRAMBufferSizeMB(64);
		config.setUseCompoundFile(false);
		directory = FSDirectory.open(Paths.get(args[0]));
		writer = new IndexWriter(directory, config);
		for (int what = in.read(); what >= 0; what = in.read()) {
			if (what == 'D') {
				add();
				continue;
			}
			if (what == 'O')
				writer.forceMerge(1);
			if (what == 'O' || what == 'C') {
				writer.commit();
				searcher = null;
				out.writeByte(0);
			}
			if (what == 'S')
				tell();
			if (what == 'Q')
				answer();
			out.flush();
		}
		writer.close();
	}
}
