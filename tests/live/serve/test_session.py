"""What a person does to the cluster, as its clients see it; and the files that remain."""

import os
import re
import resource
import shutil
import signal
import tempfile

from served import ETCDSCOPE, Case, main, needs_linux, read, run, until


class Time(Case):
    def test_pause(self):
        s, c = self.serve(), self.connect(agent="app/2.0 (\x9b\x31m)")
        s.type("pause")
        waits, leaves = c.start("KV/Put", {1: "waits"}), c.start("KV/Put", {1: "leaves"})
        leaves.cancel()
        c.sync()
        said = s.type("show clients")
        self.assertRegex(said, r"Paused for \d+ s. 1 client waits: c1-app \(Put, \d+ s\)")
        self.assertNotIn("\x9b", said)
        s.type("put typed 1", "continue")
        self.assertEqual(waits.next()[1, 3], 3)
        self.assertNotIn("leaves", s.recording())

    def test_a_conditional_write_tests_the_command_before_it(self):
        s, c = self.serve(), self.connect()
        s.type(*(f"get a --rev=99; {succeeds} || put a 1" for succeeds in ("goto end", "why", "help put")), may_fail=True)
        s.type(*(f"get a; {fails} && put a 1" for fails in ("get a --rev=99", "put", "history a --bad")), may_fail=True)
        s.type("put || put b 1", "continue", may_fail=True)
        self.assertEqual(c.call("KV/Range", {1: "b"})[2, 3], 2)

    def test_leases_run_out_by_the_clock(self):
        s, c = self.serve(), self.connect()
        c.call("KV/Put", {1: "a", 3: c.call("Lease/LeaseGrant", {1: 2})[2]})
        w = c.watch({1: "a"})
        self.assertIn("1/64 to 2", s.type("play 4", "play 2"))
        self.assertEqual(w.next()[11, 1], 1)

    def test_fault_between_two_events(self):
        s, c = self.serve(), self.connect()
        s.type("pause")
        put = c.start("KV/Put", {1: "a", 2: "unknown to its client"})
        c.sync()
        s.type("step", "step until commit", "kill S1", "continue", "wait leader")
        c.wait_until_closed()
        self.assertFalse(put.over)
        self.assertEqual(self.connect(2).call("KV/Range", {1: "a"})[2, 5], b"unknown to its client")

    def test_looking_back_tells_clients_nothing(self):
        s, c = self.serve(), self.connect()
        w = c.watch({1: "a"})
        for _ in range(3):
            c.put("a")
        s.type("back 2", "step")
        put = c.start("KV/Put", {1: "a"})
        s.shows("1 client waits")
        self.assertIn("Clients cannot go back", s.type("kill S1"))
        s.type("continue")
        self.assertEqual([w.next()[11, 2, 3] for _ in range(4)] + [put.next()[1, 3]], [2, 3, 4, 5, 5])

    def test_going_on_from_the_past(self):
        s, c = self.serve(), self.connect()
        c.watch({1: "a"})
        told = [c.put("k%d" % i) for i in range(600)][-1]
        s.type("back 598", "put other 1", "put other 1")
        c.wait_until_closed()
        c = self.connect()
        self.assertEqual([kv[1] for kv in c.call("KV/Range", {1: "\0", 2: "\0"}).all(2)], [b"k0", b"k1", b"other"])
        self.assertGreater(c.watch({1: "a", 3: told + 1}).next()[5], told + 1)
        self.assertNotIn("k599", s.recording())
        self.assertIn("k599", read(s.path + ".1"))

    def test_no_run_of_whatif_is_opened(self):
        s, c = self.serve(), self.connect()
        c.put("a", "1")
        c.put("b", "2")
        sourced = self.file("open.scope", "whatif --open=1,1\n")
        self.assertIn("kill", s.type("pause", "back 2", "whatif get a"))
        for line in "whatif --open=1,1", "wha --open 1,1 put a 9", "as x whatif --open=1,1 get a; get b", "source " + sourced:
            self.assertIn("a run cannot be opened", s.type(line, may_fail=True))
        s.type("continue")
        self.assertEqual(c.call("KV/Range", {1: "b"})[2, 5], b"2")
        s.stop_and_replay()

    def test_new_cluster(self):
        s, c = self.serve("--members=1"), self.connect()
        told = c.put("a")
        self.assertIn("Clients cannot go back", s.type("new"))
        self.assertIn("not available while serving clients", s.type("demo 1"))
        c.sync()
        s.type("new")
        c.wait_until_closed()
        self.assertGreater(self.connect().put("b"), told + 1)

    def test_the_oldest_past_is_forgotten(self):
        s, c = self.serve("--members=1"), self.connect()
        for i in range(3):
            c.put("k%d" % i)
            s.type("wait 1", "source " + self.file("many", "wait 0ms\n" * 20000))
        c.put("last")
        self.assertIn("too long", s.type("share"))
        s.type("goto 0", "put other 1", "put other 1")
        self.assertEqual([kv[1] for kv in self.connect().call("KV/Range", {1: "a", 2: "z"}).all(2)], [b"k0", b"other"])


class DiscardedRuns(Case):
    """A replay of `set etcd` frees the heap of the previous world, and MALLOC_PERTURB_ makes glibc overwrite it."""

    def serve_3_5(self, script=""):
        return self.serve(self.file("start", "set etcd 3.5\n" + script), env=dict(os.environ, MALLOC_PERTURB_="219"),
                          preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))

    def test_a_token_survives_a_step_back(self):
        s, c = self.serve_3_5("user add root:pw\nuser grant-role root root\nauth enable\n"), self.connect()
        self.user = "--user=root:pw"
        token = c.call("Auth/Authenticate", {1: "root", 2: "pw"})[2]
        s.type("back", "continue")
        self.assertEqual(c.put("a", token=token), 2)

    def events_until(self, watcher, revision):
        events = []
        while not events or events[-1][0] < revision:
            events += [(e[2, 3], e[1], e[2, 1]) for e in watcher.next().all(11)]
        return events

    def interrupt(self, command):
        s, c = self.serve_3_5(), self.connect()
        everything = {1: "\0", 2: "\0"}
        watcher, start = c.watch(everything), s.cpu_seconds()
        s.send(command)
        until(lambda: s.cpu_seconds() > start + 0.3)
        s.process.send_signal(signal.SIGINT)
        self.assertNotRegex(s.type("wait 1", may_fail=True), "PASS|FAIL")
        revision = c.put("last")
        self.assertGreater(revision, 2)
        stored = self.events_until(c.watch({**everything, 3: 1}), revision)
        self.assertEqual(self.events_until(watcher, revision), stored)

    @needs_linux
    def test_ctrl_c_in_a_command_that_takes_time(self):
        self.interrupt("check perf --load=l")

    @needs_linux
    def test_ctrl_c_in_a_command_that_takes_no_time(self):
        self.interrupt("check datascale --load=l")


class Faults(Case):
    def test_kill_and_restart(self):
        s, c = self.serve(), self.connect(2)
        c.watch({1: "a"})
        s.type("kill S2")
        c.wait_until_closed()
        self.assertRaises(ConnectionRefusedError, self.connect, 2)
        s.type("restart S2", "wait 1")
        self.assertEqual(self.connect(2).put("a"), 2)
        self.assertIn("unwatch w1\n", s.recording())

    def test_silent_members(self):
        s, c, other = self.serve(), self.connect(2), self.connect(1)
        w = c.watch({1: "a"})
        for i, (fault, mend) in enumerate([("pause-member S2", "resume-member S2"), ("cut client S2", "heal")]):
            s.type(fault)
            put, revision = c.start("KV/Put", {1: "late%d" % i}), other.put("a")
            self.assertNotIn("late%d" % i, s.recording())
            s.type(mend, "wait 1")
            self.assertEqual((w.next()[11, 2, 3], put.next()[1, 3]), (revision, revision + 1))

    def test_minority(self):
        s, c = self.serve(self.file("start", "set etcd 3.5\n")), self.connect(3)
        c.put("a", "old")
        strict, patient = c.watch({1: "a"}, hasleader="true"), c.watch({1: "a"})
        s.type("partition S1,S2 S3", "put a new")
        read = c.start("KV/Range", {1: "a"})
        self.assertEqual(c.call("KV/Range", {1: "a", 7: 1})[2, 5], b"old")
        s.type("wait 8")
        self.assertEqual(read.status()[0], 14)
        self.assertEqual(strict.status(), (14, "etcdserver: no leader"))
        self.assertEqual(c.start("KV/Put", {1: "a"}, hasleader="true").status(), (14, "etcdserver: no leader"))
        for query, status in ("", "503"), ("?serializable=true", "200"):
            page = c.open("", **{":method": "GET", ":path": "/health" + query, "content-type": ""})
            self.assertEqual((page.status()[0], page.headers[":status"]), (-1, status))
        s.type("heal", "wait 8")
        self.assertEqual(patient.next()[11, 2, 5], b"new")

    def test_overlapping_requests(self):
        s = self.serve()
        s.type("net --delay=1-5ms", "play 2")
        clients = [self.connect(1 + i % 3) for i in range(12)]
        puts = [c.start("KV/Put", {1: "k%d" % i}) for i in range(25) for c in clients]
        self.assertEqual(sorted(p.next()[1, 3] for p in puts), list(range(2, 302)))

    def test_a_person_ends_what_a_client_began(self):
        s, c = self.serve(), self.connect()
        w = c.watch({1: "a"})
        s.type("net --delay=20s")
        put = c.start("KV/Put", {1: "a"})
        until(lambda: "put a" in s.recording())
        s.type("interrupt r1", "unwatch w1")
        self.assertEqual((put.status()[0], w.next()[4]), (1, 1))
        s.type("net --reset")

    def test_progress_of_3_5(self):
        s, c = self.serve(self.file("start", "set etcd 3.5\n")), self.connect()
        w = c.watch({1: "a", 4: 1})
        w.send({1: {1: "b"}}).next()
        revision = c.put("other")
        self.assertEqual([(r[2], r[1, 3]) for r in [w.send({3: {}}).next()]], [(-1, revision)])
        s.type("wait 700")
        self.assertEqual([(r[2], r[1, 3]) for r in [w.next()]], [(0, revision)])


class Files(Case):
    def test_tomorrow(self):
        s, c = self.serve("--members=5"), self.connect()
        c.watch({1: "a"})
        c.put("a", "--password=no password")
        second = run(ETCDSCOPE, "serve", "--listen=0", "--record=" + s.path, s.path)
        self.assertIn("another etcdscope serve records there", second[1])
        s.kill()
        self.file(s.path, s.recording() + "as c1 grpc S1 -- put a torn")
        self.assertIn("exists", run(ETCDSCOPE, "serve", "--listen=0", "--record=" + s.path)[1])
        s = self.serve(s.path)
        self.assertEqual(self.connect(5).call("KV/Range", {1: "a"})[2, 5], b"--password=no password")
        self.assertIn("unwatch w1", s.recording())
        s.type("wait 100ms", "wait 1")
        s.stop()
        self.serve(s.path)
        self.assertFalse(os.path.exists(self.file("session-2.scope")))  # the first copy has the torn line

    def test_demo_as_script(self):
        self.serve(os.path.abspath(min(e.path for e in os.scandir("demos") if e.name.endswith(".scope"))))
        told = self.connect().put("a")
        self.assertGreater(told, 2)
        self.server.type("goto 0", "wait 1", "wait 1")
        self.assertGreater(self.connect().put("a"), told)

    def test_save(self):
        s = self.serve("--plain")
        self.connect().put("a", "1")
        self.assertIn("r1 c1-test at S1: put a 1 -> OK at revision 2\n", s.type("pause"))
        other = self.file("other.scope", "mine\n")
        self.assertIn("exists", s.type("save other.scope"))
        s.type("save other.scope --force")
        self.assertEqual((read(other), os.stat(other).st_mode & 0o777), (s.recording(), 0o600))

    def test_a_tilde_names_the_home_directory(self):
        with tempfile.TemporaryDirectory() as home:
            s = self.serve(env=dict(os.environ, HOME=home))
            s.type("put a 1", "save ~/saved.scope", "export ~/exported.scope", "record ~/recorded.scope")
            for name in "saved.scope", "exported.scope", "recorded.scope":
                self.assertIn("put a 1\n", read(os.path.join(home, name)))
            mine = self.file(os.path.join(home, "mine"), "mine\n")
            self.assertIn("a script may not replace", s.type("source " + self.file("script", "save ~/mine --force\n")))
            self.assertEqual(read(mine), "mine\n")
            s.stop()

    def test_save_keeps_an_edited_file(self):
        s = self.serve()
        s.type("save s.scope", "put a 1", "save ./s.scope")
        saved = self.file("s.scope", read(self.file("s.scope")) + "# mine\n")
        self.assertIn("--force", s.type("save s.scope"))
        self.assertRegex(read(saved), "put a 1\n(.*\n)*# mine")

    def test_a_continued_recording_keeps_its_answers(self):
        s = self.serve()
        s.stop()
        added = "#? Is it stored?\n#= Yes,\n#= it is.\nput a 1\n# Narration.\n"
        self.file(s.path, s.recording() + added)
        self.assertIn(added, self.serve(s.path).recording())
        self.assertFalse(os.path.exists(self.file("session-1.scope")))

    def test_a_continued_recording_is_copied_if_it_loses_a_line(self):
        s = self.serve()
        for number, added in enumerate(["put a 1  # a note\n", "say Hello\n", "quit\nput after 1\n"], 1):
            s.stop()
            edited = read(self.file(s.path, s.recording() + added))
            s = self.serve(s.path)
            self.assertEqual(read(self.file("session-%d.scope" % number)), edited)
            self.assertIn("session-%d.scope" % number, s.greeting + s.type())

    @needs_linux
    def test_full_disk(self):
        s, c = self.serve(), self.connect()
        resource.prlimit(s.process.pid, resource.RLIMIT_FSIZE, (1000, resource.RLIM_INFINITY))
        self.assertRaises(ConnectionError, c.put, "a", "x" * 2000)
        c = self.connect()
        self.assertEqual(c.start("KV/Put", {1: "b"}).status(), (8, "etcdscope: the recording cannot be written"))
        resource.prlimit(s.process.pid, resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY,) * 2)
        self.assertIn("cannot be written", s.type("wait 1"))
        self.assertEqual(c.put("b"), 3)

    def test_stand_ins_that_cannot_be_written(self):
        s = self.serve()
        os.mkdir(s.path + ".passwords")
        self.assertRaises(ConnectionError, self.connect().call, "Auth/UserAdd", {1: "ann", 2: "pw"})
        s.stop(status=1)

    def test_typed_passwords(self):
        s = self.serve()
        s.type("user add al:secret --no-password=false", "user add -- bo:secret", "user add cy --new-user-password secret",
               "get a --user=al:secret --password=secret", "put 'k | ' -- --password=value")
        self.assertEqual(s.type("get 'k | ' --user al:secret | tail -1 | grep value"), "--password=value\n")
        for line in "lock l etcdctl user add z:secret", 'watch a -- sh -c "etcdctl --user=al:secret get a"':
            self.assertIn("would be recorded", s.type(line))
        self.assertNotIn("secret", s.recording())

    def login(self, user, password):
        return self.connect().start("Auth/Authenticate", {1: user, 2: password})

    def test_passwords(self):
        s, c = self.serve(self.file("start", "user add root:secret-of-script\nuser grant-role root root\n")), self.connect()
        self.user = "--user root:secret-of-script"
        c.call("Auth/UserAdd", {1: "ann", 2: "secret-of-client"})
        s.type("user add bob", "secret typed", "secret typed", "auth enable", "kill S3")
        token = self.login("root", "secret-of-script").next()[2]
        s.type("restart S3", "wait 1")
        self.connect(3).put("a", token=token)
        self.assertEqual(c.start("Auth/UserChangePassword", {1: "ann", 3: "hash"}, token=token).status()[0], 12)
        self.assertEqual(c.start("KV/Put", {1: "a"}, token=self.login("bob", "secret typed").next()[2]).status()[0], 7)
        stand_in = re.search(r"root:(stand-in-\w+)", s.recording()).group(1)
        for wrong in "secret-unknown", "secret-of-client", stand_in, "":
            self.assertEqual(self.login("root", wrong).status()[0], 3)
        s.type("kill S2", "restart S2", "wait 1")
        for member, bad in (2, token), (1, "x"), (1, "0" * 32 + ".0"):
            self.assertEqual(self.connect(member).start("KV/Put", {1: "a"}, token=bad).status(), (16, "etcdserver: invalid auth token"))
        s.stop_and_replay(self.user)
        for path in s.path, s.path + ".passwords":
            self.assertNotRegex(read(path), "secret|" + token.decode())
            self.assertEqual(os.stat(path).st_mode & 0o777, 0o600)
        self.serve(s.path)
        self.assertEqual(self.login("ann", "secret-of-client").status()[0], 0)
        self.server.stop()
        os.remove(s.path + ".passwords")
        self.serve(s.path).type("user add eve:first --user=root:" + stand_in)
        self.assertEqual([self.login(name, "first").status()[0] for name in ("root", "ann", "eve")], [3, 3, 0])
        self.user = "--user=root:" + stand_in


class EditedRecording(Case):
    def begin(self):
        """Returns the server after one put, and a client."""
        s, c = self.serve(), self.connect()
        c.put("first", "1")
        return s, c

    def replace(self, text):
        os.replace(self.file("edited", text), self.server.path)

    def puts(self, path):
        status, output = run(ETCDSCOPE, "run", path)
        self.assertEqual(status, 0, output)
        return re.findall(r"(?m)^(?:as \S+ grpc S1 -- )?put (\w+)", read(path))

    def test_replaced(self):
        s, c = self.begin()
        s.type("user add ann:pw")
        edited = s.recording() + "put mine 1\n"
        self.replace(edited)
        c.put("second")
        self.assertIn("continues in %s.1" % s.path, s.type())
        c.put("third")
        s.kill()
        self.assertEqual((s.recording(), self.puts(s.path + ".1")), (edited, ["first", "second", "third"]))
        self.assertEqual(read(s.path + ".1.passwords"), read(s.path + ".passwords"))

    def test_replaced_by_an_older_text_before_the_end(self):
        s, c = self.begin()
        older = s.recording()
        c.put("second")
        self.replace(older)
        self.assertIn("continues in %s.1" % s.path, s.stop())
        self.assertEqual((s.recording(), self.puts(s.path + ".1")), (older, ["first", "second"]))

    def test_replaced_before_a_change_of_the_past(self):
        s, c = self.begin()
        c.put("second")
        self.replace("# mine\n")
        s.type("back", "put other 1", "put other 1")
        s.stop()
        self.assertEqual([s.recording(), self.puts(s.path + ".1"), self.puts(s.path + ".2")],
                         ["# mine\n", ["first", "second"], ["first", "other"]])

    def test_renamed_and_then_deleted(self):
        s, c = self.begin()
        os.rename(s.path, self.file("renamed"))
        c.put("second")
        self.assertEqual(self.puts(self.file("renamed")), ["first", "second"])
        os.remove(self.file("renamed"))
        c.put("third")
        self.assertEqual(self.puts(s.path + ".1"), ["first", "second", "third"])
        s.stop()

    def test_no_request_is_acknowledged_without_a_file(self):
        os.mkdir(self.file("gone"))
        s, c = self.serve(name="gone/session.scope"), self.connect()
        shutil.rmtree(self.file("gone"))
        self.assertRaises(ConnectionError, c.put, "first")
        self.assertEqual(self.connect().start("KV/Put", {1: "rejected"}).status()[0], 8)
        s.path = self.file("other.scope")
        self.assertIn("cannot be written", s.type("record other.scope"))
        self.connect().put("second")
        self.assertEqual(self.puts(s.path), ["first", "second"])

    def test_edited_in_place(self):
        s, c = self.begin()
        edits = [lambda text: "# added\n" + text, lambda text: re.sub("(?m)^#.*\n", "", text), lambda text: text + "# no newline",
                 lambda text: text.replace("first", "FIRST")]
        for i, edit in enumerate(edits):
            edited, written = edit(s.recording()), os.stat(s.path).st_mtime_ns
            until(lambda: os.stat(self.file(s.path, edited)).st_mtime_ns > written)
            c.put("k%d" % i)
            self.assertEqual(s.type().count("was edited"), 1)
            self.assertTrue(s.recording().startswith(edited))
        self.assertEqual(self.puts(s.path), ["FIRST", "k0", "k1", "k2", "k3"])
        self.file(s.path, "# added\n" + s.recording())
        s.type("save copy.scope")
        self.assertEqual(read(self.file("copy.scope")), s.recording())
        s.stop()

    def test_only_the_past_after_an_edit_can_be_changed(self):
        s, c = self.begin()
        self.file(s.path, "# added\n" + s.recording() + "# no newline")
        self.assertIn("cannot be changed", s.type("back", "put other 1", "put other 1", "continue"))
        c.put("second")
        self.assertNotIn("was edited", s.type("record moved.scope", "back", "put other 1", "put other 1"))
        s.path = self.file("moved.scope")
        self.assertEqual((self.puts(s.path + ".1"), self.puts(s.path)), (["first", "second"], ["first", "other"]))
        self.assertRegex(s.recording(), "(?s)^# added\n.*\n# no newline\n")
        self.connect().put("third")


if __name__ == "__main__":
    main()
