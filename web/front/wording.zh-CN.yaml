# translated by a model from wording.en.yaml 54e59eae90a9
front:
  heading: 亲手写一遍，弄懂 Kubernetes
  promise: 用 TypeScript 一小步一小步地写出调度器、控制器、kubelet、apiserver 和 etcd，再看着自己的代码把集群跑起来。
  start: 开始
  startNote: 就在浏览器里，无需账号。
  read: 读
  aboutRead: 每节课都很短：提出一个关于 Kubernetes 的问题，再把它讲清楚。<a href="{first}">读第一课</a>。
  write: 写
  aboutWrite: 分几个步骤补全一个文件。测试会逐步检查，并指出最先要修的问题。
  watch: 看
  aboutWatch: 从第一个步骤起，你的文件就在集群里运行。它做了什么决定，写错了有什么后果，你都看得见。
  footer: 你写的内容不会上传，只保存在这个浏览器里。浏览器可能会清除它，所以请不时在工作台下载一份备份。本课程采用 MIT 许可证。<a href="{licenses}">所用库的许可证</a>
playground:
  legend: 可以动手试的集群
  cluster: 集群
  less: 减少一个副本
  more: 增加一个副本
  notLoaded: JavaScript 加载完，集群就会动起来。
  noCluster: 集群无法运行。请刷新页面再试。
  replica: 1 个副本
  replicas: '{count} 个副本'
  narration: 解说
  back: 后退
  pause: 暂停
  play: 播放
  step: 单步
  editor: 函数 chooseNode
  function: 你的函数
  chooses: <b>你的代码</b>为每个 Pod 选择节点
  change: 改一行代码，或者试试
  at random: 随机选
  the first: 选第一个
  the last: 选最后一个
  lastCall: 最近一次调用
  noCall: 这一版代码还没有被调用过。
  challenge: 你能让 Pod 均匀分布吗？这就是<a href="{warmUp}">热身练习</a>。
  praise: <b>做得好！你的函数让 Pod 均匀分布了。</b>热身练习里还有更难的情况，比如节点繁忙或宕机。
  toWarmUp: 继续做热身练习
  continue: 继续
  smallPrint: 这就是课程自己的集群，运行在你的标签页里。机器是模拟的；遇到需要等待的地方，时间会快进。
