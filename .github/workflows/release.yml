# Publishes the package when a version is tagged: `npm version minor && git push --follow-tags`. See docs/releasing.md.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  all:
    uses: ./.github/workflows/nightly.yml

  publish:
    needs: [test, all]
    runs-on: ubuntu-latest
    environment: npm
    permissions:
      contents: read
      id-token: write # npm knows this workflow by it, so there is no token to keep
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          registry-url: https://registry.npmjs.org
      - run: npm install --global npm@11
      - run: npm ci
      - name: The tag is the version
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      # npm compares it with the repository that the workflow runs in.
      - run: npm pkg set "repository.url=git+https://github.com/$GITHUB_REPOSITORY.git"
      - run: npm publish --access public
