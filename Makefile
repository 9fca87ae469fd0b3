# Everything sets itself up: each target installs what it lacks, and only that.
KILLS ?= 5
SEEDS ?= 500
FIRST ?= 0
SECONDS ?= 30
JOBS ?= 2
SEED ?= 1
MINUTES ?= 2
FAULTS ?= all
SESSIONS ?= 1000000
ENTRIES ?= 1000000
AGAINST ?= $(lastword $(shell cluster/build-previous --list))
PYTHON := .venv/bin/python
PROBES := swift build -q -c release --static-swift-stdlib --product
SWIFT_PATHS := Package.swift Sources Tests chaos
BUILD_CHOICE = $(if $(filter-out 0,$(OPTIMISED)),--optimised)
FAKED_CLOCK = $(if $(MIDNIGHT),--midnight '$(MIDNIGHT)')

.PHONY: help run build check test lagging sim mutations failover chaos bench scale catchup crowd
.PHONY: bench-console bench-desk bench-reports limits upgrade-test fuzz lint format clean venv
.PHONY: bench-compare bench-program bench-broadcast soak sizing test-long release-check
.PHONY: bench-archive bench-group bench-import bench-instructions bench-sustained test-all venv-quick
.PHONY: install uninstall package package-test tarball-test kubernetes-test translation-test
.PHONY: clone-test manual test-nodes

define HELP
Run
  make run              run a three-node demo with simulated customers; stop it with Ctrl-C;
                        PORTS=18080 moves its ports from 8080
  make build            build the release binary: .build/release/roundhouse
  make manual           build the manual's site, which nodes serve: .build/manual
  make clean            remove build products and all local clusters

Develop
  make check            run the tests whose file, suite or name matches T=<pattern>;
                        OPTIMISED=1 uses the build of make test-all
  make format           format the Swift sources
  make lint             run swift format and TidyTests, plus ruff, mypy, Biome and tsc for new files,
                        and check the manual's links
  make test             run the quick tier: most Swift tests and each feature's main path;
                        OPTIMISED=1 uses the build of make test-all
  make test-nodes       run the end-to-end, conformance, packaging and tooling tests of make test-all
  make test-all         run all tests except the long ones, on an optimised build
  make test-all MIDNIGHT=5
                        the same under a faked clock that reaches midnight UTC after 5 minutes
  make test-long        run all tests, with more cases in the random ones
  make translation-test test with LibreTranslate and llama.cpp; needs micromamba
  make clone-test       run make run and make test in a fresh clone in a clean Debian system;
                        needs root
  make release-check    run every check of a release; resumes after an interruption;
                        STEPS='<steps>' runs only these

Test under faults
  make sim              simulate clusters under faults: SEEDS=500 runs of SECONDS=30 each
  make mutations        check that the simulation finds each deliberately injected bug
  make chaos            inject faults for MINUTES=2 with SEED=1; see docs/internals/chaos.md
  make failover         kill the leader KILLS=5 times under load and verify the results
  make lagging          run the end-to-end tests on three nodes, with each node lagging in turn
  make upgrade-test     upgrade the last release node by node under traffic, and roll back
  make fuzz             fuzz the parsers for FUZZ_SECONDS=60

Benchmark (see docs/internals/benchmarks.md)
  make bench-compare    look for a slowdown since the last release, or AGAINST=<release or commit>
  make bench-instructions
                        the same by counting instructions, to 1%; PROFILES=<folder> keeps profiles
  make bench            compare with etcd, nginx and a small bot
  make bench-sustained  find the webhook rate at which search and reports keep up for five minutes
  make bench-archive    measure the cost of the log archive, and the time to restore it
  make bench-desk       measure replies and live updates with 200 agents, against the last release
  make bench-reports    time reports with SESSIONS=1000000 sessions and with a tenth
  make bench-program    compare a bot program through Roundhouse with a direct one
  make bench-broadcast  send a broadcast to 5,000 customers beside live traffic, and one to 100,000
  make bench-group      check that a client group with 50 messages a second stalls and grows nothing
  make bench-import     import 10,000 and 100,000 customers, and compare the times
  make bench-console    compare the console with release 0.1.0: first load and script time
  make scale            compare erasure, restart and memory at SESSIONS=1000000 and at a tenth
  make sizing           the same with a catch-up, for the table of the sizing guide
  make catchup          measure how fast a node catches up on ENTRIES=1000000 missed log entries
  make crowd            compare routing speed with SESSIONS=1000000 sessions and with none
  make soak             check for MINUTES=10 that disk and memory level off with retention on
  make limits           measure the longest event-loop stall that each operation can cause

Package and install
  make install          install under PREFIX=/usr/local, or stage in DESTDIR
  make uninstall        remove the installed files; keep configurations, keys and data
  make package          write a Debian package and a tarball to dist/
  make package-test     install them in a clean Debian system and route a customer; needs root
  make tarball-test     run the tarball on the library versions of RHEL 9; needs micromamba
  make kubernetes-test  run rollouts against a Kubernetes control plane from PATH
endef

help: export HELP := $(HELP)
help:
	@echo "$$HELP"

# Only the manual needs python3-venv, so the demo runs even if that cannot be installed.
run:
	@cluster/prepare python || cluster/prepare build
	@folder=$${ROUNDHOUSE_BIN:-$$(cluster/build --demo)} && ROUNDHOUSE_BIN=$$folder \
	    exec cluster/demo $(if $(PORTS),--ports '$(PORTS)')

build:
	@cluster/prepare build
	@cluster/build

manual:
	@cluster/build-manual

install:
	@tree=$$(mktemp -d) && trap 'rm -rf "$$tree"' EXIT && \
	    cluster/package/stage "$$tree" && "$$tree/install"

uninstall:
	@cluster/package/install --uninstall

package:
	@cluster/prepare package
	@cluster/package/build

package-test: package venv
	@cluster/prepare package-test
	@ROUNDHOUSE_BIN=$${ROUNDHOUSE_BIN:-.build/release} \
	    $(PYTHON) -m pytest -v Tests/Packaging/clean_system_checks.py

# The clone builds its own programs, so ROUNDHOUSE_BUILT spares a build in this checkout.
clone-test: .venv/.done
	@cluster/prepare clone-test
	@ROUNDHOUSE_BUILT=roundhouse,telegram-standin \
	    $(PYTHON) -m pytest -v -s Tests/Packaging/fresh_clone_checks.py

tarball-test: package venv
	@ROUNDHOUSE_BIN=$${ROUNDHOUSE_BIN:-.build/release} \
	    $(PYTHON) -m pytest -v Tests/Packaging/oldest_libraries_checks.py

kubernetes-test: venv
	@$(PYTHON) -m pytest -v Tests/Packaging/kubernetes_checks.py

translation-test: venv
	@cluster/prepare translation-test
	@Tests/EndToEnd/real_translators/run

# The Debian and Python packages of all tests, and those of the quick tier.
venv: .venv/.done
	@cluster/prepare test

venv-quick: .build/quick/venv/.done
	@cluster/prepare quick-test

.venv/.done: Tests/requirements.txt
	@cluster/prepare python
	@Tests/venv $< $(@D) && touch $@

# It is made from nothing, so that it loses a package that is removed from the list.
.build/quick/venv/.done: Tests/requirements-quick.txt Tests/requirements.txt
	@cluster/prepare python
	@rm -rf $(@D) && Tests/venv $< $(@D) && touch $@

check:
	@cluster/prepare build
	@python3 Tests/check.py $(BUILD_CHOICE) -- "$$T"

test:
	@cluster/prepare build
	@python3 Tests/run.py $(or $(FAKED_CLOCK),$(strip --quick $(BUILD_CHOICE)))

test-nodes:
	@cluster/prepare build
	@python3 Tests/run.py --nodes

test-all:
	@cluster/prepare build
	@python3 Tests/run.py $(FAKED_CLOCK)

test-long:
	@ROUNDHOUSE_LONG=1 $(MAKE) --no-print-directory test-all

release-check:
	@python3 Tests/release_check.py $(STEPS)

sim:
	@cluster/prepare build
	@$(PROBES) roundhouse-sim >&2
	@.build/release/roundhouse-sim --seeds $(SEEDS) --first $(FIRST) --seconds $(SECONDS) --jobs $(JOBS)

mutations:
	@cluster/prepare build
	@python3 chaos/mutations/run.py $(if $(RECORD),--record '$(RECORD)')

lagging: build venv
	@for node in 1 2 3; do \
	    LAGGING_NODE=$$node ROUNDHOUSE_BIN=$${ROUNDHOUSE_BIN:-.build/release} \
	        $(PYTHON) -m pytest -q -m 'not alone' -n 8 --dist loadfile Tests/EndToEnd || exit; \
	done

failover: build
	@python3 chaos/failover/failover.py --kills $(KILLS)

upgrade-test: build venv
	@previous=$${ROUNDHOUSE_PREVIOUS_BIN:-$$(cluster/build-previous '$(AGAINST)')} && \
	    ROUNDHOUSE_PREVIOUS_BIN=$$previous ROUNDHOUSE_BIN=$${ROUNDHOUSE_BIN:-.build/release} \
	    $(PYTHON) -m pytest -q Tests/EndToEnd/cluster/upgrade_from_release.py

chaos: build
	@cluster/prepare chaos
	@mkdir -p var
	@chaos/run --seed $(SEED) --minutes $(MINUTES) --faults $(FAULTS) \
	    --report var/chaos-$(SEED).json

bench: build venv
	@cluster/prepare bench
	@$(PROBES) decision-cost
	@$(PYTHON) Tests/Benchmarks/bench.py

bench-compare: MINUTES = 9.5
bench-compare:
	@cluster/prepare bench-compare
	@baseline=$$(cluster/build-previous '$(AGAINST)') && cluster/build roundhouse desk-load && \
	    python3 Tests/Benchmarks/compare.py --minutes $(MINUTES) "$$baseline"

bench-instructions:
	@cluster/prepare bench-instructions
	@baseline=$$(cluster/build-previous '$(AGAINST)') && cluster/build roundhouse && \
	    python3 Tests/Benchmarks/instructions.py "$$baseline" \
	        $(if $(PROFILES),--profiles '$(PROFILES)')

bench-sustained: build
	@$(PROBES) webhook-load
	@python3 Tests/Benchmarks/sustained.py

bench-archive: build
	@$(PROBES) webhook-load
	@python3 Tests/Benchmarks/archive.py

bench-desk: build
	@cluster/prepare bench-desk
	@$(PROBES) desk-load
	@baseline=$$(cluster/build-previous '$(AGAINST)') && \
	    python3 Tests/Benchmarks/desk.py --baseline "$$baseline"

bench-reports: build
	@$(PROBES) state-filler
	@python3 Tests/Benchmarks/report_speed.py --sessions $(SESSIONS)

bench-program: build venv
	@$(PYTHON) Tests/Benchmarks/program_speed.py

bench-broadcast: build
	@cluster/prepare bench-desk
	@$(PROBES) desk-load
	@python3 Tests/Benchmarks/broadcast.py

bench-group: build
	@python3 Tests/Benchmarks/busy_group.py

bench-import: build
	@cluster/prepare bench-desk
	@python3 Tests/Benchmarks/customer_import.py

bench-console: build venv
	@previous=$$(cluster/build-previous) && $(PYTHON) Tests/Benchmarks/console_speed.py "$$previous"

scale: build
	@$(PROBES) state-filler
	@python3 Tests/Benchmarks/scale.py --sessions $(SESSIONS)

sizing: build
	@$(PROBES) state-filler
	@python3 Tests/Benchmarks/scale.py --sessions $(SESSIONS) --sizing

catchup: build
	@$(PROBES) webhook-load
	@python3 Tests/Benchmarks/catchup.py --entries $(ENTRIES)

crowd: build
	@$(PROBES) state-filler
	@$(PROBES) webhook-load
	@python3 Tests/Benchmarks/crowd.py --sessions $(SESSIONS)

soak: MINUTES = 10
soak: build
	@python3 Tests/Benchmarks/soak.py --minutes $(MINUTES)

limits: build venv
	@$(PYTHON) Tests/Benchmarks/limits.py

fuzz:
	@cluster/prepare build
	@chaos/fuzz/run

lint: .venv/.done
	@cluster/prepare lint
	@$(PYTHON) Tests/Lint/lint.py $(SWIFT_PATHS)

format:
	@swift format --in-place --recursive --parallel $(SWIFT_PATHS)

clean:
	@cluster/cluster stop --quiet || true
	@rm -rf .build .venv dist var
