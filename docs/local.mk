# Documentation that is installed or distributed.
EXTRA_DIST += %D%/architecture.md %D%/benchmarks.md %D%/changelog.md %D%/charter.md %D%/commands.md %D%/decisions.md %D%/formats.md %D%/http.md %D%/mappings.md %D%/operating.md %D%/publishing.md %D%/search.md %D%/security.md %D%/templates.md %D%/testing.md %D%/translating.md %D%/troubleshooting.md %D%/wire.md
