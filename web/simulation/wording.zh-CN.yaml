# translated by a model from wording.en.yaml 26f8c1cd03dc
simulation:
  label: 模拟
  step: 单步
  back: 后退
  play: 播放
  pause: 暂停
  reset: 重置
  newRun: 重新开始
  aboutNewRun: 换一组随机事件，从头开始
  speed: 速度
  slow: 慢
  normal: 正常
  fast: 快
  fastest: 最快
  choices: 操作（{count}）
  chosen: 你：
  unavailable: 这个操作现在不可用。
  log: 发生了什么
  yourCode: 你的代码：{part}
  over: 你可以后退，或者重置后从头开始。
  loading: 加载中…
  loadFailed: 无法加载模拟。请检查网络连接后重试，或者刷新页面。
  retry: 重试
  needsScripts: 这是模拟的第一帧。启用 JavaScript 后即可播放。
  withYourCode: 用你的代码运行
