# Adds the folder LOCAL_SOURCE to the image of each service: see docs/customisation.md.
services:
  prepare: &local
    build:
      context: ${LOCAL_SOURCE:?set it in .env}
      dockerfile: ${PWD}/local.Containerfile
  web: *local
  worker: *local
