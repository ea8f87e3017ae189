/* Read access to the commands of the player's current branch. */
#include "session/script/player/view.h"
