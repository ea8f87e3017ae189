# Checks the links of installed Markdown pages.

anchors() # PAGE: prints the anchor of each heading
{
	sed -n 's/^##* //p' "$1" | tr 'A-Z ' 'a-z-' | tr -cd 'a-z0-9_\n-'
}

dead_links() # PAGE: prints each relative link, and each path after `man`, whose file or heading does not exist
{
	{
		grep -o ']([^):]*)' "$1" | tr -d ']()'
		grep -o '`man [^` ]*/[^`]*' "$1" | cut -d ' ' -f 2
	} | while IFS='#' read -r file anchor; do
		target=${1%/*}/${file:-${1##*/}}
		if [ ! -e "$target" ]; then
			echo "$1 refers to $file, which was not installed"
		elif [ -n "$anchor" ] && ! anchors "$target" | grep -qxF -e "$anchor"; then
			echo "$1 links to $file#$anchor, but that heading does not exist"
		fi
	done
}

check_links() # DIRECTORY: fails, and prints the dead links, if a page below it has any
{
	[ -s "$1"/README.md ] || { echo "$1 has no README.md" && return 1; }
	dead=$(find "$1" -name '*.md' | while read -r page; do dead_links "$page"; done)
	[ -z "$dead" ] || { echo "$dead" && return 1; }
}
