/* Creates and opens recovery files with the browser's signer.
 * Usage: recovery.mjs create|open FEDERATION FILE    The passphrase is in FEDCAT_PASSPHRASE_FILE.
 * It prints the public key; "create" also writes a join request to FILE.request. */
import { readFileSync, writeFileSync } from "node:fs";

const source = readFileSync(new URL("../../tools/editor/assets/signer.js", import.meta.url));
const signer = await import(`data:text/javascript;base64,${source.toString("base64")}`);
const [action, federation, file] = process.argv.slice(2);
const passphrase = readFileSync(process.env.FEDCAT_PASSPHRASE_FILE ?? "", "utf8").trimEnd();
const identity = { federation, member: "ngo" };

if (action === "create") {
	const { key, recovery } = await signer.createKey(identity, passphrase);
	writeFileSync(file, recovery);
	writeFileSync(`${file}.request`, await signer.joinRequest(key, { title: "Water Network", country: "MW", sector: "water" }));
}
console.log((await signer.openRecovery(readFileSync(file, "utf8"), passphrase, identity)).publicKey);
