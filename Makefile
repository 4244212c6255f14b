# `make` alone lists the targets
SHELL := bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.NOTPARALLEL:
.DELETE_ON_ERROR:

export PATH := $(CURDIR)/.venv/bin:$(PATH)
export ANSIBLE_CONFIG := $(CURDIR)/ansible.cfg
export LC_ALL := C.UTF-8
# Where it is set, as in many container images, Python recompiles all packages at each start
export PYTHONDONTWRITEBYTECODE :=

VENV := .venv/.synced
SCRIPTS := .ci/run $(wildcard tools/*.sh bench/*.sh lab/*/*/*.sh lab/*/*.sh)
LAB_ENV = environment="$$(python -m lab env)" && eval "$$environment"
WORKERS := auto
WITHOUT := system or slow
GOAL := test
SHARDS_TOOL = python -m tools.shards $(if $(JOBS),--jobs $(JOBS)) $(if $(TIMEOUT),--timeout $(TIMEOUT))

heading = @printf '\n== %s\n' '$(1)'

.PHONY: help
help: ## list the targets
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / { printf "  %-12s %s\n", $$1, $$2 }' Makefile

##@ Run
.PHONY: demo
demo: lab-up ## everything on this machine: set up, start the lab, run site.yml, show the status page
	$(call heading,site.yml against the lab)
	@$(LAB_ENV) && ansible-playbook site.yml
	$(call heading,status)
	@$(LAB_ENV) && ansible-playbook playbooks/status.yml

.PHONY: lab-up
lab-up: venv system ## start the lab (a cloud on this machine), and build what its VMs install
	$(call heading,lab)
	@python -m lab up
	@python -m lab ndb-archive
	@[[ $${LAMBDAFS_LAB_PUBLISHED_AMIS:-} != no || -n $${LAMBDAFS_LAB_NDB:-} ]] || python -m lab ndb-packages

.PHONY: lab-down
lab-down: venv ## stop the lab and remove what it created
	$(call heading,lab)
	@python -m lab down

##@ Check
.PHONY: test
test: lint-fast ## the fast linters, the type checker and the fast unit tests; needs no root
	$(call heading,unit tests)
	pytest tests/unit -m 'not ($(WITHOUT))' --numprocesses $(WORKERS) --durations 10
	@echo 'Not run: the unit tests marked $(WITHOUT), ansible-lint and the lab. make test-all adds them.'

.PHONY: test-as-user
test-as-user: venv ## as root: run `make test`, or the target in GOAL, as another user, with only the programs that the README installs
	$(call heading,make $(GOAL) as another user)
	@tools/as_new_user.sh make $(GOAL) WORKERS=$(WORKERS)

.PHONY: test-all
test-all: test-setup ## the shards of a release that have not passed on these files; SHARDS='NAME ...' selects some
	$(call heading,all shards)
	@$(SHARDS_TOOL) resume $(or $(SHARDS),release)

.PHONY: shard
shard: test-setup ## the shards in SHARDS='NAME ...', also if they have passed
	$(call heading,shards)
	@$(SHARDS_TOOL) run $(or $(SHARDS),$(error Set SHARDS to names that `make test-status` lists))

.PHONY: test-status
test-status: ## which shards have passed on these files; fails unless all have
	@python3 -m tools.shards status $(or $(SHARDS),release)

.PHONY: durations
durations: ## write the minutes of each shard's last pass to tests/durations.toml
	@python3 -m tools.shards durations $(or $(SHARDS),release)

.PHONY: unrun-tasks
unrun-tasks: venv ## the tasks of roles and playbooks that no shard has executed
	@python -m tools.unrun_tasks

.PHONY: static
static: lint sanity

.PHONY: lint lint-fast lint-ansible
lint: lint-fast lint-ansible ## ruff, mypy, import-linter, yamllint, shellcheck, ansible-lint, changelog, names in the docs, reference
	pytest tests/unit/test_docs.py

lint-fast: venv
	$(call heading,lint)
	ruff check
	ruff format --check
	mypy
	PYTHONPATH=collections lint-imports --no-logo --cache-dir .cache/import-linter
	yamllint --strict .
	shellcheck $(SCRIPTS)
	antsibull-changelog lint

lint-ansible: build
	$(call heading,ansible-lint and reference)
	ANSIBLE_INVENTORY=$(CURDIR)/tools/empty_inventory.yml ansible-lint
	python tools/sanity.py --reference

.PHONY: unit
unit: venv system-test ## unit tests, with the checks of the repository itself
	$(call heading,unit tests)
	pytest tests/unit --numprocesses $(WORKERS) --durations 10

.PHONY: unit-slow
unit-slow: venv ## the unit tests that start Ansible or render figures, and need no root
	$(call heading,slow unit tests)
	pytest tests/unit -m 'slow and not system' --numprocesses $(WORKERS) --durations 10

.PHONY: unit-system
unit-system: venv system-test ## the unit tests that need root or system packages
	$(call heading,unit tests that need the system)
	pytest tests/unit -m system --numprocesses $(WORKERS)

.PHONY: sanity
sanity: build ## ansible-test sanity, on the built collection
	$(call heading,ansible-test sanity)
	python tools/sanity.py

.PHONY: build
build: venv ## the collection as a tarball in build/
	$(call heading,build)
	@rm -f build/lambdafs-cluster-*.tar.gz
	ansible-galaxy collection build --output-path build

.PHONY: ndb
ndb: venv system ## the NDB modules against a real cluster of plain processes
	$(call heading,NDB)
	@archive="$$(python -m lab ndb-archive)" && LAMBDAFS_NDB_ARCHIVE="$$archive" pytest tests/ndb --durations 10 --verbose --exitfirst --timeout 1500

.PHONY: molecule
molecule: venv system ## each role in containers of its own, or the one in SCENARIO
	$(call heading,molecule)
	@mkdir -p build && python -m lab containers-conf build/containers.conf
	@image="$$(python -m lab image)" && archive="$$(python -m lab ndb-archive)" && \
	  LAMBDAFS_VM_IMAGE="$$image" LAMBDAFS_LAB_NDB_ARCHIVE="$$archive" \
	  CONTAINERS_CONF="$(CURDIR)/build/containers.conf" molecule test $(if $(SCENARIO),--scenario-name $(SCENARIO),--all)

.PHONY: bench
bench: venv system-test ## time site.yml (first run, reruns, many clients), the metadata schema, backup and restore, an experiment's CPU time, reset and results, the firewall's plan, and the registration of NameNodes
	$(call heading,bench)
	@bench/run.sh $(RERUNS)
	@bench/run.sh --experiment
	@PYTHONPATH=collections python -m bench.schema
	@PYTHONPATH=collections python -m bench.backup
	@PYTHONPATH=collections python -m bench.reset
	@PYTHONPATH=collections python -m bench.results
	@PYTHONPATH=collections python -m bench.firewall
	@python bench/whisk.py

##@ Set up
.PHONY: venv
venv: .venv/.clients .venv/.awx ## .venv with Python, the locked packages, Helm, kubectl and awx.awx

.venv/.awx: $(VENV) tools/awx_collection.sh
	$(call heading,awx.awx)
	@tools/awx_collection.sh
	@touch $@

.venv/.clients: $(VENV) tools/kubernetes_clients.py lab/kubernetes/packages.py
	$(call heading,Helm and kubectl)
	@python -m tools.kubernetes_clients .venv/bin
	@touch $@

.PHONY: moved
$(VENV): requirements-dev.txt .python-version tools/venv.sh tools/sync_packages.sh tools/python-packages.txt $(shell tools/venv_moved.sh && echo moved)
	$(call heading,Python packages)
	@tools/venv.sh requirements-dev.txt
	@touch $@

.PHONY: test-setup
test-setup: venv system-test ## the environment, and the lab's images and NDB build, which all shards share
	$(call heading,images and NDB)
	@python -m lab image && python -m lab ndb-archive

.PHONY: system
system: ## system packages that the lab needs (apt, as root)
	$(call heading,system packages)
	@tools/system_packages.sh tools/system-packages.txt

.PHONY: system-test
system-test: system ## system packages that the tests and the bench need besides
	@tools/system_packages.sh tools/test-packages.txt

##@ Maintain
.PHONY: lock
lock: $(VENV) ## regenerate the lock files from requirements*.in
	$(call heading,lock files)
	@tools/lock.sh

.PHONY: settings
settings: $(VENV) ## regenerate group_vars/all.yml and docs/reference.md from the argument specs
	$(call heading,group_vars/all.yml)
	@python tools/group_vars.py
	@PYTHONPATH=collections python -m tools.settings_reference

.PHONY: prices
prices: $(VENV) ## regenerate the collection's list of AWS prices (FAMILIES='r7i i4i' adds families of VMs)
	$(call heading,prices)
	@PYTHONPATH=collections python -m tools.prices $(FAMILIES)

.PHONY: pictures
pictures: venv ## regenerate the manual's pictures from the lab (needs Chromium)
	$(call heading,pictures)
	@python -m tools.pictures

.PHONY: clean
clean: ## remove the generated files of this checkout (run lab-down first)
	$(call heading,clean)
	rm -rf .venv .cache build .ansible .mypy_cache .ruff_cache .pytest_cache
	find . -name __pycache__ -not -path './collections/*' -prune -exec rm -rf {} +
