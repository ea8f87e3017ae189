/* The test files of a directory are linked into one program, because a link takes longer than most
 * suites.  The compiler reads this header before each test_NAME.c, with SUITE defined as test_NAME.
 * It turns the file's `main` into a function that registers itself under that name. */
#ifndef TESTS_SUITE_H
#define TESTS_SUITE_H

struct suite {
	const char *name;
	int (*run)(int argc, char **argv);
	struct suite *next;
};

/* Makes a suite known to the program's real `main`.  The suite must have static storage. */
void suite_register(struct suite *suite);

#ifdef SUITE
#define SUITE_QUOTED(word) #word
#define SUITE_NAME(word) SUITE_QUOTED(word)
#define main(...)                                                                                  \
	SUITE(int argc, char **argv);                                                              \
	__attribute__((constructor)) static void register_this_suite(void)                         \
	{                                                                                          \
		static struct suite this_suite = {.name = SUITE_NAME(SUITE), .run = SUITE};        \
		suite_register(&this_suite);                                                       \
	}                                                                                          \
	int SUITE([[maybe_unused]] int argc, [[maybe_unused]] char **argv)
#endif

#endif
