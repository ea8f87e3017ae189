/* Glossary: Kubernetes. */
#include "shell/glossary/sections.h"

static const struct word words[] = {
    {.names = {"kube-apiserver", "apiserver", "api server", "kubernetes", "control plane", "API",
	       "component", "stateless"},
     .brief = "the Kubernetes component that uses etcd",
     .meaning =
	 "kube-apiserver stores every Kubernetes object in etcd. The other components of the "
	 "control plane read and write objects through kube-apiserver. kube-apiserver and the "
	 "other components are stateless: they rebuild their caches after a restart.",
     .demo = 13},
    {.names = {"controller", "controller manager", "reconcile", "deployment-controller",
	       "replicaset-controller", "kube-controller-manager"},
     .brief = "a loop that reconciles objects",
     .meaning = "A controller watches objects, compares their actual state with the desired state, "
		"and acts to remove any difference. This is called reconciling.",
     .demo = 13},
    {.names = {"informer", "relist", "410"},
     .brief = "caches objects by listing them and then watching them",
     .meaning = "An informer lists objects once, then watches them to keep a local cache current. "
		"If the revision that the watch needs is no longer available (410 Gone), the "
		"informer lists the objects again.",
     .demo = 4},
    {.names = {"watch cache", "cacher", "cache"},
     .brief = "the API server's in-memory copy of a resource's objects",
     .meaning =
	 "The watch cache is the API server's in-memory copy of a resource's objects. The API "
	 "server keeps the cache current with one etcd watch per resource. The API server uses the "
	 "cache to serve its clients' watches and many of their list requests.",
     .demo = 29},
    {.names = {"bookmark", "progress notification"},
     .brief = "tells an idle watcher the current revision",
     .meaning = "A progress notification tells a watcher that it has received all events up to a "
		"given revision. The watcher can later resume from that revision. Kubernetes calls "
		"such a notification a bookmark."},
    {.names = {"409", "optimistic concurrency", "Conflict", "race"},
     .brief = "the error for an update that conflicts with another",
     .meaning =
	 "With optimistic concurrency, an update succeeds only if the object is unchanged since it "
	 "was read. If another client has changed the object, Kubernetes rejects the update with "
	 "409 Conflict, and the client must read the object again and retry. A replace has this "
	 "protection only if it includes the resourceVersion that the client read.",
     .demo = 14},
    {.names = {"Pod", "Deployment", "ReplicaSet", "container", "replica", "image", "template",
	       "scale", "rollout"},
     .brief = "a group of containers",
     .meaning = "A Pod is a group of containers that run on one node. Each container is started "
		"from an image. A ReplicaSet keeps a specified number of identical Pods (replicas) "
		"running. Scaling changes that number. When a Deployment's Pod template changes, a "
		"rollout moves the replicas to a new ReplicaSet.",
     .demo = 13},
    {.names = {"CRD", "custom resource", "CustomResourceDefinition"},
     .brief = "adds a kind of object to Kubernetes",
     .meaning = "A CustomResourceDefinition (CRD) adds a kind to the Kubernetes API. Objects of "
		"that kind are called custom resources, and are stored in etcd as JSON."},
    {.names = {"kubelet", "scheduler", "node", "kube-scheduler", "bind", "Scheduled",
	       "FailedScheduling", "DefaultBinder"},
     .brief = "the agent that runs Pods on a node",
     .meaning = "The scheduler binds each Pod to a node, or reports FailedScheduling if no node is "
		"suitable. The kubelet is the agent on each node. It starts the containers of the "
		"node's Pods and reports their status.",
     .demo = 13},
    {.names = {"object", "resource", "kind", "manifest", "spec", "status", "apiVersion"},
     .brief = "a Kubernetes record, stored under one key",
     .meaning = "An object has a kind, such as Pod, and usually a spec (desired state) and a "
		"status (observed state). A resource is the collection of all objects of one kind. "
		"A manifest describes objects in YAML or JSON.",
     .demo = 13},
    {.names = {"metadata", "uid", "label", "selector", "annotation", "managedFields", "FieldsV1",
	       "matchLabels", "fieldsType", "creationTimestamp", "annotate"},
     .brief = "the fields that every object has",
     .meaning = "An object's metadata holds its name, its creation time, a unique ID (uid), labels "
		"and free-form annotations. Selectors find objects by their labels. The "
		"managedFields section records which client set each field."},
    {.names = {"namespace", "kube-system", "kube-public"},
     .brief = "a scope for object names",
     .meaning = "A Kubernetes namespace is a group of objects. The namespace's name is part of "
		"each object's etcd key, as in /registry/pods/NAMESPACE/NAME. Kubernetes itself "
		"creates the namespace \"default\" and those whose names begin with \"kube-\". In "
		"etcd's gRPC proxy, a namespace is a prefix that the proxy adds to every key."},
    {.names = {"ConfigMap", "Secret"},
     .brief = "an object that holds configuration",
     .meaning = "A ConfigMap holds configuration, and a Secret holds credentials. Both are stored "
		"in etcd as plaintext unless encryption at rest is enabled.",
     .demo = 27},
    {.names = {"Service", "EndpointSlice", "endpoint-controller", "endpointslice-controller",
	       "IPAddress"},
     .brief = "a stable address for a set of Pods",
     .meaning = "A Service gives a stable address to a set of Pods, which it selects by label. An "
		"IPAddress object reserves the Service's cluster IP. Controllers keep the Pods' "
		"addresses in Endpoints and EndpointSlice objects."},
    {.names = {"ServiceAccount", "root-ca-cert-publisher", "kube-root-ca",
	       "service-account-controller"},
     .brief = "a Pod's identity at the API server",
     .meaning =
	 "A ServiceAccount identifies Pods to the API server. Controllers give each namespace a "
	 "default ServiceAccount, and a ConfigMap with the cluster's CA certificate."},
    {.names = {"taint", "toleration", "evict", "eviction", "NotReady", "node-controller",
	       "untolerated"},
     .brief = "keeps Pods off a node",
     .meaning = "A taint on a node keeps away every Pod that does not have a matching toleration. "
		"When a kubelet's heartbeats stop, its Node becomes NotReady and is tainted. By "
		"default, the Pods on that node are evicted (deleted) 300 s later.",
     .demo = 24},
    {.names = {"finalizer", "deletionTimestamp", "Terminating", "grace period"},
     .brief = "delays the deletion of an object",
     .meaning = "A finalizer is a marker that prevents an object's removal until some cleanup work "
		"has finished. When you delete an object that has finalizers or a grace period, "
		"the API server first sets the object's deletionTimestamp, so etcd receives a put "
		"instead of a delete. The object is shown as Terminating until the cleanup ends "
		"and the object's etcd key is deleted.",
     .demo = 28},
    {.names = {"owner", "ownerReference", "garbage collector", "garbage collection",
	       "generic-garbage-collector"},
     .brief = "an object on which other objects depend",
     .meaning = "An object's ownerReferences field lists its owners. For example, a ReplicaSet "
		"owns the Pods that it creates. The garbage collector deletes an object whose "
		"owners no longer exist."},
    {.names = {"compact_rev_key", "compactor"},
     .brief = "the key that API servers use to coordinate compaction",
     .meaning = "Every five minutes, each API server tries a compare-and-swap on the etcd key "
		"compact_rev_key. If the swap succeeds, that API server compacts etcd.",
     .demo = 25},
    {.names = {"CSINode", "ttl-controller"},
     .brief = "lists a node's storage drivers",
     .meaning = "A kubelet creates a CSINode object that lists the node's storage drivers. The "
		"ttl-controller adds an annotation to each Node that tells the kubelet how long it "
		"may cache Secrets and ConfigMaps."},
    {.names = {"encryption", "encrypt", "aescbc", "identity", "encryption at rest", "ciphertext",
	       "EncryptionConfiguration", "provider", "plaintext"},
     .brief = "encryption at rest, done by kube-apiserver and not by etcd",
     .meaning = "With encryption at rest, kube-apiserver encrypts an object before writing the "
		"object to etcd. `kube encryption -f FILE` loads an EncryptionConfiguration. In "
		"that configuration, the provider \"aescbc\" encrypts objects with AES, and the "
		"provider \"identity\" stores them as plaintext.",
     .demo = 27},
    {.names = {"kine", "SQL", "SQLite", "prev_revision", "old_value", "INSERT", "POLL"},
     .brief = "an implementation of etcd's API backed by an SQL database",
     .meaning = "kine implements the part of etcd's API that Kubernetes uses. It stores its data "
		"in an SQL table and does not use Raft. For each change to a key, kine inserts a "
		"row that records the change and the key's previous revision and value. kine "
		"produces watch events by polling the table for new rows.",
     .demo = 34},
    {.names = {"Pod status", "Pending", "Running", "READY", "UP-TO-DATE", "Pulled"},
     .brief = "a Pod's phase and readiness",
     .meaning = "A Pod is Pending while it waits to be scheduled, and while the kubelet pulls its "
		"images and starts its containers. Once its containers have started, the Pod is "
		"Running. In kubectl's output, the READY column counts a Pod's ready containers or "
		"a Deployment's ready Pods. The UP-TO-DATE column counts the Pods that match the "
		"Deployment's current template.",
     .demo = 13},
    {.names = {"registry", "minions", "masterleases"},
     .brief = "the prefix of Kubernetes keys in etcd",
     .meaning = "Kubernetes stores objects under /registry/. Nodes are under /registry/minions/, "
		"because they were once called minions. Each API server stores its address in a "
		"key under /registry/masterleases/, and attaches that key to an etcd lease.",
     .demo = 13},
    {.names = {"Lease object", "kube-node-lease", "leaderelection", "holderIdentity", "renewTime"},
     .brief = "a Kubernetes lock or heartbeat, not an etcd lease",
     .meaning = "A Kubernetes Lease object records its current holder (holderIdentity) and the "
		"time of its "
		"last renewal (renewTime). It is an ordinary object, not an etcd lease: each "
		"renewal is a write, and etcd never expires the object. Kubernetes uses Lease "
		"objects for leader election and for node heartbeats. The Lease objects of nodes "
		"are in the namespace kube-node-lease.",
     .demo = 15},
    {.names = {"patch"},
     .brief = "changes some fields of an object",
     .meaning = "A patch contains only the fields to change. The API server applies the patch to "
		"the current object and writes the whole object to etcd. If another write changed "
		"the object in the meantime, the API server retries.",
     .demo = 14},
    {.names = {"JSONPath", "custom-columns"},
     .brief = "selects fields of an object",
     .meaning =
	 "A JSONPath such as .metadata.name selects fields of an object. With -o jsonpath, kubectl "
	 "prints the selected fields. With -o custom-columns, it prints them as a table."},
    {.names = {"cordon", "uncordon", "drain"},
     .brief = "marks a node as unschedulable",
     .meaning = "`kubectl cordon` stops the scheduler from placing Pods on a node, and `kubectl "
		"uncordon` allows it again. `kubectl drain` cordons the node and evicts its Pods."},
};

const struct glossary_section glossary_kubernetes = {
    .title = "Kubernetes",
    .words = words,
    .count = sizeof words / sizeof *words,
};
