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
