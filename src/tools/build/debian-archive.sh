#!/bin/sh
# usage: debian-archive.sh [ROOT]
#
# Prints the address of Debian's archive in apt's sources below ROOT (default: /), or nothing.  It contacts no server.
# Vendors' addresses can end in /debian too, so it takes the first source with the best evidence of being Debian's.
root=${1-}
set --
for file in "$root"/etc/apt/sources.list "$root"/etc/apt/sources.list.d/*; do
	[ ! -f "$file" ] || [ ! -r "$file" ] || set -- "$@" "$file"
done

# In a Turkish locale, "URIs" in lower case is not "uris".
root=$root LC_ALL=C awk '
# From 4 (best) to 0 (a vendor).  `source` has the fields of sources.list(5), with names in lower case.
function evidence(address) {
	if (source["components"] !~ /main|contrib|non-free/)
		return 0
	if (file !~ /\.(list|sources)$/ || tolower(source["enabled"]) ~ /no|false/) # apt ignores it
		return 1
	if (source["suites"] ~ /^[ \t]*[a-z]+-backports[ \t]*$/) # it counts only as the first source in use
		return best < 2 ? 4 : 0
	if (source["signed-by"] ~ /debian-archive/ || address ~ /\.debian\.org\// || source["suites"] ~ /-updates/)
		return 4
	return 2 + (source["signed-by"] == "") + (file ~ /\/(sources\.list|debian\.list|debian\.sources)$/)
}

function consider(address) {
	if (address ~ /^[^#].*\/debian\/*$/ && evidence(address) > best) {
		best = evidence(address)
		archive = address
	}
}

function consider_mirrors(list,    line, words) {
	while ((getline line <list) > 0)
		if (split(line, words))
			consider(words[1])
	close(list)
}

function end_source(    addresses, n, i) {
	n = split(source["uris"], addresses)
	for (i = 1; i <= n; i++)
		if (sub(/^mirror\+file:\/*/, "/", addresses[i]))
			consider_mirrors(ENVIRON["root"] addresses[i])
		else
			consider(addresses[i])
	split("", source)
}

{ sub(/\r$/, "") }
FNR == 1 || !NF { end_source(); file = FILENAME }
{ sub(/#.*/, "") }

# deb [OPTIONS] ADDRESS SUITE COMPONENT...
$1 == "deb" && file !~ /\.sources$/ {
	if (match($0, /signed-by=[^] \t]*/))
		source["signed-by"] = substr($0, RSTART, RLENGTH)
	sub(/^[ \t]*deb[ \t]+(\[[^]]*\])?/, "")
	source["uris"] = $1
	source["suites"] = $2
	$1 = $2 = ""
	source["components"] = $0
	end_source()
	next
}

# A field of a .sources file continues on indented lines.
match($0, /^[A-Za-z-]+:/) { field = tolower(substr($0, 1, RLENGTH - 1)); source[field] = substr($0, RLENGTH + 1) }
/^[ \t]/ { source[field] = source[field] $0 }

END { end_source(); if (best) print archive }
' "$@" </dev/null
