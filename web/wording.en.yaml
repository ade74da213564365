# The site's own text. `{name}` is a placeholder, and a string with tags is HTML. A translation needs every key.
frame:
  name: Build a small Kubernetes
  # Fonts of the system for the letters that its usual font lacks.
  fonts: sans-serif
  site: Site
  contents: Contents
  search: Search
  workbench: Workbench
  install: Install
  close: Close
time:
  min: '{amount} min'
  h: '{amount} h'
  both: '{amount} h {rest}'
front:
  heading: Learn how Kubernetes works by building it
  promise: Write the scheduler, the controllers, the kubelet, the apiserver and etcd in TypeScript, one small step at a time. Then watch your code run a cluster.
  start: Start
  startNote: In your browser. No sign-up.
  read: Read
  aboutRead: Each short lesson explains one idea behind Kubernetes. <a href="{first}">Read the first one</a>.
  write: Write
  aboutWrite: Fill in one file, a step at a time. Every save runs the tests and shows you the first thing to fix.
  watch: Watch
  aboutWatch: Your code runs in a cluster from the very first step, so you can see what it decides and what a bug does.
  footer: Your work stays in your browser, and nothing is uploaded. The course is MIT licensed. <a href="{licenses}">Third-party licenses</a>
playground:
  legend: An interactive cluster
  cluster: The cluster
  less: Remove a replica
  more: Add a replica
  notLoaded: The cluster starts once its JavaScript has loaded.
  function: Your function
  chooses: <b>Your code</b> picks each Pod’s node
  change: Edit the code, or pick
  at random: at random
  the first: the first
  the last: the last
  lastCall: Latest call
  challenge: Can you spread the Pods evenly? That’s <a href="{warmUp}">the warm-up</a>.
  smallPrint: This is the course’s own cluster, running in your tab. Its machines are simulated, and it fast-forwards through waits.
install:
  heading: Install the course
  about: Install it to get a cluster that works with the real <code>kubectl</code>, troubleshooting goals, a debugger and your own editor. You need <a href="https://nodejs.org" target="_blank">Node</a> 20.19 or newer.
  download: Download <a href="{address}" download>{file}</a> and open a terminal in the folder where you saved it.
  intoFolder: 'Install the course into a new folder:'
  installCommands: the install commands
  takeAlong: If you started in this browser, click Download in the workbench and unzip <code>my-cluster.zip</code> so that you end up with <code>my-course/my-cluster</code>. It contains your files and your progress.
  start: 'Run this in <code>my-course</code> whenever you want to start the course:'
  startCommand: the launch command
  windows: On Windows, the cluster requires WSL. If PowerShell blocks scripts, use <code>npm.cmd</code> and <code>npx.cmd</code>.
contents:
  shortWay: The core path
  aboutShortWay: Start here. It follows one Pod through the cluster in about {time}, and the first milestone fits in an evening.
  onShortWay: on the core path
  about: about {time}
  wholeCourse: The full course
  aboutWholeCourse: '{lessons} lessons and {exercises} exercises. A ★ marks the core path.'
  lesson: Read
  exercise: Build
  skip: Skip to content
  sideList: Lessons and sections
neighbors:
  label: Previous and next
  lesson: lesson
  exercise: exercise
  previous: 'Previous: {kind}'
  next: 'Next: {kind}'
  nextOnShortWay: 'Next on the core path: {kind}'
  nextLesson: Next lesson
lesson:
  toRead: '{minutes} min read'
  notTranslated: This lesson hasn’t been translated yet, so it’s shown in English.
  simulation: 'Simulation: {title}'
  aboutSimulation: Opens in the workbench, in a new tab. Use the keys from this lesson there.
  # Regular expressions for the words around `p` in "Press `p` to open". They become one of the two links below.
  press: 'Press '
  toOpen: ' to open'
  open: Open
  openSimulation: Open the simulation
  onlyShown: What you’d run and see in <a href="{install}">the installed course</a>
  commandsNeed: (These commands need <a href="{install}">the installed course</a>.)
  question: Question {number} of {total}
  right: Correct.
  wrong: Not quite.
glossary:
  title: Glossary
  about: Short definitions of the Kubernetes terms used in the lessons.
  letters: Letters
  lessons: 'Lessons:'
  withOriginal: '{term} ({original})'
search:
  needsScripts: 'Search requires JavaScript. These pages work without it: <a href="{contents}">Contents</a>, <a href="{glossary}">Glossary</a>.'
workbench:
  about: Build the components of Kubernetes in your browser, with tests that run on every save.
  download: Download
  downloadWorkspace: Download workspace
  closest: Did you mean <a id="lost-closest"></a>?
  task: Task
  code: Code
  loads: Loading the course …
  needsScripts: The workbench runs your code in the browser, so it requires JavaScript. Enable it for this site and reload the page.
  meanwhile: In the meantime, you can <a href="{contents}">read the lessons</a>.
  asText: The screen as text
  welcome: About this page
  appearsHere: Your code appears here
  aboutEditor: Open an exercise to edit its file here. The editor shows type errors, and every save runs the tests. Scenes show your code in action on a cluster running in this tab.
  aboutStorage: Your work stays in this browser, and nothing is uploaded. Download your workspace to keep a backup.
  aboutInstalled: For kubectl, the goals and the debugger, you need <a href="{install}">the installed course</a>. You can switch at any time and keep your progress.
  editor: Editor
  editorKeys: <kbd>Esc</kbd> task <kbd>Ctrl+S</kbd> save now <kbd>Tab</kbd> complete
  paneKeys: <span><kbd>F2</kbd> task or code</span> <span><kbd>F4</kbd> buttons</span>
  asPage: Read as a page
# Each page holds the sections that its script says.
progress:
  lesson: read
  exercise: passed
  milestone: '{done} of {total} done'
  reached: Reached
  score: '{right} of {total} correct'
  notKept: This browser doesn’t allow the page to save your progress.
results:
  about: Search the lessons, the exercises and the glossary.
  lesson: Lesson
  exercise: Exercise
  term: Term
  one: 1 result
  all: '{count} results'
  some: 'Showing the first {shown} of {count} results. Add a word to narrow the search.'
  none: No paragraph contains every word of “{query}”. Try fewer words.
  noIndex: Couldn’t load the search index ({reason}). Reload the page.
controls:
  goOn: Continue
  next: 'Next: {title}'
  # In a brief or a hint, in the place of a command.
  key: The {key} key
  copy: Copy
  copied: Copied
  selected: Selected
  replica: 1 replica
  replicas: '{count} replicas'
  function: The chooseNode function
  noCluster: The cluster failed to start. Reload the page to try again.
