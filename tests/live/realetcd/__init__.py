"""What the live tests share: free ports, HTTP requests, waiting, skipping, and starting a real etcd.

The base module of each directory (member, open_harness, served, testbed) puts this package on sys.path.
"""

from .direct import urlopen
from .ports import free_port, free_ports
from .process import Unavailable, member_flags, programs, start_etcd
from .waiting import PATIENCE, Failure, skip, until

__all__ = ["PATIENCE", "Failure", "Unavailable", "free_port", "free_ports", "member_flags", "programs", "skip", "start_etcd", "until", "urlopen"]
