# Publishes the course for the browser to GitHub Pages. See docs/browser.md.
# release.yml calls it once npm has the version, because an installed course rejects a newer one's workspace.
name: site
on:
  workflow_call:
  workflow_dispatch:
permissions:
  contents: read
concurrency: site

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      # A release has already run these tests.
      - if: github.event_name == 'workflow_dispatch'
        run: npx vitest run --project=e2e-site site/journey site/install
      - run: npm run site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    permissions:
      pages: write
      id-token: write
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
