# translated by a model from wording.en.yaml 58e1235f4576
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
