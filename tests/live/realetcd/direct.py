"""HTTP requests to the servers that a test has started."""

import urllib.request

# Like urllib.request.urlopen, which would send even a request for 127.0.0.1 to the user's http_proxy.
urlopen = urllib.request.build_opener(urllib.request.ProxyHandler({})).open
