"""The directories beyond their own pages: leaflets, open data, a list for other sites, what changed."""
