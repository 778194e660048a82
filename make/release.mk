# Releases. Galaxy gets the version that galaxy.yml names.

# TAG=yes commits the changelog on main, and tags that commit. Without it, the release is only built and checked.
TAG ?=
# Address of the project on GitHub, if the remote origin is somewhere else
REPOSITORY ?=

RELEASE = $(IN_VENV) python scripts/release.py $(if $(REPOSITORY),--repository '$(REPOSITORY)')

.PHONY: release

release: setup ## Build the release that galaxy.yml names, and check it as Galaxy does. Nothing is tagged without TAG=yes
	$(RELEASE) --ready
	$(PROVE) --check
	$(MAKE) test
	$(RELEASE) $(if $(filter yes,$(TAG)),--tag)
