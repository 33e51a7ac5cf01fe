# The manual.  Whole directories are distributed, so a new guide, reference page or image needs no change here.
EXTRA_DIST += %D%/guides %D%/images %D%/reference %D%/README.md %D%/architecture.md %D%/benchmarks.md %D%/changelog.md \
	%D%/decisions.md %D%/formats.md %D%/glossary.md %D%/security.md %D%/testing.md \
	%D%/wire.md %D%/commands %D%/overview.md %D%/releasing.md %D%/upgrading.md
EXTRA_DIST += %D%/recipes %D%/steward %D%/core.md %D%/upgrading-older.md
