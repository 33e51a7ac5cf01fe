/* An officer uses both her passkeys on a phone.  Usage: officer.js BUILD-DIR [LANGUAGE] */
"use strict";
const assert = require("assert/strict");
const { waitFor } = require("./editor/site");
const { Scene, run } = require("./hosted/scene");

const LANGUAGE = process.argv[3] || "en";

run(Scene, `officer-${LANGUAGE}`, async (scene) => {
	const { federation } = scene;
	const { alpha, gamma } = federation;
	scene.inspector.language = LANGUAGE;
	const officer = await scene.open({ locale: LANGUAGE, viewport: { width: 360, height: 700 } });
	const { page } = officer;
	const session = await page.context().newCDPSession(page);
	await session.send("WebAuthn.enable");
	const { authenticatorId } = await session.send("WebAuthn.addVirtualAuthenticator", { options: {
		protocol: "ctap2", transport: "internal", hasResidentKey: true, hasUserVerification: true, isUserVerified: true,
	} });
	let editor = "";

	/** @type {Record<string, () => Promise<void>>} */
	const steps = {
		async "open a motion"() {
			await federation.run("federation", "create", "Open Data Africa", "--out", `${federation.work}/federation`,
				"--member", "alpha=National Bureau of Statistics,country=KE", "--member", "gamma=Secretariat,country=ET",
				"--member", "moh=Ministry of Health,country=UG", "--council", "alpha,gamma", "--threshold", "2");
			await gamma.fedcat("charter", "propose", "--online", "--suspend", "moh");
			await gamma.startNode();
			await alpha.startNode();
			await alpha.serve("editor/address", "fedcat", "editor", "serve", "--listen=127.0.0.1:0");
			await waitFor(async () => (await alpha.fedcat("charter", "list")).includes("moh"), "the motion");
		},
		async "create two separate passkeys"() {
			const { invitation, link } = JSON.parse(await alpha.fedcat("charter", "officer", "add", "amina", "--json"));
			editor = new URL(link).origin;
			scene.inspector.watch(page, editor);
			await page.goto(invitation);
			await officer.follow("#passkey-controls button");
			await page.goto(link);
			await scene.see(officer, "register", "#passkey-button");
			await officer.follow("#passkey-button");
			await scene.see(officer, "motions", "#open-motions");
			const { credentials } = await session.send("WebAuthn.getCredentials", { authenticatorId });
			assert.deepEqual(credentials.map((credential) => credential.isResidentCredential).sort(), [false, true]);
			await page.context().clearCookies();
			await page.goto(editor);
			await officer.follow("#passkey-controls button");
			await scene.see(officer, "home", "#motions");
		},
		async "vote after a failed prompt"() {
			await officer.follow("#motions .grow > a");
			/* With only the sign-in passkey, the prompt fails as if it were cancelled. */
			const { credentials } = await session.send("WebAuthn.getCredentials", { authenticatorId });
			const credential = { ...credentials.find((one) => !one.isResidentCredential), rpId: "localhost" };
			await session.send("WebAuthn.removeCredential", { authenticatorId, credentialId: credential.credentialId });
			await officer.press("#passkey-button");
			await scene.see(officer, "motion", "#passkey-status:not(:empty)");
			await session.send("WebAuthn.addCredential", { authenticatorId, credential });
			await officer.follow("#passkey-button");
			/* The nodes agree on the amendment after the last vote. */
			await waitFor(async () => {
				await page.reload();
				return await officer.count("#motion[data-state=adopted]") > 0;
			}, "the adoption");
			await scene.see(officer, "adopted", "#motion[data-state=adopted]");
		},
		async "propose a delisting"() {
			for (const verb of ["admit", "rename", "rotate"]) {
				await page.goto(`${editor}/council/propose?verb=${verb}&member=moh`);
				await scene.see(officer, verb, "#change");
			}
			await officer.follow("#council-menu [href='/council/propose']");
			await scene.see(officer, "verbs", "#propose-delist");
			await officer.follow("#propose-delist");
			await scene.see(officer, "candidates", "#candidates");
			await officer.follow("#candidates [href*=moh]");
			await officer.type("#dataset-id", "patients-2024");
			await officer.press("[value=personal-data]");
			await scene.see(officer, "delist", "#change");
			await officer.submit("#dataset-id");
			await scene.see(officer, "preview", "#passkey-button");
			await officer.follow("#passkey-button");
			await officer.find("#voted").waitFor();
			assert.match(await alpha.fedcat("charter", "list"), /patients-2024/);
		},
	};
	for (const [name, action] of Object.entries(steps))
		if (!await scene.step(name, action)) break;
});
