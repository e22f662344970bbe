"""The directories of services: supportive care, home care, fertility, trials… One table, many kinds."""
