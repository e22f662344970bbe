"""The screen that shows who has answered a campaign, and its actions."""
