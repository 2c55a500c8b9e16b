name: ci

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  # These two start only the soak job.
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

permissions:
  contents: read

env:
  # Copied links point here. Set the repository variable for a custom domain or an <owner>.github.io repository.
  PAGES_URL: ${{ vars.FAULTLINE_WEB_URL || format('https://{0}.github.io/{1}/', github.repository_owner, github.event.repository.name) }}

defaults:
  run:
    shell: bash

jobs:
  test:
    name: test on ${{ matrix.system }}
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    strategy:
      # What breaks on one system says nothing about the two others.
      fail-fast: false
      matrix:
        system: [ubuntu-latest, windows-latest, macos-latest]
    env:
      # Only Linux needs a screen to be made for the window.
      WITH_SCREEN: ${{ matrix.system == 'ubuntu-latest' && 'xvfb-run -a' || '' }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - name: Chinese font, a screen, Redis, PostgreSQL and etcd
        if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends fonts-noto-cjk xvfb redis-server redis-sentinel postgresql etcd-server
      - run: npm ci --ignore-scripts
      - run: npm test
      - if: runner.os == 'Linux'
        run: npm run test:long
      # Its package fetches it only when it is started; without it there is no `electron` project.
      - name: Fetch Electron
        run: node build/bootstrap/electron-download.mjs
      # The fixtures open a browser page even for Electron, and `npm test` installs no browser where Chrome or Edge exists.
      - run: npx playwright install chromium
      - name: Every story in the real window
        run: |
          FAULTLINE_TESTS=long FAULTLINE_SOAK=1 $WITH_SCREEN npx playwright test --config test/playwright.config.ts --project=electron
      - name: Keep what the failed tests saw
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: e2e-${{ matrix.system }}
          path: |
            node_modules/.tmp/e2e
            node_modules/.tmp/reports
          if-no-files-found: ignore

  package:
    name: package on ${{ matrix.system }}
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        include:
          - system: ubuntu-latest
            processors: --x64
          - system: windows-latest
            processors: --x64
          - system: macos-latest
            processors: --x64 --arm64
    env:
      # No certificate: on macOS the app is signed for the machine that runs it only.
      CSC_IDENTITY_AUTO_DISCOVERY: 'false'
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm run package -- ${{ matrix.processors }} --publish never
        env:
          FAULTLINE_WEB_URL: ${{ env.PAGES_URL }}
      # The installed package brings its own AppArmor profile, the AppImage its own runtime: Chromium's sandbox is as it is for people.
      # Only the window gets the display: the smoke test runs its commands without one, as on a server.
      - name: One minute with the installed package and the AppImage
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y xvfb fuse3 ./dist/*.deb
          xvfb-run -a node test/package/smoke.ts /usr/bin/faultline
          xvfb-run -a node test/package/smoke.ts "$(ls "$PWD"/dist/*.AppImage)"
      - name: One minute with what was installed for all users without a question
        if: runner.os == 'Windows'
        shell: pwsh
        run: |
          Start-Process -Wait -FilePath (Get-Item dist/*-setup.exe) -ArgumentList '/S', '/allusers'
          node test/package/smoke.ts "$env:ProgramFiles\Faultline\Faultline.exe"
      - name: One minute with the portable program
        if: runner.os == 'Windows'
        shell: pwsh
        run: node test/package/smoke.ts (Get-Item dist/*-portable.exe).FullName
      - name: One minute with the app
        if: runner.os == 'macOS'
        run: node test/package/smoke.ts dist/mac-arm64/Faultline.app/Contents/MacOS/Faultline
      - uses: actions/upload-artifact@v4
        with:
          name: installers-${{ matrix.system }}
          path: |
            dist/*.AppImage
            dist/*.deb
            dist/*.exe
            dist/*.dmg
          if-no-files-found: error

  page:
    name: the lab in a page
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 15
    env:
      FAULTLINE_APP: ${{ github.server_url }}/${{ github.repository }}/releases/latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm run build -- page
        env:
          FAULTLINE_WEB_URL: ${{ env.PAGES_URL }}
      - name: Pack it for whoever has a web server
        run: (cd out/page && zip -qr "$GITHUB_WORKSPACE/faultline-$(node -p 'require("../../package.json").version')-page.zip" .)
      - uses: actions/upload-artifact@v4
        with:
          name: installers-page
          path: faultline-*-page.zip
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v4
        with:
          path: out/page

  tarball:
    name: npm package
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm ci --ignore-scripts && npm pack
        env:
          FAULTLINE_WEB_URL: ${{ env.PAGES_URL }}
      - uses: actions/upload-artifact@v4
        with:
          name: installers-npm
          path: faultline-*.tgz
          if-no-files-found: error

  soak:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    # As root on Debian, the tests install the browsers that they need.
    container:
      image: node:24-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v4
      # Firefox refuses to run as root in the runner's home folder, which belongs to another user.
      - run: HOME=/root npm run test:soak

  # Needs two repository settings: Pages takes its source from GitHub Actions, and the github-pages environment has
  # a deployment rule for the tags v*. By default it accepts only the default branch.
  publish-page:
    if: github.event_name == 'push' && startsWith(github.ref, 'refs/tags/v')
    needs: [test, page]
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.published.outputs.page_url }}
    steps:
      - id: published
        uses: actions/deploy-pages@v4

  release:
    if: github.event_name == 'push' && startsWith(github.ref, 'refs/tags/v')
    needs: [test, package, page, tarball]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: installers-*
          merge-multiple: true
      - name: Publish the installers with their checksums
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          # The names carry the version of package.json: a tag that says another one ends here.
          ls faultline-"${GITHUB_REF_NAME#v}"-*
          sha256sum faultline-* > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes faultline-* SHA256SUMS
