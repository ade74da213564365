# Publishes the package and then the site when a version is tagged: `npm version minor && git push --follow-tags`. See docs/releasing.md.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
      - run: node scripts/check-release.mjs

  test:
    needs: check
    uses: ./.github/workflows/test.yml

  all:
    needs: check
    uses: ./.github/workflows/nightly.yml

  publish:
    needs: [test, all]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    environment: npm
    permissions:
      contents: read
      id-token: write # Identifies this workflow to npm, so there's no token to store.
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          registry-url: https://registry.npmjs.org
      - run: npm install --global npm@11
      - run: npm ci
      # The owner publishes the first version manually, and the site must still follow.
      - name: Publish, unless npm already has this commit
        env:
          DIST_TAG: ${{ contains(github.ref_name, '-') && 'next' || 'latest' }}
        run: |
          published=$(npm view "$(jq -r '.name + "@" + .version' package.json)" gitHead || true)
          if [ "$published" != "$(git rev-parse HEAD)" ]; then
            npm publish --access public --tag "$DIST_TAG"
          fi

  site:
    needs: publish
    # Learners don't install prereleases, so the site stays on the latest stable version.
    if: ${{ !contains(github.ref_name, '-') }}
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/site.yml
