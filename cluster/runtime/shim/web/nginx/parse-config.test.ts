import { expect, it } from 'vitest';
import { parseConfig } from './parse-config.ts';

it('reads blocks, quotes and comments', () => {
  const text = `# mine
  server { listen 80; location ~ \\.php$ { return 200 "a;\\n"; } }`;
  const location = {
    name: 'location',
    words: ['~', '\\.php$'],
    block: [{ name: 'return', words: ['200', 'a;\n'] }],
  };
  expect(parseConfig(text)).toEqual([
    { name: 'server', words: [], block: [{ name: 'listen', words: ['80'] }, location] },
  ]);
});

it.each([
  ['server { listen 80; ', 'unexpected end of file'],
  ['server { listen 80 }', 'unexpected "}"'],
  ['listen 80; }', 'unexpected "}"'],
  ['listen 80', 'unexpected end of file'],
])('%s is refused as by nginx', (text, why) => {
  expect(() => parseConfig(text)).toThrow(why);
});
