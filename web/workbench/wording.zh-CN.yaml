# translated by a model from wording.en.yaml 6174ff709e5c
workbench:
  about: 在浏览器里编写 Kubernetes 的各个组件，边写边运行测试。
  yourWork: 我的工作区
  downloadWorkspace: 下载工作区
  task: 说明
  code: 代码
  cluster: 集群
  simulation: 模拟
  lesson: 阅读课文
  next: 继续：{title}
  milestone: 里程碑 {number}/{total}：{title}
  useMyCode: 使用我的代码：{parts}
  carriedOver: 你在首页写的函数已经放进编辑器了。
  toExercise: 练习：{title}
  usesReference: 在你的代码通过之前，这里运行的是参考答案。
  loads: 正在加载课程……
  needsScripts: 工作台要在浏览器里运行你的代码，所以需要 JavaScript。请允许本站使用 JavaScript，然后刷新页面。
  meanwhile: 你可以先去<a href="{contents}">读课文</a>。
  unknownAddress: '找不到 #{address}。最接近的是：'
  notLoaded: 有文件加载失败，课程无法启动。请检查网络后刷新页面。如果网站刚更新过，请按住 Shift 再刷新。你的代码不受影响。加载失败的文件：
  notRun: 浏览器无法运行课程的脚本。请刷新页面；如果仍然不行，请改用较新版本的 Chrome、Edge、Firefox 或 Safari。你的代码不受影响。
  notStarted: 课程无法启动。请刷新页面；如果网站刚更新过，请按住 Shift 再刷新。你的代码不受影响。原因：{reason}
  notOpened: 无法打开此页面。请检查网络后刷新。你的代码不受影响。原因：{reason}
routes:
  scene: 代码运行演示：{title}
  simulation: 模拟：{title}
  story: 模拟：整个集群
  finale: 一个 Pod 走过你写的各个组件
  summary: 你的成果
  map: 目录
editor:
  label: 你的代码，{file}。按 Esc 离开编辑器。
  saved: 已保存
  editing: 正在编辑
  running: 正在运行测试……
  escape: 按 Esc 离开编辑器
  atRisk: 浏览器可能会删除这些代码
types:
  loading: 正在加载类型
  on: 类型检查已开启
  off: 类型检查未开启，刷新页面可重试。
hints:
  show: 查看提示
  next: 下一条提示
  close: 收起
  title: “{group}”的提示
  count: 提示 {revealed}/{total}
headline:
  notStarted: 尚未开始
  outdated: 编写中
  steps: 已完成 {passed}/{total} 步
  passed: 已通过
  partial: 目前都通过了
  starting: 刚刚开始
  failed: 尚未通过
  cannot-run: 代码还不能运行
  timed-out: 超时
  error: 内部错误
  not-gradable: 未评测
verdict:
  label: 测试结果
  run: 运行测试
  needsInstall: 你可以在这里写这个练习，但它的测试需要 Node，只能在安装版里评测。
  install: 安装课程
  howToStart: 文件会自动保存，每个步骤一通过就会打勾。想知道哪里没通过，请点击“运行测试”或按 Ctrl+S。
  outdated: 写好后请运行测试。
  points: '{earned}/{worth} 分'
  tests: '{passed}/{total} 个测试'
  attempt: 第 {attempts} 次尝试
  toDo: 待完成
  step: 第 {number}/{total} 步：{title}
  goToStep: 跳到 TODO
  regressed: 第 {number} 步之前通过了，现在却失败了。
  firstFailure: 第一个失败：{name}。
  otherFailures: 其他失败（{count}）
  output: 控制台输出（{count}）
  typeErrors: 类型错误，不影响得分（{count}）
  advice: 建议（不扣分）：{text}
  watch: 观看运行
  milestone: 已达成里程碑 {number}/{total}：{title}
  works: 你的代码可以正常工作了。
  backUp: 你的代码只保存在这个浏览器里，现在正好备份一下。
  pausedAfterCrash: 页面刚才崩溃了，是不是有循环耗尽了内存？想重试时请点击“运行测试”。
failure:
  expected: 预期
  received: 实际
  differs: 差异位置
  absent: 无（不应存在）
  missing: 无（缺失）
  fullValues: 查看完整的值
  at: 位置
  line: 第 {line} 行
  rule: 规则 {number}
  typeError: 类型错误
  input: 输入
  calls: 调用
  omittedCalls: ……另有 {count} 次调用，见完整过程
  output: 你的日志
  syntax: 文件有语法错误，测试没有运行。
  load: 文件加载失败，测试没有运行。
  timed-out: 文件加载超时，测试没有运行。
  engine: 这是课程的 bug，与你的代码无关，得分不变。欢迎向我们报告。
  noTests: 测试没有运行。
tools:
  types: 类型
  typesTitle: course/kit 中的类型和函数
  searchTypes: 按名称或字段搜索
  noTypes: kit 中没有与“{query}”匹配的内容。
  noImports: 这个练习不需要用到 kit。
  widen: 加宽
  changes: 改动
  changesTitle: 你对起始代码的改动
  compare: 对比
  compareTitle: 你的文件与参考答案的对比
  diffLegend: 标有 + 的行只在你的文件里，标有 − 的行只在另一个文件里。
  identical: 没有差异。
  solution: 参考答案
  solutionTitle: 参考答案
  guide: 源码导读
  guideTitle: 上游源码导读
  answer: 查看答案
  reset: 重置
  resetTitle: 重新开始这个练习？
  aboutReset: 文件将恢复为起始代码。你的版本会先备份，之后可以在这个对话框里还原。
  confirmReset: 恢复为起始代码
  undoReset: 撤销上一次重置
  trace: 查看完整过程
  traceTitle: 测试的完整过程
  tracing: 正在重新运行测试……
  noLongerFails: 这个测试已经不再失败了。
scene:
  title: 代码运行演示
  watch: 观看运行
  enlarge: 放大
  backToTask: 返回练习说明
  preparing: 正在启动模拟集群……
  cannotRun: 代码能运行后，这里会重新显示集群。
  play: 播放
  pause: 暂停
  replay: 重播
  back: 后退
  step: 单步
  end: 结尾
  commands: 等效的命令
  yourCode: 你的代码
  referenceCode: 参考答案
  mixedCode: 你的代码，其中{steps}使用参考答案
summary:
  empty: 你还没有完成集群的任何组件。
  short-way: 核心路线已完成
  course: 你的集群已全部完成
  aboutDownload: 下载的文件包含本页的 Markdown 版本，可以直接用作 README。
  install: 安装课程后，就能用真正的 kubectl 操作你的集群。
