import { expect, it } from 'vitest';
import { parseConfig } from './parse-config.ts';

it('reads blocks, quotes and comments', () => {
  const text = `# mine
  server { listen 80; location ~ \\.php$ { return 200 "a;\\n"; } }`;
  const place = 'my.conf:2';
  const location = {
    name: 'location',
    words: ['~', '\\.php$'],
    place,
    block: [{ name: 'return', words: ['200', 'a;\n'], place }],
  };
  expect(parseConfig(text, 'my.conf')).toEqual([
    {
      name: 'server',
      words: [],
      place,
      block: [{ name: 'listen', words: ['80'], place }, location],
    },
  ]);
});

it.each([
  ['server { listen 80; ', 'unexpected end of file'],
  ['server { listen 80 }', 'unexpected "}"'],
  ['listen 80; }', 'unexpected "}"'],
  ['listen 80', 'unexpected end of file'],
])('%s is refused as by nginx', (text, why) => {
  expect(() => parseConfig(text, 'my.conf')).toThrow(why);
});
