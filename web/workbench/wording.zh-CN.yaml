# translated by a model from wording.en.yaml afa343be9b45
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
