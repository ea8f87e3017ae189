#include "shell/interpreter/processes.h"

#include "base/split.h"
#include "kube/components/control.h"
#include "shell/interpreter/command.h"

bool names_process(const struct world *w, struct bytes list)
{
	struct bytes name = bytes_take(&list, ',');

	return command_member(w, name) || bytes_is(name, "leader") ||
	       kube_target_named(w, name).index;
}
