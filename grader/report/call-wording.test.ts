import { expect, it } from 'vitest';
import { readMessages } from '../../content/read-messages.ts';
import { withMessages } from '../../text/messages.ts';
import { courseRoot } from '../index.ts';
import { translateCall } from './call-wording.ts';

const chinese = readMessages(courseRoot, 'zh-CN');
const translate = (call: string) => withMessages(chinese, () => translateCall(call));

it.each([
  ['  your code called api.get("a") -> 1 (3 times)', '  你的代码调用了 api.get("a") -> 1 (3 次)'],
  ['    meanwhile etcd.put("a")', '    与此同时 etcd.put("a")'],
  ['    result of etcd.txn -> threw Error: gone', '    调用结果 etcd.txn -> 抛出 Error: gone'],
  ['sync() (the compared call; made 1 call)', 'sync() (被比较的调用; 发起了 1 次调用)'],
  ['fit([2 items]) -> true (call 2 of 5)', 'fit([2 项]) -> true (第 2/5 次调用)'],
  ['raft.tick: 12 calls in a row', 'raft.tick: 连续 12 次调用'],
  ['... 1 more call ...', translate('... 2 more calls ...').replace('2', '1')],
  ['the result of store.range', 'store.range 的返回值'],
])('translates %j, and leaves it alone in English', (call, translation) => {
  expect(translate(call)).toBe(translation);
  expect(translateCall(call)).toBe(call);
});

it.each([
  'store.put("a (3 times)", "\\" -> threw up [2 items]")',
  '  meanwhile the other writer deletes the key',
  '  your code called the handler for web',
  'the result of the last get()',
])("doesn't touch a string or a suite's note in %j", (call) => {
  expect(translate(call)).toBe(call);
});
