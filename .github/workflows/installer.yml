# Builds one file of the desktop app, installs it as a user would, and tests it.
name: installer

on:
  workflow_call:
    inputs:
      artifact:
        type: string
        required: true
      system:
        type: string
        required: true
      target:
        description: The arguments of electron-builder
        type: string
        required: true

defaults:
  run:
    shell: bash

jobs:
  package:
    runs-on: ${{ inputs.system }}
    timeout-minutes: 45
    env:
      # No certificate: on macOS the app is signed for the machine that runs it only.
      CSC_IDENTITY_AUTO_DISCOVERY: 'false'
      FAULTLINE_WEB_URL: ${{ vars.FAULTLINE_WEB_URL || format('https://{0}.github.io/{1}/', github.repository_owner, github.event.repository.name) }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm run package -- ${{ inputs.target }} --publish never
      # Before the tests, so that an installer that fails them can be examined.
      - uses: actions/upload-artifact@v6
        with:
          name: ${{ inputs.artifact }}
          path: |
            dist/*.AppImage
            dist/*.deb
            dist/*.exe
            dist/*.dmg
          if-no-files-found: error
      # The installed package brings its own AppArmor profile, the AppImage its own runtime: Chromium's sandbox is as it is for people.
      - name: Test the installed package
        if: inputs.artifact == 'deb'
        run: |
          sudo apt-get update && sudo apt-get install -y xvfb openbox xdotool wmctrl xclip x11-utils x11-apps ./dist/*.deb
          FAULTLINE_DESKTOP=/usr/bin/faultline npm run test:long -- desktop
      - name: Test the AppImage
        if: inputs.artifact == 'appimage'
        run: |
          sudo apt-get update && sudo apt-get install -y xvfb openbox xdotool wmctrl xclip x11-utils x11-apps fuse3
          FAULTLINE_DESKTOP=$(ls dist/*.AppImage) npm run test:long -- desktop
      - name: Install for all users without a question
        if: inputs.artifact == 'setup'
        shell: pwsh
        run: Start-Process -Wait -FilePath (Get-Item dist/*-setup.exe) -ArgumentList '/S', '/allusers'
      - name: Test the installed program
        if: inputs.artifact == 'setup'
        run: FAULTLINE_DESKTOP='C:/Program Files/Faultline/Faultline.exe' npm run test:long -- desktop
      - name: Test the portable program
        if: inputs.artifact == 'portable'
        run: FAULTLINE_DESKTOP=$(ls dist/*-portable.exe) npm run test:long -- desktop
      # Gatekeeper calls a download with a broken signature damaged. Here the app is not quarantined, and would start.
      - name: Verify the signature, and test the app
        if: runner.os == 'macOS'
        run: |
          app=$(ls -d dist/mac*/Faultline.app)
          codesign --verify --deep --strict "$app"
          FAULTLINE_DESKTOP=$app/Contents/MacOS/Faultline npm run test:long -- desktop
      - name: Keep what the failed tests saw
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: tests-of-${{ inputs.artifact }}
          path: |
            node_modules/.tmp/e2e
            node_modules/.tmp/reports
          if-no-files-found: ignore
