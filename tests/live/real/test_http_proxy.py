"""The harness reaches its members directly, also if the user has set http_proxy."""

import os
import select
import socket
import subprocess
import sys
import unittest

from member import PATIENCE

USES_A_MEMBER = """
import member
m = member.Member()
try:
    m.wait().metric("keys_total")
finally:
    m.stop()
"""


class HttpProxy(unittest.TestCase):
    def test_the_proxy_gets_no_connection(self):
        environment = {name: value for name, value in os.environ.items() if name.lower() != "no_proxy"}
        environment["PATH"] = os.path.abspath("build/etcd-3.4") + os.pathsep + environment["PATH"]
        with socket.create_server(("127.0.0.1", 0)) as proxy:
            environment["http_proxy"] = "http://127.0.0.1:%d" % proxy.getsockname()[1]
            done = subprocess.run([sys.executable, "-B", "-c", USES_A_MEMBER], cwd=sys.path[0], env=environment, timeout=3 * PATIENCE)
            self.assertFalse(select.select([proxy], [], [], 0)[0], "a request went to the proxy")
        self.assertEqual(done.returncode, 0)


if __name__ == "__main__":
    unittest.main()
