# Grades the assignment in a student's workspace on every push. Copy this file to .github/workflows/course.yml, and set the
# repository's variable COURSE_TARBALL to the URL of the course's tarball. See docs/pipelines.md in the course package.
name: course
on: [push]
permissions:
  contents: read
jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: box
        run: |
          sudo apt-get update -qq && sudo apt-get install -y -qq bubblewrap
          # Ubuntu 24.04 doesn't let unprivileged programs create namespaces by default.
          sudo sysctl -q kernel.apparmor_restrict_unprivileged_userns=0 || true
      - name: course
        env:
          COURSE_TARBALL: ${{ vars.COURSE_TARBALL }}
        run: |
          if [ -z "$COURSE_TARBALL" ]; then
            echo "::error::The variable COURSE_TARBALL is not set. Set it to the URL of the course's tarball, under Settings > Secrets and variables > Actions > Variables."
            exit 1
          fi
          npm install --prefix "$RUNNER_TEMP/course" --allow-remote=root "$COURSE_TARBALL"
      - name: grade
        run: |
          export PATH="$RUNNER_TEMP/course/node_modules/.bin:$PATH"
          course init . >/dev/null
          course grade --assigned --workspace . --sandbox required --view class --reporter github
