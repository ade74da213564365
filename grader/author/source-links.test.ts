import { expect, it } from 'vitest';
import { checkSourceLinks } from './source-links.ts';

const link = (tag: string, repository = 'etcd-io/etcd') =>
  `https://github.com/${repository}/blob/${tag}/lease/lessor.go`;
const check = (text: string, file = 'brief.md') =>
  checkSourceLinks(file, text).map(({ message }) => message);

it.each([
  ['brief.md', `See [\`lessor.go\`](${link('v3.4.23')}).`],
  ['brief.md', `etcd 3.5 has [\`lease/lessor.go\`](${link('v3.5.0')}).`],
  ['brief.md', '```ts\nnodes.c\n```'],
  ['stub.ts', `/**\n * Settled by: lease/lessor.go.\n * ${link('v3.4.23')}\n */\nlet a = b.c;`],
])('accepts a %s that contains %j', (file, text) => {
  expect(check(text, file)).toEqual([]);
});

it.each([
  ['brief.md', 'See `lease/lessor.go`.', 'mentions lease/lessor.go without a link'],
  ['stub.ts', '/** Settled by: ip_vs_rr.c. */', 'mentions ip_vs_rr.c without a link'],
  ['brief.md', `[mvcc/lessor.go](${link('v3.4.23')})`, 'mentions mvcc/lessor.go without a link'],
  ['brief.md', link('main'), 'link to v3.4.23'],
  ['brief.md', `etcd 3.4: ${link('v3.5.0')}`, 'link to v3.4.23'],
  ['brief.md', link('v1.0.0', 'a/b'), 'add the tag of a/b'],
])('rejects a %s that contains %j', (file, text, expectedMessage) => {
  expect(check(text, file)).toEqual([expect.stringContaining(expectedMessage)]);
});
