# translated by a model from wording.en.yaml 6f23a3bd50b0
search:
  needsScripts: 搜索需要 JavaScript。这些页面没有它也能用：<a href="{contents}">目录</a>、<a href="{glossary}">术语表</a>。
results:
  about: 搜索课文、练习和术语表。
  lesson: 课文
  exercise: 练习
  term: 术语
  one: 1 条结果。
  all: '{count} 条结果。'
  some: '{count} 条结果，这里是前 {shown} 条。再加一个词可以缩小范围。'
  none: 没有找到“{query}”。换几个词试试。
  corrected: 已改为搜索“{query}”。
  partial: 没有内容包含所有的词，下面是最接近的结果。
  noIndex: 搜索所需的文本加载失败（{reason}）。请刷新页面。
