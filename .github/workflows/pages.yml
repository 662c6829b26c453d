# Puts the site on GitHub Pages. In a fork, choose "GitHub Actions" once under Settings, Pages.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages

jobs:
  build:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask build
      - name: Open the site in a browser
        run: |
          node crate/xtask/scripts/get-browser.js chromium
          npm run test:browser -- --project=chromium --grep @smoke
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  # A job of its own, so that a second attempt does not upload the site again: the deployment fails
  # if it finds two artifacts.
  publish:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - id: publish
        uses: actions/deploy-pages@v5
