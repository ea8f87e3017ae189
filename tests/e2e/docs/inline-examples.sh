# See inline_examples.py.
for tool in python3 mandoc; do
	command -v $tool >/dev/null || { echo "$tool is not installed" && exit 77; }
done
exec python3 -B tests/e2e/docs/inline_examples.py
