/* tests/node/http/awkward.h - a test fixture: an HTTP server (tests/node/asking.h) with listings
 * whose ids and texts need escaping in URLs and pages.
 */
#ifndef TESTS_NODE_HTTP_AWKWARD_H
#define TESTS_NODE_HTTP_AWKWARD_H

#include "tests/node/asking.h"

static void publish(void)
{
	do_control("{'op':'publish-begin'}");
	do_control("{'op':'publish-put','items':["
		   "{'id':'rice','listing':{'title':{'en':'Rice yield','ar':'\\u0645\\u062d'},"
		   "'description':{'en':'Tonnes of rice by county.'},'theme':['Farming'],"
		   "'distribution':[{'downloadURL':'https://example.org/rice.csv',"
		   "'format':'CSV','byteSize':12345}]}},"
		   "{'id':'old','listing':{'title':{'en':'An old census'}}},"
		   "{'id':'a/b?c=d&e%25','listing':{'title':{'en':'Awkward'}}},"
		   "{'id':'\\u7a3b\\u7c73','listing':{'title':{'zh':'\\u7a3b\\u7c73\\u4ea7\\u91cf'}"
		   "}}]}");
	do_control("{'op':'publish-put','items':["
		   "{'id':'<script>alert(1)</script>','listing':{"
		   "'title':{'en':'<script>alert(2)</script>'},"
		   "'description':{'en':'\\u0022 onmouseover=\\u0022alert(3) <img src=x>'},"
		   "'keyword':{'en':['<b>bold</b>']},'license':'javascript:alert(4)',"
		   "'extra':{'</pre><script>':'</details><script>alert(5)</script>'},"
		   "'publisher':{'name':{'en':'<i>'},'url':'https://example.org/?a=%22%3E'}}}]}");
	do_control("{'op':'publish-end'}");
	do_control("{'op':'withdraw','id':'old','reason':'counted <twice>'}");
}

#endif
