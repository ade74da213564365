import { expect, it } from 'vitest';
import { parseConfig } from './parse-config.ts';

it('parses blocks, quotes and comments', () => {
  const config = `# mine
  server { listen 80; location ~ \\.php$ { return 200 "a;\\n"; } }`;
  const position = 'my.conf:2';
  const location = {
    name: 'location',
    args: ['~', '\\.php$'],
    position,
    block: [{ name: 'return', args: ['200', 'a;\n'], position }],
  };
  expect(parseConfig(config, 'my.conf')).toEqual([
    {
      name: 'server',
      args: [],
      position,
      block: [{ name: 'listen', args: ['80'], position }, location],
    },
  ]);
});

it.each([
  ['server { listen 80; ', 'unexpected end of file'],
  ['server { listen 80 }', 'unexpected "}"'],
  ['listen 80; }', 'unexpected "}"'],
  ['listen 80', 'unexpected end of file'],
])('rejects %s as nginx does', (config, message) => {
  expect(() => parseConfig(config, 'my.conf')).toThrow(message);
});
