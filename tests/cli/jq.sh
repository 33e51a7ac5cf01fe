# shellcheck shell=sh
# The tests call jq thousands of times, and gojq starts in a tenth of the time of jq 1.6.  gojq always sorts the keys of
# objects, so write "command jq" where their order matters.
! command -v gojq >/dev/null || jq() { gojq "$@"; }
