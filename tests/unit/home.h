/* A temporary home directory for a group of tests. */
#ifndef TESTS_UNIT_HOME_H
#define TESTS_UNIT_HOME_H

/* The directory's path, valid between home_make and home_remove. */
extern char home[];

/* These are a group's setup and teardown for cmocka, and return 0 on success. */
/* Creates the directory, sets HOME to it, and unsets the XDG directories. */
int home_make(void **state);
/* The same, and makes it the working directory. */
int home_enter(void **state);
int home_remove(void **state);

#endif
