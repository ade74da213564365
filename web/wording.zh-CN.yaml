# translated by a model from wording.en.yaml 8eb087be8197
frame:
  name: 动手写一个小型 Kubernetes
  fonts: '"PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", "Source Han Sans SC", sans-serif'
  site: 网站导航
  contents: 目录
  search: 搜索
  workbench: 工作台
  install: 安装
  close: 关闭
time:
  min: '{amount} 分钟'
  h: '{amount} 小时'
  both: '{amount} 小时 {rest} 分钟'
front:
  heading: 亲手写一遍，弄懂 Kubernetes
  promise: 用 TypeScript 一小步一小步地写出调度器、控制器、kubelet、apiserver 和 etcd，再看着自己的代码把集群跑起来。
  start: 开始
  startNote: 就在浏览器里，无需账号。
  read: 读
  aboutRead: 每节课都很短：提出一个关于 Kubernetes 的问题，再把它讲清楚。<a href="{first}">读第一课</a>。
  write: 写
  aboutWrite: 分几个步骤补全一个文件。每次保存都有评测结果，告诉你先改哪里。
  watch: 看
  aboutWatch: 从第一个步骤起，你的文件就在集群里运行。它做了什么决定，写错了有什么后果，你都看得见。
  footer: 你写的内容只留在浏览器里，不会上传。本课程采用 MIT 许可证。<a href="{licenses}">所用库的许可证</a>
playground:
  legend: 可以动手试的集群
  cluster: 集群
  less: 减少一个副本
  more: 增加一个副本
  notLoaded: JavaScript 加载完，集群就会动起来。
  function: 你的函数
  chooses: <b>你的代码</b>为每个 Pod 选择节点
  change: 改一行代码，或者试试
  at random: 随机选
  the first: 选第一个
  the last: 选最后一个
  lastCall: 最近一次调用
  challenge: 你能让 Pod 均匀分布吗？这就是<a href="{warmUp}">热身练习</a>。
  smallPrint: 这就是课程自己的集群，运行在你的标签页里，解说是英文的。点击 Pod 可以删除它，也可以关掉节点。机器是虚构的；集群等待时，时间会快进。
install:
  heading: 安装课程
  about: 安装版还提供可以用真正的 <code>kubectl</code> 操作的集群、让你动手修复集群的目标（goal）和调试器，你也可以用自己的编辑器。它需要 <a href="https://nodejs.org" target="_blank">Node</a> 20.19 或更新的版本。
  download: 下载 <a href="{address}" download>{file}</a>，在它所在的文件夹里打开终端。
  intoFolder: 把课程安装到新文件夹里：
  installCommands: 安装课程的命令
  takeAlong: 如果你已经在这个浏览器里开始学了，就在工作台点击“下载”，再把 <code>my-cluster.zip</code> 解压成 <code>my-course/my-cluster</code>。你的文件和进度都在里面。
  start: 在 <code>my-course</code> 里启动课程，以后每次也是这样：
  startCommand: 启动课程的命令
  windows: 在 Windows 上，集群需要 WSL。如果 PowerShell 拒绝运行脚本，请改用 <code>npm.cmd</code> 和 <code>npx.cmd</code>。
contents:
  shortWay: 核心路线
  aboutShortWay: 从这里开始。跟着一个 Pod 走遍集群，大约需要 {time}，第一个里程碑一个晚上就能完成。
  onShortWay: 属于核心路线
  about: 约 {time}
  wholeCourse: 完整课程
  aboutWholeCourse: 共 {lessons} 课、{exercises} 个练习。带 ★ 的属于核心路线。
  lesson: 阅读
  exercise: 动手
  skip: 跳到正文
  sideList: 课程与小节
neighbors:
  label: 上一项和下一项
  lesson: 课
  exercise: 个练习
  previous: 上一{kind}
  next: 下一{kind}
  nextOnShortWay: 核心路线的下一{kind}
  nextLesson: 下一课
lesson:
  toRead: 阅读约 {minutes} 分钟
  notTranslated: 这一课还没有翻译，下面是英文原文。
  simulation: 模拟：{title}
  aboutSimulation: 模拟会在另一个标签页的工作台里打开。文中提到的按键在那里使用。
  press: '按下? ?'
  toOpen: ' ?键?(?:可以|会)?打开'
  open: 打开
  openSimulation: 打开模拟
  onlyShown: 在<a href="{install}">安装版</a>里输入的命令和看到的输出
  commandsNeed: （命令需要<a href="{install}">安装版</a>。）
  question: 第 {number} 题，共 {total} 题
  right: 答对了。
  wrong: 不是这个。
glossary:
  title: 术语表
  about: 课程里用到的 Kubernetes 术语，每个用一两句话解释。按英文名称排序。
  letters: 英文首字母
  lessons: 相关的课：
  withOriginal: '{term}（{original}）'
search:
  needsScripts: 搜索需要 JavaScript。这些页面没有它也能用：<a href="{contents}">目录</a>、<a href="{glossary}">术语表</a>。
workbench:
  about: 在浏览器里编写 Kubernetes 的各个组件，每次保存都有评测结果。
  download: 下载
  downloadWorkspace: 下载工作区
  closest: 最接近的是 <a id="lost-closest"></a>。
  task: 题目
  code: 代码
  loads: 正在加载课程……
  needsScripts: 工作台要在浏览器里运行你的代码，所以需要 JavaScript。请允许本站使用 JavaScript，然后刷新页面。
  meanwhile: 你可以先去<a href="{contents}">读课文</a>。
  asText: 屏幕内容的文本（The screen as text）
  welcome: 关于本页
  appearsHere: 你的代码会出现在这里
  aboutEditor: 打开练习，它的文件就会在这里打开。编辑器会标出类型错误，每次保存都会评测。场景（scene）在本标签页里运行集群，让你看到自己的代码如何工作。程序的提示信息和测试标题是英文的。
  aboutStorage: 你写的内容只留在这个浏览器里，不会上传。想留一份副本，就下载工作区。
  aboutInstalled: 用 kubectl 操作的集群、其中的目标（goal）和调试器都需要<a href="{install}">安装版</a>。你随时可以转过去，进度不会丢。
  editor: 编辑器
  editorKeys: <kbd>Esc</kbd> 题目 <kbd>Ctrl+S</kbd> 立即保存 <kbd>Tab</kbd> 补全
  paneKeys: <span><kbd>F2</kbd> 切换题目和代码</span> <span><kbd>F4</kbd> 按钮</span>
  asPage: 以网页形式阅读
progress:
  lesson: 已读
  exercise: 已通过
  milestone: 已完成 {done}/{total}
  reached: 已达成
  score: 共 {total} 题，答对 {right} 题
  notKept: 这个浏览器不允许页面保存你的进度。
results:
  about: 搜索课文、练习和术语表。
  lesson: 课
  exercise: 练习
  term: 术语
  one: 1 条结果
  all: '{count} 条结果'
  some: '{count} 条结果，这里是前 {shown} 条。再加一个词可以缩小范围。'
  none: 没有段落包含“{query}”里的所有词。试试少用几个词，或者用空格把词分开。
  noIndex: 搜索所需的文本加载失败（{reason}）。请刷新页面。
controls:
  goOn: 继续
  next: 下一项：{title}
  key: 按 {key} 键
  copy: 复制
  copied: 已复制
  selected: 已选中
  replica: 1 个副本
  replicas: '{count} 个副本'
  function: 函数 chooseNode
  noCluster: 集群无法运行。请刷新页面再试。
