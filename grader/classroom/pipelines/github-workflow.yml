# Grades a learner's workspace on each push: copy it to .github/workflows/course.yml of the repository that holds the
# workspace. Set the variable COURSE_TARBALL of the repository or the organization to the address of the course's tarball. The
# step's summary shows points and groups, each failure is an annotation at its line.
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
          node-version: 24
      - name: box
        run: |
          sudo apt-get update -qq && sudo apt-get install -y -qq bubblewrap
          # Ubuntu 24.04 keeps unprivileged programs from making namespaces unless told otherwise.
          sudo sysctl -q kernel.apparmor_restrict_unprivileged_userns=0 || true
      - name: course
        env:
          COURSE_TARBALL: ${{ vars.COURSE_TARBALL }}
        run: |
          if [ -z "$COURSE_TARBALL" ]; then
            echo "::error::The variable COURSE_TARBALL is not set. Set it to the address of the course's tarball, under Settings > Secrets and variables > Actions > Variables."
            exit 1
          fi
          npm install --prefix "$RUNNER_TEMP/course" --allow-remote=root "$COURSE_TARBALL"
      - name: grade
        run: |
          export PATH="$RUNNER_TEMP/course/node_modules/.bin:$PATH"
          course init . >/dev/null
          course grade --all --workspace . --sandbox required --view class --reporter github
