import { expect, it } from 'vitest';
import { checkConfig } from './check-config.ts';
import { parseConfig } from './parse-config.ts';

const check = (text: string) => checkConfig(parseConfig(text, 'my.conf'));
const inServer = (text: string) => `events {} http { server {\n${text}\n} }`;

it('reports each ignored directive with its line number', () => {
  const text = `events {} http { sendfile on; root /site; map $a $b { default 1; }
    server { listen 80 default_server; ssl_protocols TLSv1.3;
      location / { return 200 \${host}; if ($b = 1) { return 403; } } } }`;
  expect(check(text).map((line) => line.split('ignores ')[1])).toEqual([
    '"sendfile" in my.conf:1',
    '"map" in my.conf:1',
    '"ssl_protocols" in my.conf:2',
    '"if" in my.conf:3',
  ]);
});

it.each([
  [inServer('lisen 80;'), 'unknown directive "lisen" in my.conf:2'],
  [inServer('constructor 80;'), 'unknown directive "constructor"'],
  [inServer('root /site index a.html;'), 'invalid number of arguments in "root" directive'],
  [inServer('listen 80 server_name a;'), 'invalid parameter "server_name"'],
  [inServer('http {}'), '"http" directive is not allowed here'],
  ['events {} server { listen 80; }', '"server" directive is not allowed here'],
  ['http {}', 'no "events" section in configuration'],
])('rejects %s as nginx does', (text, message) => {
  expect(() => check(text)).toThrow(message);
});

it("ignores a module's directives instead of rejecting them", () => {
  expect(check(`load_module js.so; ${inServer('js_import a.js;')}`)).toHaveLength(2);
});
