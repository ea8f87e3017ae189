"""`connect --user=NAME` asks for the password at a terminal."""

import termios

from harness import Case
from served import main

PASSWORD = "open: sesame"
LOCAL_MODES = 3  # in the result of tcgetattr


class Password(Case):
    def setUp(self):
        super().setUp()
        self.etcd = self.member()
        self.etcd.ctl("put", "/a", "protected-value")
        self.etcd.ctl("user", "add", "root", "--new-user-password=" + PASSWORD)
        self.etcd.ctl("auth", "enable")

    def log_in(self, password):
        session = self.connect([self.etcd], "--plain", "--user=root", terminal=True)
        session.expect("Password: ")
        session.send(password + "\r")
        return session

    def assert_hidden_and_echo_restored(self, session, password):
        self.assertNotIn(password, session.text)
        self.assertTrue(termios.tcgetattr(session.input)[LOCAL_MODES] & termios.ECHO)

    def test_the_right_password_logs_in(self):
        session = self.log_in(PASSWORD)
        session.expect("> ")
        session.send("get /a\r")
        session.expect("protected-value")
        session.send("quit\r")
        self.assertEqual(session.exit_status(), 0)
        self.assert_hidden_and_echo_restored(session, PASSWORD)

    def test_a_wrong_password_fails(self):
        session = self.log_in("open: barley")
        session.expect("authentication failed")
        self.assertEqual(session.exit_status(), 1)
        self.assert_hidden_and_echo_restored(session, "open: barley")


if __name__ == "__main__":
    main()
