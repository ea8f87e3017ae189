/* Writes inputs for the fuzzers of etcd's protocols: fuzz-seeds frames|gateway|rpc|schema DIRECTORY
 *
 * Standard input has the exchanges that were recorded on a real etcd's JSON gateway, one a line
 * (tests/conformance/gateway).  Each fuzzer's file says what its first byte selects.
 */
#include <cjson/cJSON.h>
#include <stdio.h>

#include "etcd/api/schema.h"
#include "etcd/api/version.h"
#include "etcd/grpc/json.h"
#include "etcd/grpc/streams.h"

enum { SCHEMA_RESPONSES = 128, SCHEMA_ENTRY = 255 };
enum { FRAMES_FROM_START = 0, FRAMES_IN_CALL = 2, FRAMES_BEGINNINGS = 7 };

struct corpus {
	const char *directory;
	unsigned count;
};

struct exchange {
	const struct rpc_method *method;
	const char *route, *json;
	struct buf request, response; /* protobuf */
};

/* Frees `input`. */
static void write_seed(struct corpus *c, size_t selector, struct buf *input)
{
	struct buf path = {0};

	buf_printf(&path, "%s/recorded-%u", c->directory, c->count++);
	FILE *file = fopen(buf_str(&path), "w");
	check_that(file);
	fputc((int)selector, file);
	fwrite(buf_str(input), 1, input->n, file);
	check_that(fclose(file) == 0);
	buf_free(&path);
	buf_free(input);
}

static void write_frames(struct corpus *c, const struct exchange *x)
{
	size_t n = x->request.n, pieces = (size_t)FRAMES_BEGINNINGS * (c->count % 9);
	struct buf out = {0};

	buf_printf(&out, "POST /v3/%s HTTP/1.1\r\nHost: localhost\r\nContent-Length: %zu\r\n\r\n%s",
		   x->route, strlen(x->json), x->json);
	write_seed(c, pieces + FRAMES_FROM_START, &out);
	/* A DATA frame that ends stream 1, and gRPC's prefix. */
	const uint8_t head[] = {
	    0, (uint8_t)((n + 5) >> 8), (uint8_t)(n + 5), 0, 1, 0, 0, 0, 1, 0, 0,
	    0, (uint8_t)(n >> 8),	(uint8_t)n};
	buf_add(&out, head, sizeof head);
	buf_put_bytes(&out, buf_bytes(&x->request));
	write_seed(c, pieces + FRAMES_IN_CALL, &out);
}

static void write_schema(struct corpus *c, struct exchange *x)
{
	size_t kind = x->method->kind;
	struct buf entry = {0}, why = {0};
	struct heap *h = heap_new();
	struct request r;

	if (rpc_decode_request(x->method->kind, buf_bytes(&x->request), &r, h, &why)) {
		request_encode(&entry, &r, c->count, 0);
		write_seed(c, SCHEMA_ENTRY, &entry);
	}
	write_seed(c, kind, &x->request);
	/* The first selector of a response that leaves this kind as its remainder. */
	write_seed(c,
		   kind + (SCHEMA_RESPONSES - kind + REQ_KIND_COUNT - 1) / REQ_KIND_COUNT *
			      REQ_KIND_COUNT,
		   &x->response);
	buf_free(&why);
	heap_free(h);
}

static void write_exchange(struct corpus *c, const char *fuzzer, struct exchange *x)
{
	size_t index = (size_t)(x->method - rpc_methods);
	struct buf json = {0};

	if (strcmp(fuzzer, "frames") == 0) {
		write_frames(c, x);
	} else if (strcmp(fuzzer, "gateway") == 0) {
		buf_puts(&json, x->json);
		write_seed(c, 2 * index + c->count % 2, &json);
	} else if (strcmp(fuzzer, "rpc") == 0) {
		write_seed(c, index, &x->request);
	} else if (x->method->service < RPC_WATCH) {
		write_schema(c, x);
	}
}

static void convert(struct buf *out, const struct schema *s, const char *json)
{
	struct buf why = {0};

	if (json && !json_to_protobuf(out, s, bytes_of(json), ETCD_NEWEST, &why))
		buf_clear(out);
	buf_free(&why);
}

static void read_line(struct corpus *c, const char *fuzzer, const char *line)
{
	static const char post[] = "POST /v3/";
	cJSON *recorded = cJSON_Parse(line);
	const char *send = cJSON_GetStringValue(cJSON_GetObjectItem(recorded, "send"));
	struct exchange x = {.json = cJSON_GetStringValue(cJSON_GetObjectItem(recorded, "body"))};

	if (send && x.json && bytes_starts(bytes_of(send), bytes_of(post))) {
		x.route = send + strlen(post);
		x.method = rpc_method_at_route(bytes_of(x.route), ETCD_NEWEST);
	}
	if (x.method) {
		cJSON *lines = cJSON_GetObjectItem(cJSON_GetObjectItem(recorded, "want"), "lines");
		char *response = cJSON_PrintUnformatted(cJSON_GetArrayItem(lines, 0));
		convert(&x.request, rpc_request_schema(x.method), x.json);
		convert(&x.response, rpc_response_schema(x.method), response);
		write_exchange(c, fuzzer, &x);
		cJSON_free(response);
	}
	buf_free(&x.request);
	buf_free(&x.response);
	cJSON_Delete(recorded);
}

int main(int argc, char **argv)
{
	static char line[1 << 16];

	if (argc != 3) {
		fputs("usage: fuzz-seeds frames|gateway|rpc|schema DIRECTORY\n", stderr);
		return 2;
	}
	struct corpus corpus = {.directory = argv[2]};
	while (fgets(line, sizeof line, stdin))
		read_line(&corpus, argv[1], line);
	return corpus.count == 0;
}
