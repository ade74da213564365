# translated by a model from wording.en.yaml bd2c8d2821c7
install:
  heading: 安装课程
  about: 安装版还提供可以用真正的 <code>kubectl</code> 操作的集群、让你动手修复集群的实战任务和调试器，你也可以用自己的编辑器。它需要 <a href="https://nodejs.org" target="_blank">Node</a> 20.19 或更新的版本。
  download: 下载 <a href="{address}" download>{file}</a>，在它所在的文件夹里打开终端。
  intoFolder: 把课程安装到新文件夹里：
  installCommands: 安装课程的命令
  takeAlong: 如果你已经在这个浏览器里开始学了，就在工作台的“我的工作区”里点击“下载”，再把 <code>my-cluster.zip</code> 解压成 <code>my-course/my-cluster</code>。你的文件和进度都在里面。
  start: 在 <code>my-course</code> 里启动课程，以后每次也是这样：
  startCommand: 启动课程的命令
  windows: 在 Windows 上，集群需要 WSL。如果 PowerShell 拒绝运行脚本，请改用 <code>npm.cmd</code> 和 <code>npx.cmd</code>。
