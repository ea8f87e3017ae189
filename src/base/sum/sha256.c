#include "base/sum/sha256.h"

#include <stdint.h>

#ifdef __x86_64__
#include <cpuid.h>
#include <immintrin.h>

enum { BLOCK = 64, WORTH_ASKING = 1 << 14 };

/* FIPS 180-4, 4.2.2 */
static const uint32_t constants[64] = {
    0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
    0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
    0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
    0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
    0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
    0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
    0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
    0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
};

static bool has_instructions(void)
{
	unsigned a, b, c, d;

	return __get_cpuid_count(7, 0, &a, &b, &c, &d) && b & bit_SHA;
}

static __m128i load(const void *p)
{
	return _mm_loadu_si128(p);
}

/* The instructions keep the state in two registers, as the words f e b a and h g d c.  Each turn of
 * the inner loop does four rounds; w holds the last sixteen words of the message schedule. */
__attribute__((target("sha,ssse3"))) static void add_blocks(uint32_t *state, struct bytes data)
{
	static const unsigned char order[8] = {5, 4, 1, 0, 7, 6, 3, 2};
	const __m128i big_endian = _mm_set_epi64x(0x0c0d0e0f08090a0b, 0x0405060700010203);
	uint32_t words[8];

	for (size_t i = 0; i < 8; i++)
		words[i] = state[order[i]];
	__m128i abef = load(words), cdgh = load(words + 4);
	for (size_t at = 0; at < data.n; at += BLOCK) {
		__m128i w[4], x = abef, y = cdgh;
		for (size_t i = 0; i < 4; i++)
			w[i] = _mm_shuffle_epi8(load(data.p + at + 16 * i), big_endian);
#pragma GCC unroll 16
		for (size_t i = 0; i < 16; i++) {
			__m128i sum = _mm_add_epi32(w[i % 4], load(constants + 4 * i));
			y = _mm_sha256rnds2_epu32(y, x, sum);
			x = _mm_sha256rnds2_epu32(x, y, _mm_srli_si128(sum, 8));
			sum = _mm_add_epi32(_mm_sha256msg1_epu32(w[i % 4], w[(i + 1) % 4]),
					    _mm_alignr_epi8(w[(i + 3) % 4], w[(i + 2) % 4], 4));
			w[i % 4] = _mm_sha256msg2_epu32(sum, w[(i + 3) % 4]);
		}
		abef = _mm_add_epi32(abef, x);
		cdgh = _mm_add_epi32(cdgh, y);
	}
	memcpy(words, &abef, sizeof abef);
	memcpy(words + 4, &cdgh, sizeof cdgh);
	for (size_t i = 0; i < 8; i++)
		state[order[i]] = words[i];
}
#endif

void sha256_update(SHA2_CTX *sha, struct bytes data)
{
	size_t done = 0;

#ifdef __x86_64__
	if (data.n >= WORTH_ASKING && sha->bitcount[0] / 8 % BLOCK == 0 && has_instructions()) {
		done = data.n - data.n % BLOCK;
		add_blocks(sha->state.st32, (struct bytes){data.p, done});
		sha->bitcount[0] += 8 * (uint64_t)done;
	}
#endif
	SHA256Update(sha, (const unsigned char *)data.p + done, data.n - done);
}
