# shellcheck shell=sh
# "! COMMAND | grep TEXT" also passes if the command fails.  These checks do not.

# never PATTERN COMMAND...: the command succeeds, and prints something, but nothing that matches the extended expression.
never() {
	never_pattern=$1
	shift
	never_output=$("$@") && [ -n "$never_output" ] || fail "$* failed, or printed nothing"
	! printf '%s\n' "$never_output" | grep -E -e "$never_pattern" || fail "$* printed $never_pattern"
}
