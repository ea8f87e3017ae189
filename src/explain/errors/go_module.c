/* Errors of building with etcd's Go modules, and of calling them wrongly. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.title = "etcd's Go packages do not fit their dependencies",
     .patterns = PATTERNS("{etcd|clientv3}<file>.go:<~>: {undefined: |cannot use |not enough "
			  "arguments|too many arguments|unknown field}",
			  "cannot use <value>{coreos/etcd|go.etcd.io/etcd}<~>\"",
			  "codecgen version mismatch"),
     .unless = "undefined: balancer.pickoptions|undefined: resolver.",
     .cause = "The build mixes versions of etcd, gRPC, protobuf or Go that do not match, or has "
	      "etcd under two import paths.",
     .commands = {"go list -m all"},
     .fix = "Import only go.etcd.io/etcd/client/v3 and its sibling modules, all at one version of "
	    "3.5 or later, with the Go version in their go.mod."},
    {.title = "Go cannot resolve an etcd package",
     .patterns = PATTERNS("{cannot find package|module providing package|module provides "
			  "package|ambiguous import|unrecognized import path|does not contain "
			  "package}<text>{coreos/etcd|go.etcd.io|coreos/go-systemd}",
			  "{coreos/etcd|go.etcd.io/}<text>{invalid version|unknown revision|no "
			  "matching versions|used for two different module paths|no Go files "
			  "in|invalid pseudo-version|expects import}"),
     .cause = "The import path or version cannot be fetched as a module. etcd's paths changed in "
	      "3.4 and 3.5, and earlier tags are not valid module versions.",
     .fix =
	 "Use Go modules, and `go get go.etcd.io/etcd/client/v3`. Check that GOPROXY is reachable.",
     .rank = RANK_WRAPPER},
    {.title = "something is registered twice",
     .patterns = PATTERNS(
	 "/debug/requests is already registered", "multiple registrations for /debug/requests",
	 "proto: duplicate {proto type|enum} registered", "proto: file <~> is already registered",
	 "duplicate metrics collector registration{| attempted}"),
     .cause = "Something registers itself twice. With etcd, the binary usually has a package under "
	      "two import or vendor paths. For metrics, the program may also have started a "
	      "component twice.",
     .fix = "Find both copies of the package with `go mod graph`, and keep one.",
     .is_universal = true},
    {.title = "the Go client was called wrongly",
     .patterns = PATTERNS("panic: unexpected <~> in {put|delete|watch}",
			  "cannot call {If|Then|Else} {twice|after}", "bad compare value",
			  "Unknown result op"),
     .cause = "The option does not apply to this operation, or the transaction is built wrongly.",
     .fix = "Correct the call in the stack trace. Call If, Then and Else once each; compare with "
	    "=, !=, < or >.",
     .severity = SEVERITY_FATAL},
};

const struct error_table errors_go_module = {rows, sizeof rows / sizeof *rows, "go list -m all"};
