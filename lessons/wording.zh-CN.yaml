# translated by a model from wording.en.yaml a99545f0973f
name: 简体中文
notice: 本文由模型译自英文，如有出入，以英文原文为准。
pace: { words: 130, characters: 260 }
phrases:
  More: 延伸阅读
  Note: 说明
  Warning: 注意
  History: 历史
  Sources: 资料来源
  Then and now: 今昔对比
  Older sources say: 旧资料的说法
  Today: 现在
  ", ": 、
  ". ": 。
  What older sources say: 旧资料里的说法
  "Was: ": 过去：
  "Now: ": 现在：
  "Diagram: ": 图：
  Upstream source: 上游源码
  Out of scope: 不在本练习范围内
  Upstream names: 上游名称对照
  Reading the source: 阅读源码
  What else upstream does: 上游还做了什么
  Question: 思考题
  Answer: 答案
  Try it on your cluster.: 在你的集群上试一试。
  " The first command opens a cluster shell.": 第一行命令会打开集群的 shell。
  Practice on a cluster: 在集群上练习
  Goals let you use what you learned here to fix or build something. Start your cluster first with `npx course cluster up`.:
    在实战任务中，你可以用这里学到的知识动手排障或搭建。请先用 `npx course cluster up` 启动集群。
  Warm-up: 热身
  The whole picture: 全貌
  kube-proxy and service discovery: kube-proxy 与服务发现
  Add-ons: 附加组件
  Schedule a Pod: 调度一个 Pod
  Keep it running: 让它持续运行
  Send it traffic: 把流量送到 Pod
  Store the cluster's state: 保存集群的状态
  Watch every change: watch 每一次变更
