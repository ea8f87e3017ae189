/* What a player does for `whatif`: it finds the last command, keeps the table, and opens its runs. */
#ifndef SESSION_PLAYER_WHATIF_H
#define SESSION_PLAYER_WHATIF_H

#include "commands/whatif/command.h"
#include "session/player/player.h"

enum whatif_news { WHATIF_NO_NEWS, WHATIF_MADE_TABLE, WHATIF_OPENED_RUN };

/* The player's state for `whatif`. */
struct player_whatif {
	struct whatif_host host;     /* for the whatif lines of a script */
	struct whatif *table;	     /* the latest table, or NULL; owned */
	bool is_typed;		     /* a typed line made the table, not a line of the script */
	uint64_t tables;	     /* the number of tables made so far */
	const struct branch *branch; /* with `after`: where it was made */
	struct player_position after;
	size_t from_input; /* its runs begin before this input; SIZE_MAX: where it was made */
	const struct whatif_run *opened; /* the run that the current line has opened, or NULL */
	enum whatif_news news;
	struct whatif_waiter waiter; /* for typed lines */
	bool prints_list;	     /* see player_list_whatif */
	bool prints_steps;	     /* see player_print_whatif_steps */
};

/* Makes the player the host of its shells' whatif lines. */
void player_host_whatif(struct player *p);
/* Frees the latest table, if there is one. */
void player_forget_whatif(struct player *p);

/* Returns the table that was made at the present position, or NULL if there is none.  It belongs to
 * the player. */
const struct whatif *player_whatif(const struct player *p);
/* Returns true if that table belongs to the present step of a script. */
bool player_whatif_is_step(const struct player *p);
/* Returns a number that differs for each table. */
uint64_t player_whatif_number(const struct player *p);
/* Returns what typed lines have done since the last call. */
enum whatif_news player_take_whatif_news(struct player *p);

/* Sets a callback for after each run of a typed whatif, or NULL for none.  It must not move the
 * player. */
void player_show_whatif(struct player *p, void (*show)(void *arg, bool first), void *arg);
/* Makes a typed `whatif` print lists instead of tables, for a screen reader.  That of a script still
 * prints its table, because the output is recorded. */
void player_list_whatif(struct player *p);
/* Appends player_output, with a list in place of a whatif's table. */
void player_put_listed_output(const struct player *p, struct buf *out);
/* Makes `continue` print the steps of an opened run, for a mode that shows them in no other way. */
void player_print_whatif_steps(struct player *p);
/* Adds a stored run, whose steps are the items from `first` on, without running it.  If `first` is 0 it
 * begins a branch; else the earlier items have.  Returns false, with a message in err, if it is invalid. */
bool player_restore_whatif_run(struct player *p, const struct scope *stored, size_t first,
			       struct buf *err);
/* If a run is open and a typed table awaits the return from it, appends a line that makes the table
 * again, and returns the number of the branch at whose position it does so.  Else returns SIZE_MAX. */
size_t player_put_whatif_behind_run(const struct player *p, struct buf *line);
/* Runs such a line at the present position.  Any other line, and one that fails, makes no table. */
void player_restore_whatif_table(struct player *p, struct bytes line);
/* Returns true if the branch replays an opened run. */
bool player_replays_whatif_run(const struct player *p);
/* Returns true if the branch has left such a run, to which player_back_to_script returns. */
bool player_left_whatif_run(const struct player *p);
/* Appends the inputs from `first` up to the present position, if they are such steps. */
void player_put_whatif_steps(const struct player *p, size_t first, struct buf *out);
/* Returns true if a typed command has changed the opened run that the branch replays, so that its
 * remaining steps no longer lead to its cell. */
bool player_has_changed_whatif_run(const struct player *p);
/* Replaces the remaining narration of an opened run that a typed command has changed.  Call it
 * after each typed command. */
void player_retract_whatif_story(struct player *p);
/* Implements whatif_host.rewind for a player.  Appends the last command that whatif could repeat,
 * and returns a new shell in the state before it; NULL if there is none. */
struct shell *player_rewind_for_whatif(void *player, struct buf *command, struct buf *err);

/* Runs a typed whatif line, which becomes no input.  On failure it returns false, and `err` says
 * why it is not allowed. */
bool player_type_whatif(struct player *p, const struct command_line *l, struct buf *out,
			struct buf *err);

#endif
