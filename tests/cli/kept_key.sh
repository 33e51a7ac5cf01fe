# shellcheck shell=sh
# keep_key NAME: give that node a well-formed file of a kept key, which is never opened.  Source it after nodes.sh.
keep_key() {
	mkdir -p "$(dir "$1")/custody"
	printf 'fedcat kept key 1\nsigned 0\ndownloaded 0\nretired 0\nnamed 0\nsealed %0144d\n' 0 \
		>"$(dir "$1")/custody/school.$(printf %064d 0)"
}
