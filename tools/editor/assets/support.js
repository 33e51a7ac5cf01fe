/* Shows the warning of key-support.html if this browser cannot use a member's key. */
document.querySelectorAll("#key-unsupported").forEach(async (warning) => {
	if (!window.isSecureContext) return; // another browser would not help
	try {
		await crypto.subtle.generateKey("Ed25519", false, ["sign"]);
		warning.toggleAttribute("hidden", Boolean(navigator.locks));
	} catch {
		warning.removeAttribute("hidden");
	}
});
