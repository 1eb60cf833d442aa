# Publishes the site. Enable it under Settings → Pages → Source: GitHub Actions.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

concurrency:
  group: pages

jobs:
  deploy:
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/cache@v4
        with:
          path: ~/.cache/highwater/tools
          key: tools-${{ hashFiles('Cargo.lock') }}
          restore-keys: tools-
      - id: pages
        uses: actions/configure-pages@v5
      - name: Install the toolchain and the fonts for link previews
        run: |
          rustup toolchain install
          sudo apt-get update
          sudo apt-get install -y fonts-dejavu-core fonts-noto-cjk
      - name: Test
        run: cargo xtask test
      - name: Build
        run: cargo xtask package # Leaves dist/ without compressed copies, which Pages does not use.
        env:
          HIGHWATER_ADDRESS: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v3
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v4
