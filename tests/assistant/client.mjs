// Usage: client.mjs shown|hidden URL COMMAND...: asks a node over HTTP and over standard input, in both ways in which
// clients open.  The first argument says whether the node shows or hides the listing nbs/rice-4.
import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'
import assert from 'node:assert/strict'

const from = createRequire(`${process.env.MODULES}/x.js`)
const load = name => import(pathToFileURL(from.resolve(name)))
const { Client, StreamableHTTPClientTransport } = await load('@modelcontextprotocol/client')
const { StdioClientTransport } = await load('@modelcontextprotocol/client/stdio')
const [state, url, command, ...args] = process.argv.slice(2)
const ways = {
	http: () => new StreamableHTTPClientTransport(new URL(url)),
	stdio: () => new StdioClientTransport({ command, args, env: process.env }),
}

/**
 * Check that the tools return the text of nbs/rice-4 only while it is shown.  check_receipt never returns it.
 * @param {Client} client
 */
async function checkTraces(client) {
	const listing = { member: 'nbs', id: 'rice-4' }
	const calls = [
		['search_datasets', { q: 'rice' }],
		['search_datasets', { q: 'wanjiro' }], // a misspelling, because the query may be repeated
		['get_dataset', listing],
		['check_receipt', listing],
	]

	for (const [name, input] of calls) {
		const result = await client.callTool({ name, arguments: input })
		const text = JSON.stringify(result)

		assert.equal(/wanjiru/i.test(text), state === 'shown' && name !== 'check_receipt', `${name}: ${text}`)
		assert.equal(result.isError ?? false, state === 'hidden' && input === listing, `${name}: ${text}`)
		if (result.isError)
			assert.match(text, /personal.data/)
	}
}

for (const [way, open] of Object.entries(ways)) {
	for (const [mode, version] of [['legacy', '2025-11-25'], ['auto', '2026-07-28']]) {
		const client = new Client({ name: 'test', version: '1' }, { versionNegotiation: { mode } })

		await client.connect(open())
		assert.equal(client.getNegotiatedProtocolVersion(), version)
		assert.equal(client.getServerVersion().name, 'fedcat')
		const { tools } = await client.listTools()
		assert.deepEqual(tools.map(tool => tool.name), ['search_datasets', 'get_dataset', 'list_members', 'check_receipt'])
		const found = await client.callTool({ name: 'search_datasets', arguments: { q: 'yield', limit: 2 } })
		assert.equal(found.structuredContent.hits.length, 2)
		const { member, id } = found.structuredContent.hits[0]
		const read = await client.callTool({ name: 'get_dataset', arguments: { member, id } })
		assert.equal(read.structuredContent.verified, true)
		const wrong = await client.callTool({ name: 'get_dataset', arguments: { member, id: 'nothing' } })
		assert.equal(wrong.isError, true)
		await checkTraces(client)
		await client.close()
		console.log(`${way}: version ${version} understands it`)
	}
}
