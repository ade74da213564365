# translated by a model from wording.en.yaml 874eef7ac81b
storage:
  heading: 我的工作区
  location: 你的代码和进度只保存在这台设备的这个浏览器里，不会上传。清除本站数据或关闭无痕窗口，它们就会被删除。
  persistent: 这个浏览器已同意不会自行删除你的代码和进度。
  mayEvict: 磁盘空间不足时，这个浏览器可能会删除你的代码和进度。保险起见，请下载一份备份。
  mayExpire: 如果连续七天没有访问本站，Safari 以及 iPhone 和 iPad 上的所有浏览器都可能删除你的代码和进度。暂停学习前，请下载一份备份。
  download: 下载
  aboutDownload: 把全部内容保存为 <code>my-cluster.zip</code>。
  loadZip: 导入工作区
  aboutLoadZip: 从 zip 文件继续学习，它可以来自任何浏览器或安装版。
  loadFolder: 导入文件夹
  aboutLoadFolder: 已经解压了？Mac 上的 Safari 会自动解压下载的文件。

  confirm: 要用“{name}”替换这个浏览器里的代码和进度吗？当前的内容会保留下来，以后可以在这里恢复。
  replace: 替换
  cancel: 取消
  noProgress: 没有找到进度，所以只会导入代码。进度保存在隐藏文件夹 .course 里，有些浏览器会跳过它。如果你选择的是文件夹，请把它压缩成 zip 文件再导入。
  downloadedProgress: 进度会恢复到下载这个工作区时的状态。如果之后在安装版里用过它，请把文件夹压缩成 zip 文件再导入。
  skipped: 以下文件太大或不是文本，不会导入：{files}
  loaded: 工作区已载入，可以从这里继续。
  replacedHeading: 以前的工作区
  replacedAt: 替换于 {date}
  restore: 恢复

  loadFailed: '{reason}你的代码和进度没有改动。'
  notZip: 这个文件不是 zip 压缩包，或者已损坏、不完整。请选择你下载的 my-cluster.zip。
  notWorkspace: 里面没有工作区。请选择 my-cluster.zip 或 my-cluster 文件夹。
  severalWorkspaces: 里面有多个工作区（{detail}）。请只选择其中一个文件夹。
  newerVersion: 这个工作区来自更新版本的课程（{detail}）。请用那个版本打开。
  tooLarge: 内容太大，不像是工作区。请只选择 my-cluster 文件夹，并移走其中无关的文件。
  invalidPath: 压缩包里有无效的路径（{detail}）。请重新压缩 my-cluster 文件夹。
  unreadable: 浏览器无法读取这些文件（{detail}）。请重新选择。
  notStored: 浏览器的存储空间已满或被禁用，无法保存这个工作区。

  waiting: 课程已在另一个标签页中打开。请在那里继续，或者关闭那个标签页后在这里继续。
  full: 你的代码和进度没有保存，浏览器的存储空间可能已满。请腾出一些空间，或者在离开前下载工作区。
  blocked: 这个浏览器禁止本页使用存储，所以你的代码和进度没有保存。请在离开前下载工作区。
  insecure: 本页没有使用 HTTPS，所以你的代码和进度没有保存。请在离开前下载工作区。
  stubConflict: 新版的起始代码与你的修改冲突，所以你的文件保持不变：{files}。
  stubMerged: 新版的起始代码已与你的修改合并：{files}。
