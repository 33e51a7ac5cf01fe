/* Shows the warning of key-support.html if this browser cannot use a member's key. */
document.querySelectorAll("#key-unsupported").forEach(async (/** @type {HTMLElement} */ warning) => {
	if (!window.isSecureContext) return; // another browser would not help
	try {
		await crypto.subtle.generateKey("Ed25519", false, ["sign"]);
		warning.hidden = Boolean(navigator.locks);
	} catch {
		warning.hidden = false;
	}
});
