"""Clicks on the screen of a real cluster."""

from harness import Case
from served import main


class Mouse(Case):
    def test_the_first_click_selects_a_key(self):
        member = self.member()
        for key in "abc":
            member.fill([key], key.upper() + "xy" * 100 + "\nvalue_of_" + key)
        session = self.connect([member], terminal=True)
        session.expect("Bxy")  # values are read after the keys
        row_of_b = 15
        session.send("\033[<0;4;%dM\033[<0;4;%dm" % (row_of_b, row_of_b))
        session.send("\r\r")  # zooms the pane, and opens the selected key
        self.assertEqual(session.expect("value_of_(.)")[1], "b")


if __name__ == "__main__":
    main()
