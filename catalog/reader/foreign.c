#include "catalog/reader/foreign.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/text.h"

#define LINES_MIN 3 /* that show how a text is laid out */

#define SHEET "open the file in a spreadsheet program and save it as .xlsx or CSV"
#define TABLE "list the datasets in a table and save it as .xlsx or CSV"
#define CITED                                                                                      \
	"export the references as CSV (for example from Zotero), or list the datasets in a table"
#define RESULT "export the table of datasets as CSV or JSON"

static const struct {
	const char *begin, *name, *instead;
} formats[] = {
	{"TY  - ", "RIS", CITED},
	{"TABLE\n0,1", "a Data Interchange Format (DIF) spreadsheet", SHEET},
	{"TABLE\r\n0,1", "a Data Interchange Format (DIF) spreadsheet", SHEET},
	{"netcdf ", "ncdump output of a NetCDF file",
	 "list the datasets in a table, with their titles and links, or export ISO 19139 with "
	 "ncISO"},
	{"Row Type,Variable Name,Attribute Name", "ERDDAP metadata of a single dataset",
	 "download the list of all datasets from tabledap/allDatasets.csv"},
	{"Row Type\tVariable Name\tAttribute Name", "ERDDAP metadata of a single dataset",
	 "download the list of all datasets from tabledap/allDatasets.csv"},
	{"{|", "a table in MediaWiki markup",
	 "copy the table from the web page into a spreadsheet and save it as .xlsx or CSV"},
	{"||", "a table in Jira markup",
	 "copy the table from the web page into a spreadsheet and save it as .xlsx or CSV"},
	{"|===", "an AsciiDoc table", TABLE},
	{"[cols=", "an AsciiDoc table", TABLE},
	{"[%header", "an AsciiDoc table", TABLE},
	{"MIME-Version:", "a web archive (.mht) or an email message", SHEET},
	{"From: <Saved by", "a web archive (.mht)", SHEET},
	{"CREATE TABLE", "SQL", RESULT},
	{"DROP TABLE", "SQL", RESULT},
	{"INSERT INTO", "SQL", RESULT},
	{"-- MySQL dump", "SQL", RESULT},
	{"-- MariaDB dump", "SQL", RESULT},
	{"-- phpMyAdmin SQL", "SQL", RESULT},
	{"--\n-- PostgreSQL database dump", "SQL", RESULT},
	{"\\documentclass", "LaTeX", TABLE},
	{"\\begin{", "LaTeX", TABLE},
	{"google.visualization.", "a Google Sheets API response",
	 "download the sheet as .xlsx or CSV"},
};

/* Folder indexes, by their first character and two texts. */
static const struct {
	char begin;
	const char *signs[2];
} indexes[] = {
	{'<', {"<title>Index of /", ""}},             /* Apache, nginx, lighttpd */
	{'<', {"<title>Directory listing for ", ""}}, /* Python's http.server, Tomcat */
	{'<', {">Parent Directory", "modified"}},     /* Apache with a custom header */
	{'<', {">[To Parent Directory]<", ""}},       /* IIS */
	{'<', {"<title>Directory: /", ""}},           /* Jetty */
	{'<', {"sort=namedirfirst", ""}},             /* Caddy */
	{'<', {"<ListBucketResult", ""}},             /* S3, Google Cloud Storage */
	{'<', {"<EnumerationResults", "<Blobs"}},     /* Azure */
	{'<', {"<list>", " mtime=\""}},               /* nginx */
	{'[', {"{ \"name\":\"", "\", \"mtime\":\""}}, /* nginx */
	{'[', {"\"is_dir\":", "\"is_symlink\":"}},    /* Caddy */
	{'[', {"\"git_url\":", "\"download_url\":"}}, /* GitHub */
};

bool catalog_reader_foreign_is_index(const char *text)
{
	for (size_t i = 0; i < COUNT(indexes); i++)
		if (*text == indexes[i].begin && strcasestr(text, indexes[i].signs[0]) != NULL &&
		    strcasestr(text, indexes[i].signs[1]) != NULL)
			return strstr(text, "application/ld+json") == NULL; /* it has metadata */
	return false;
}

/* The text behind comments, with which JabRef begins a bibliography: "% Encoding: UTF-8". */
static const char *skip_comments(const char *text)
{
	while (*text == '%') {
		text += strcspn(text, "\n");
		text += strspn(text, " \t\r\n");
	}
	return text;
}

/* "@article{", "@misc {". */
static bool is_bibtex(const char *text)
{
	size_t len = 1;

	text = skip_comments(text);
	if (*text != '@')
		return false;
	while (isalpha((unsigned char)text[len]) != 0)
		len++;
	return len > 1 && text[len + strspn(text + len, " ")] == '{';
}

/* Whether names stand without the quotes of JSON: "[{title: ..." */
static bool is_loose(const char *text, bool (*begins)(char c))
{
	size_t len = strspn(text, "[{ \t\r\n");

	return *text != '\0' && strchr("[{", *text) != NULL && memchr(text, '{', len) != NULL &&
	       begins(text[len]);
}

/* "[["title", "owner"], ..." */
static bool is_cells(const char *text)
{
	static const char space[] = " \t\r\n";

	for (int i = 0; i < 2; i++) {
		if (*text != '[')
			return false;
		text += 1 + strspn(text + 1, space);
	}
	return *text == '"';
}

static bool is_single_quote(char c)
{
	return c == '\'';
}

static bool is_letter(char c)
{
	return isalpha((unsigned char)c) != 0;
}

/* "var datasets = [" */
static bool is_script(const char *text)
{
	static const char *const words[] = {"var ", "let ", "const "};
	const char *value = text + strcspn(text, "=\n");

	value += *value == '=';
	value += strspn(value, " \t\r\n");
	for (size_t i = 0; i < COUNT(words); i++)
		if (strncmp(text, words[i], strlen(words[i])) == 0)
			return *value == '[' || *value == '{';
	return strncmp(text, "export default", 14) == 0;
}

static bool tell(struct catalog_reader_error *ret_error, const char *name, const char *instead)
{
	snprintf(ret_error->text, sizeof ret_error->text, "unsupported input: %s; %s", name,
		 instead);
	return true;
}

bool catalog_reader_foreign_is(const char *text, struct catalog_reader_error *ret_error)
{
	for (size_t i = 0; i < COUNT(formats); i++)
		if (strncasecmp(text, formats[i].begin, strlen(formats[i].begin)) == 0)
			return tell(ret_error, formats[i].name, formats[i].instead);
	/* Without a cell or format record, it is a table that begins with "ID;Publisher". */
	if (strncmp(text, "ID;P", 4) == 0 &&
	    (strstr(text, "\nC;") != NULL || strstr(text, "\nP;P") != NULL))
		return tell(ret_error, "a SYLK spreadsheet", SHEET);
	if (catalog_reader_foreign_is_index(text))
		return tell(ret_error, "the index of a folder, not a catalogue",
			    "give the metadata files themselves, or list the datasets in a table");
	if (*text == '{' && strstr(text, "\"conformance\"") != NULL &&
	    strstr(text, "\"rel\"") != NULL && strstr(text, "\"collections\"") == NULL &&
	    strstr(text, "\"features\"") == NULL && strstr(text, "\"dataset\"") == NULL)
		return tell(ret_error, "the home page of an OGC API or STAC server",
			    "give the server's URL, or the response to /collections/NAME/items");
	if (is_bibtex(text))
		return tell(ret_error, "BibTeX", CITED);
	if (is_cells(text))
		return tell(ret_error, "a table written as arrays of cells",
			    "save the table as .xlsx or CSV, or write each row as a JSON object");
	if (is_loose(text, is_single_quote))
		return tell(ret_error, "Python syntax instead of JSON",
			    "write the file with json.dump()");
	if (is_loose(text, is_letter))
		return tell(ret_error, "JavaScript syntax (keys without quotes) instead of JSON",
			    "write the file with JSON.stringify()");
	if (is_script(text))
		return tell(
			ret_error, "JavaScript",
			"save only the array of datasets as JSON, or list the datasets in a table");
	return false;
}

/* Whether a line has columns: a comma of a sentence has a space behind it. */
static bool has_columns(const char *line, size_t len)
{
	for (size_t i = 0; i < len; i++)
		if (strchr(";|\t", line[i]) != NULL ||
		    (line[i] == ',' && strchr(" \r\n", line[i + 1]) == NULL))
			return true;
	return false;
}

/* How many gaps of two spaces or more a line has between its words. */
static size_t count_gaps(const char *line, size_t len)
{
	size_t gaps = 0;

	for (size_t i = 1; i + 2 < len; i++)
		gaps += line[i - 1] != ' ' && line[i] == ' ' && line[i + 1] == ' ';
	return gaps;
}

const char *catalog_reader_foreign_prose(const char *text)
{
	size_t lines = 0, parted = 0, spaced = 0, alike = 0, commas_above = 0;

	for (size_t len, commas; *text != '\0'; text += len + (text[len] == '\n')) {
		len = strcspn(text, "\n");
		if (text[strspn(text, " \t\r")] == '\n')
			continue;
		lines++;
		parted += has_columns(text, len);
		spaced += count_gaps(text, len) > 0;
		commas = catalog_text_count(text, len, ',');
		alike += commas > 0 && commas == commas_above;
		commas_above = commas;
	}
	/* A table may have spaces after its commas too, but its rows have equally many commas. */
	if (lines < LINES_MIN || parted > 0 || 2 * alike >= lines)
		return NULL;
	return 2 * spaced > lines
		       ? "the columns are separated only by spaces; save the table as CSV or .xlsx"
		       : "the file contains plain text, not a table; list the datasets in a table "
			 "with one row per dataset, or use the URL of the portal";
}
