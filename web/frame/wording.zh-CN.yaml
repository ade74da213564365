# translated by a model from wording.en.yaml fd5a008540eb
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
  copy: 复制
  copied: 已复制
  selected: 已选中
