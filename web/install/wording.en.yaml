install:
  heading: Install the course
  about: Install it to get a cluster that works with the real <code>kubectl</code>, troubleshooting goals, a debugger and your own editor. You need <a href="https://nodejs.org" target="_blank">Node</a> 20.19 or newer.
  download: Download <a href="{address}" download>{file}</a> and open a terminal in the folder where you saved it.
  intoFolder: 'Install the course into a new folder:'
  installCommands: the install commands
  takeAlong: If you started in this browser, download your workspace from “Your work” in the workbench, and unzip <code>my-cluster.zip</code> so that you end up with <code>my-course/my-cluster</code>. It contains your files and your progress.
  start: 'Run this in <code>my-course</code> whenever you want to start the course:'
  startCommand: the launch command
  windows: On Windows, the cluster requires WSL. If PowerShell blocks scripts, use <code>npm.cmd</code> and <code>npx.cmd</code>.
