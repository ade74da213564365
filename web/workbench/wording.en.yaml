workbench:
  about: Build the components of Kubernetes in your browser, with tests that run as you work.
  yourWork: Your work
  downloadWorkspace: Download your work
  task: Task
  code: Code
  cluster: Cluster
  simulation: Simulation
  lesson: Read the lesson
  next: 'Next: {title}'
  milestone: 'Milestone {number} of {total}: {title}'
  useMyCode: Use my code for {parts}
  carriedOver: The function that you wrote on the front page is already in the editor.
  toExercise: 'Exercise: {title}'
  usesReference: This runs the reference solution until your code passes.
  loads: Loading the course …
  needsScripts: The workbench runs your code in the browser, so it requires JavaScript. Enable it for this site and reload the page.
  meanwhile: In the meantime, you can <a href="{contents}">read the lessons</a>.
  unknownAddress: 'There is nothing at #{address}. Closest match:'
  notLoaded: 'The course could not start because a file failed to load. Check your connection and reload the page. If the site was just updated, hold Shift while you reload. Your work is safe. Failed to load:'
  notRun: The course could not start because this browser could not run its script. Reload the page. If that doesn’t help, use a recent version of Chrome, Edge, Firefox or Safari. Your work is safe.
  notStarted: 'The course could not start. Reload the page, holding Shift if the site was just updated. Your work is safe. Cause: {reason}'
  notOpened: 'This page could not be opened. Check your connection and reload. Your work is safe. Cause: {reason}'
routes:
  scene: 'Your code in action: {title}'
  simulation: 'Simulation: {title}'
  story: 'Simulation: The whole cluster'
  finale: A Pod’s journey through your components
  summary: What you’ve built
  map: Contents
editor:
  label: Your code, {file}. Escape leaves the editor.
  saved: Saved
  editing: Editing
  running: Running the tests …
  escape: Esc leaves the editor
  atRisk: Your browser may delete this work
types:
  loading: Loading types
  on: Type checking is on
  off: Type checking is off. Reload to try again.
hints:
  show: Show a hint
  next: Next hint
  close: Hide
  title: Hints for “{group}”
  count: Hint {revealed} of {total}
headline:
  notStarted: Not started
  outdated: Work in progress
  steps: '{passed} of {total} steps done'
  passed: Passed
  partial: Passing so far
  starting: Just getting started
  failed: Not passing yet
  cannot-run: Your code can’t run yet
  timed-out: Timed out
  error: Internal error
  not-gradable: Not graded
verdict:
  label: Test results
  run: Run tests
  needsInstall: You can write this exercise here, but its tests need Node, so only the installed course can grade it.
  install: Install the course
  howToStart: Your file is saved as you type, and a step is checked off as soon as it passes. To see what’s failing, click Run tests or press Ctrl+S.
  outdated: Run the tests when you’re ready.
  points: '{earned} of {worth} points'
  tests: '{passed} of {total} tests'
  attempt: attempt {attempts}
  toDo: to do
  step: 'Step {number} of {total}: {title}'
  goToStep: Go to the TODO
  regressed: Step {number} used to pass, but it fails now.
  firstFailure: 'First failure: {name}.'
  otherFailures: Other failures ({count})
  output: Console output ({count})
  typeErrors: Type errors, which don’t affect your points ({count})
  advice: 'Tip (no points lost): {text}'
  watch: Watch it run
  milestone: 'Milestone {number} of {total} reached: {title}'
  works: Your code works.
  backUp: This browser has the only copy of your work, so now is a good time for a backup.
  pausedAfterCrash: The page crashed. Is a loop using up memory? Click Run tests when you want to try again.
failure:
  expected: Expected
  received: Received
  differs: Differs in
  absent: nothing (should be absent)
  missing: nothing (missing)
  fullValues: Both values in full
  at: Where
  line: Line {line}
  rule: Rule {number}
  typeError: Type error
  input: Input
  calls: Calls
  omittedCalls: … {count} more in the trace
  output: Your log
  syntax: Your file has a syntax error, so no tests ran.
  load: Your file failed to load, so no tests ran.
  timed-out: Your file timed out while loading, so no tests ran.
  engine: This is a bug in the course, not in your code. Your points are unchanged. Please report it.
  noTests: No tests ran.
tools:
  types: Types
  typesTitle: Types and functions in course/kit
  searchTypes: Search by name or field
  noTypes: Nothing in the kit matches “{query}”.
  noImports: This exercise doesn’t need anything from the kit.
  widen: Widen
  changes: Changes
  changesTitle: Your changes to the stub
  compare: Compare
  compareTitle: Your file compared with the solution
  diffLegend: Lines marked + are only in your file. Lines marked − are only in the other one.
  identical: There are no differences.
  solution: Solution
  solutionTitle: Reference solution
  guide: The real code
  guideTitle: A guide to the real code
  answer: Show the answer
  reset: Reset
  resetTitle: Start this exercise over?
  aboutReset: This replaces your file with the stub. Your version is backed up first, and you can restore it from this dialog.
  confirmReset: Reset to the stub
  undoReset: Undo the last reset
  trace: Show the trace
  traceTitle: The test, step by step
  tracing: Replaying the test …
  noLongerFails: That test no longer fails.
scene:
  title: Your code in action
  watch: Watch it run
  enlarge: Enlarge
  backToTask: Back to the task
  preparing: Starting a simulated cluster …
  cannotRun: The cluster will be back as soon as your code runs.
  play: Play
  pause: Pause
  replay: Replay
  back: Back
  step: Step
  end: End
  commands: The equivalent commands
  yourCode: Your code
  referenceCode: The reference solution
  mixedCode: Your code, with the reference solution for {steps}
summary:
  empty: You haven’t built any of your cluster’s components yet.
  short-way: The core path is complete
  course: Your cluster is complete
  aboutDownload: The download includes this page as Markdown, ready for a README.
  install: Install the course to run your cluster with the real kubectl.
