/* Digests of what clients ask and are answered. */
#include "modes/sim/digest/digest.h"

#include <string.h>

#include "etcd/api/schema.h"

/* What the message says, by its bytes. */
static void digest_encoded(struct digest *d, const struct schema *s, const void *from)
{
	scoped(buf) b = {0};

	schema_encode(&b, s, from);
	digest_bytes(d, buf_bytes(&b));
}

static void request(struct digest *d, const struct request *q)
{
	digest_add(d, q->kind);
	digest_bytes(d, q->user);
	digest_encoded(d, schema_request(q->kind), q);
	if (!request_is_conf_change(q) && q->kind != REQ_PUBLISH && q->kind != REQ_CLUSTER_VERSION)
		return;
	/* No message has all that is known of a member. */
	digest_member_info(d, &(struct member_info){.id = q->member.id,
						    .name = q->member.name,
						    .peer_url = q->member.peer_url,
						    .client_url = q->member.client_url});
}

void digest_request(struct digest *d, const struct request *q)
{
	struct known_request *known = &d->known[(uintptr_t)q % DIGEST_KNOWN];
	uint64_t before = d->h;

	if (q && known->request != q) {
		d->h = 0;
		request(d, q);
		*known = (struct known_request){q, d->h};
		d->h = before;
	}
	digest_add(d, q ? known->h : 0);
}

void digest_response(struct digest *d, const struct response *r)
{
	digest_add(d, r ? r->kind : REQ_KIND_COUNT);
	if (!r)
		return;
	digest_add(d, r->error);
	if (r->error)
		digest_encoded(d, &schema_header, &r->header);
	else
		digest_encoded(d, schema_response(r->kind), r);
	if (!r->error && r->kind == REQ_SNAPSHOT)
		digest_image(d, r->snapshot.image);
}
