#include "datadir/file/mapping.h"

#include <errno.h>
#include <fcntl.h>
#include <sha2.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

/* Linux maps 64 KiB around each page that is touched. */
enum { WINDOW = 64 << 10, WINDOWS_KEPT = 96 };

static struct sigaction unguarded;
static size_t system_page;

static void on_bus_error(int number, siginfo_t *info, void *)
{
	char *page = (char *)info->si_addr - (uintptr_t)info->si_addr % system_page;

	if (info->si_code == BUS_ADRERR &&
	    mmap(page, system_page, PROT_READ, MAP_FIXED | MAP_PRIVATE | MAP_ANON, -1, 0) !=
		MAP_FAILED)
		return;
	sigaction(number, &unguarded, NULL);
	raise(number);
}

void mapping_guard(void)
{
	struct sigaction guard = {.sa_sigaction = on_bus_error, .sa_flags = SA_SIGINFO}, before;

	system_page = (size_t)sysconf(_SC_PAGESIZE);
	if (sigaction(SIGBUS, &guard, &before) == 0 && before.sa_sigaction != on_bus_error)
		unguarded = before;
}

static void *address(const struct mapping *m)
{
	return (void *)(uintptr_t)m->bytes.p;
}

static bool map(struct mapping *m, off_t size)
{
	void *p = mmap(NULL, (size_t)size, PROT_READ, MAP_SHARED, m->fd, 0);

	m->bytes = p == MAP_FAILED ? BYTES("") : (struct bytes){p, (size_t)size};
#ifdef MADV_NOHUGEPAGE
	if (m->bytes.n) /* else one touch may bring in 2 MiB */
		madvise(p, m->bytes.n, MADV_NOHUGEPAGE);
#endif
	return m->bytes.n > 0;
}

static void unmap(struct mapping *m)
{
	if (m->bytes.n)
		munmap(address(m), m->bytes.n);
}

bool mapping_open(struct mapping *m, const char *path, struct buf *why)
{
	return mapping_adopt(m, open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK), path, why);
}

bool mapping_adopt(struct mapping *m, int fd, const char *path, struct buf *why)
{
	struct stat st;

	mapping_guard();
	*m = (struct mapping){.fd = fd};
	m->is_file = m->fd >= 0;
	bool found = m->is_file && fstat(m->fd, &st) == 0;
	if (found && (!S_ISREG(st.st_mode) || st.st_size == 0))
		buf_printf(why, "%s is %s", path,
			   S_ISREG(st.st_mode) ? "empty" : "not a regular file");
	else if (!found || !map(m, st.st_size))
		buf_printf(why, "%s cannot be read: %s", path, strerror(errno));
	else
		return true;
	mapping_close(m);
	return false;
}

void mapping_close(struct mapping *m)
{
	if (m->is_file) {
		unmap(m);
		close(m->fd);
	}
	*m = (struct mapping){0};
}

bool mapping_follow(struct mapping *m)
{
	struct stat st;

	if (!m->is_file || fstat(m->fd, &st) < 0 || (size_t)st.st_size == m->bytes.n)
		return false;
	unmap(m);
	map(m, st.st_size);
	return true;
}

void mapping_release(struct mapping *m)
{
	if (m->is_file && m->bytes.n)
		madvise(address(m), m->bytes.n, MADV_DONTNEED);
	m->windows = 0;
}

void mapping_touch(struct mapping *m, struct bytes part)
{
	size_t window = (uintptr_t)part.p / WINDOW;

	m->windows += (window != m->window) + part.n / WINDOW;
	m->window = window;
	if (m->windows > WINDOWS_KEPT)
		mapping_release(m);
}

bool mapping_copy(const struct mapping *m, uint64_t offset, size_t n, struct buf *out)
{
	buf_clear(out);
	if (offset > m->bytes.n || n > m->bytes.n - offset)
		return false;
	buf_reserve(out, n);
	if (!m->is_file)
		memcpy(out->p, m->bytes.p + offset, n);
	else if (pread(m->fd, out->p, n, (off_t)offset) != (ssize_t)n)
		return false;
	out->p[out->n = n] = 0;
	return true;
}

void mapping_sha256(struct mapping *m, size_t n, unsigned char digest[32])
{
	enum { PIECE = 1 << 20 };
	SHA2_CTX sha;

	SHA256Init(&sha);
	for (size_t at = 0; at < n; at += PIECE) {
		struct bytes piece = {m->bytes.p + at, n - at < PIECE ? n - at : PIECE};
		SHA256Update(&sha, (const uint8_t *)piece.p, piece.n);
		mapping_touch(m, piece);
	}
	SHA256Final(digest, &sha);
}
