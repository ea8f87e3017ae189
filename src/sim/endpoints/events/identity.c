#include "sim/endpoints/events/identity.h"

#include "etcd/server/cluster/identity.h"
#include "sim/cluster/client/address.h"
#include "sim/endpoints/keep.h"

/* The ids of an etcd that is started with the default peer URL and cluster token. */
#define E1_MEMBER_ID UINT64_C(0x8e9e05c52164694d)
#define E1_CLUSTER_ID UINT64_C(0xcdf818194e3a8c32)
#define PEER_URL "http://localhost:2380"

const struct request *events_request_inside(struct heap *heap, const struct request *req)
{
	if (req->kind != REQ_ALARM_DEACTIVATE || req->alarm.member_id != E1_MEMBER_ID)
		return req;
	struct request *copy = keep(heap, req, sizeof *req);

	copy->alarm.member_id = member_ids[0];
	return copy;
}

static const struct alarm *own_alarms(struct heap *heap, const struct alarm *v, size_t n)
{
	struct alarm *copy = keep(heap, v, n * sizeof *v);

	for (size_t i = 0; i < n; i++)
		copy[i].member_id = E1_MEMBER_ID;
	return copy;
}

/* An alarm in a status reads "memberID:ID alarm:KIND". */
static const char *own_status_error(struct heap *heap, const char *error)
{
	const char *alarm = strstr(error, " alarm:");
	scoped(buf) text = {0};

	if (!alarm)
		return error;
	buf_puts(&text, "memberID:");
	buf_put_u64(&text, E1_MEMBER_ID);
	buf_puts(&text, alarm);
	error = heap_dup(heap, text.p, text.n);
	return error;
}

static const struct member_status *own_status(struct heap *heap, struct member_status status)
{
	const char **errors = heap_alloc(heap, status.nerrors * sizeof *errors);

	for (size_t i = 0; i < status.nerrors; i++)
		errors[i] = own_status_error(heap, status.errors[i]);
	status.errors = errors;
	status.leader = status.leader ? E1_MEMBER_ID : 0;
	return keep(heap, &status, sizeof status);
}

const struct response *events_response_outside(struct heap *heap, const struct response *r)
{
	if (r->error)
		return r;
	struct member_info self = {.id = E1_MEMBER_ID,
				   .name = "events",
				   .peer_url = PEER_URL,
				   .client_url = address_url(ADDRESS_E1)};
	struct response *copy = keep(heap, r, sizeof *r);

	if (r->header.member_id) {
		copy->header.member_id = E1_MEMBER_ID;
		copy->header.cluster_id = E1_CLUSTER_ID;
	}
	if (r->kind == REQ_MEMBER_LIST)
		copy->member_list.members = keep(heap, &self, sizeof self);
	else if (r->kind == REQ_STATUS)
		copy->status = own_status(heap, *r->status);
	else if (r->kind == REQ_ALARM_LIST || r->kind == REQ_ALARM_DEACTIVATE)
		copy->alarms.v = own_alarms(heap, r->alarms.v, r->alarms.n);
	return copy;
}
