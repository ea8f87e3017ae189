#!/bin/sh
# The views of --plain present no component of Kubernetes as etcd's client.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc

shows() # TEXT COMMAND...
{
	text=$1
	shift
	printf '%s\n' 'kube on --nodes=1' "$@" | "$ETCDSCOPE" --plain >"$work/out" 2>&1
	has "$work/out" "$text"
}

shows 'WRITE API√' 'kubectl create configmap c' 'show path'
shows 'READ  API√' 'kubectl get configmap c' 'show path'
shows 'WRITE API√' 'get k' 'kubectl create configmap c' 'show path'
shows 'the last command has no request' 'get k' 'kubectl create configmap c' 'show client'
shows 'WRITE Zoë√' 'as Zoë kubectl create configmap c' 'show screen'
shows 'WRITE client√' 'put k v' 'show path'
shows 'writes writer' 'kubectl run web --image=web:1.4' 'show latency'
finish
