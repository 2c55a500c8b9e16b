name: soak

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  soak:
    runs-on: ubuntu-latest
    # As root on Debian, the tests install the browsers and the Wine that they need.
    container:
      image: node:24-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v6
      # Firefox refuses to run as root in the runner's home folder, which belongs to another user.
      - run: HOME=/root FAULTLINE_SYSTEM_INSTALL=1 npm run test:soak
