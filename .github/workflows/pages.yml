# Tests pull requests. Publishes `main` to GitHub Pages, and a tag such as v1.0 as a release. docs/hosting.md has the steps.
name: Pages

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    # A fork publishes without waiting for the tests.
    if: ${{ github.event_name == 'pull_request' || !github.event.repository.fork }}
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part: [native, browser]
    env:
      HIGHWATER_CHROMIUM: /usr/bin/google-chrome # The runner's `chromium` is a snapshot build.
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - id: tools
        uses: actions/cache/restore@v6
        with:
          path: ~/.cache/highwater/tools
          key: test-${{ matrix.part }}-tools-${{ hashFiles('Cargo.lock', 'xtask/src/tools.rs') }} # These files have the tools' versions.
          restore-keys: test-${{ matrix.part }}-tools-
      - name: Install the toolchain and the fonts
        run: |
          rustup toolchain install
          sudo apt-get update
          sudo apt-get install -y fonts-liberation fonts-dejavu-core fonts-noto-cjk
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-binstall # With it, xtask downloads Trunk and wasm-bindgen instead of compiling them.
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.part }}
          cache-on-failure: true
      - name: Run the lints and the native tests
        if: ${{ matrix.part == 'native' }}
        run: cargo xtask test --native
      - name: Run the browser tests on the release build, which is the one that is published
        if: ${{ matrix.part == 'browser' }}
        run: |
          cargo xtask build
          cargo xtask test --browser --as-built
        env:
          HIGHWATER_RETRY: "1" # A browser test may pass on its second try, and is then listed as a warning.
      - name: Keep the screenshots of failed and retried tests
        if: ${{ !cancelled() && matrix.part == 'browser' }}
        uses: actions/upload-artifact@v7
        with:
          name: test-results
          path: e2e/test-results
          if-no-files-found: ignore
      - id: size
        if: ${{ matrix.part == 'browser' }}
        run: cargo xtask size
        continue-on-error: ${{ github.event_name != 'pull_request' }} # A large download must not stop a deployment.
      - name: Warn about the download sizes
        if: ${{ steps.size.outcome == 'failure' }}
        run: echo "::warning title=The size check failed::The output of cargo xtask size compares each download with its budget."
      - name: Save the tools, also after a failure
        if: ${{ !cancelled() && steps.tools.outputs.cache-hit != 'true' }}
        uses: actions/cache/save@v6
        with:
          path: ~/.cache/highwater/tools
          # A cache cannot be updated, so a failed run, which may lack some tools, leaves the exact key to a later run.
          key: ${{ steps.tools.outputs.cache-primary-key }}${{ job.status != 'success' && format('-failed-{0}-{1}', github.run_id, github.run_attempt) || '' }}

  build:
    if: ${{ github.event_name != 'pull_request' }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - id: tools
        uses: actions/cache/restore@v6
        with:
          path: ~/.cache/highwater/tools
          key: build-tools-${{ hashFiles('Cargo.lock', 'xtask/src/tools.rs') }} # These files have the tools' versions.
          restore-keys: build-tools-
      - id: pages
        uses: actions/configure-pages@v6
        continue-on-error: true # The next step explains a failure.
      - name: Require Pages
        if: ${{ steps.pages.outcome == 'failure' && github.ref_type != 'tag' }} # A release does not need Pages.
        run: |
          echo "::error title=GitHub Pages is not set up::Choose Settings → Pages → Source: GitHub Actions, then run this workflow again. If it is chosen already, see the error of the previous step."
          exit 1
      - name: Install the toolchain and the fonts for pictures
        run: |
          rustup toolchain install
          sudo apt-get update
          sudo apt-get install -y fonts-dejavu-core fonts-noto-cjk
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-binstall # With it, xtask downloads Trunk and wasm-bindgen instead of compiling them.
      - uses: Swatinem/rust-cache@v2
      - name: Build
        run: | # Leaves dist/ without compressed copies, which Pages does not use.
          cargo xtask package
          mkdir downloads
          cp dist/highwater-widget.zip target/highwater-site.tar.gz downloads
        env:
          HIGHWATER_ADDRESS: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-artifact@v7
        with:
          name: downloads
          path: downloads
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
          retention-days: 7 # A failed deployment can be run again for that long.
      - name: Save the tools, also after a failure
        if: ${{ !cancelled() && steps.tools.outputs.cache-hit != 'true' }}
        uses: actions/cache/save@v6
        with:
          path: ~/.cache/highwater/tools
          # A cache cannot be updated, so a failed run, which may lack some tools, leaves the exact key to a later run.
          key: ${{ steps.tools.outputs.cache-primary-key }}${{ job.status != 'success' && format('-failed-{0}-{1}', github.run_id, github.run_attempt) || '' }}

  deploy:
    needs: [test, build]
    # `!cancelled()` lets this job run after skipped tests. A time-out is not a `failure()`, so the results are named.
    if: >-
      ${{ !cancelled() && needs.build.result == 'success'
      && (needs.test.result == 'success' || needs.test.result == 'skipped')
      && github.ref == 'refs/heads/main' }}
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

  release:
    needs: [test, build]
    if: >-
      ${{ !cancelled() && needs.build.result == 'success'
      && (needs.test.result == 'success' || needs.test.result == 'skipped')
      && github.ref_type == 'tag' }}
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: downloads
          path: downloads
      - name: Attach the widget files and the site
        run: |
          if gh release view "$GITHUB_REF_NAME"; then
            gh release upload "$GITHUB_REF_NAME" downloads/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" downloads/* --generate-notes
          fi
