import { runInThisContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { createRealm, type Realm } from './testing/create-realm.ts';

const realm = createRealm();

/** Expressions that must evaluate to the same result in a realm as in Node. */
const sameAsInNode = {
  structuredClone: [
    "structuredClone({ a: [1, , { b: null }], c: undefined, d: 'e', f: 1n })",
    '(() => { const o = {}; o.o = o; o.l = [o]; const c = structuredClone(o); return [c.o === c, c.l[0] === c, c !== o]; })()',
    "[...structuredClone(new Map([['a', { b: 1 }]]))]",
    '[...structuredClone(new Set([1, [2]]))]',
    'structuredClone([new Date(5), new Date(NaN), /a/gi]).map(String)',
    'structuredClone(new (class Pod { a = 1; #b = 2 }))',
    'Object.keys(structuredClone(JSON.parse(\'{"__proto__":{"a":1}}\')))',
    'structuredClone(Object.assign([1], { x: 1 })).x',
    'structuredClone(Object.create(null, { a: { value: 1, enumerable: true } })).a',
    '(() => { const b = new Uint8Array([1, 2, 3, 4]); const [c, d] = structuredClone([b.subarray(1, 3), b]); return [...c, ...d, c.buffer === d.buffer]; })()',
    '[...structuredClone(new Float64Array([1.5]))]',
    'structuredClone(new DataView(new ArrayBuffer(4), 1, 2)).byteLength',
    "(() => { const e = new TypeError('x', { cause: { a: 1 } }); const c = structuredClone(e); return [c.name, c.message, c.cause, c.stack === e.stack, c instanceof TypeError, Object.keys(c)]; })()",
    'structuredClone(() => 1)',
    "structuredClone({ a: [Symbol('x')] })",
    'structuredClone([Promise.resolve()])',
  ],
  text: [
    String.raw`[...new TextEncoder().encode('aé€😀\ud800')]`,
    '[...new TextEncoder().encode()]',
    'new TextDecoder().decode(new Uint8Array([0xef, 0xbb, 0xbf, 65, 255]))',
    'new TextDecoder().decode(new DataView(new Uint8Array([65, 66, 67]).buffer, 1))',
    'new TextDecoder().decode()',
    "new TextDecoder('latin1').encoding",
    "new TextDecoder('utf-16le').decode(new Uint8Array([65, 0, 66, 0]))",
    "new TextDecoder('utf-8', { fatal: true }).decode(new Uint8Array([255]))",
    "new TextDecoder('q')",
    "new TextDecoder().decode('a')",
    "[btoa('hi'), atob('aGk='), atob(' aG k= '), btoa(12)]",
    "atob('a')",
    "btoa('€')",
  ],
  URL: [
    "JSON.stringify(new URL('/api/v1/pods?a=b&c=%20d', 'http://host'))",
    "(() => { const u = new URL('http://u:p@a:1/x?b=1#h'); return [u.href, u.origin, u.protocol, u.username, u.password, u.host, u.hostname, u.port, u.pathname, u.search, u.hash]; })()",
    "(() => { const u = new URL('http://a/?x=1'); u.searchParams.append('y', 'ä b'); u.hash = 'q'; u.port = 8; return u.toString(); })()",
    "(() => { const u = new URL('http://a/?x=1'); u.search = '?z=3&z=4'; return u.searchParams.getAll('z'); })()",
    "[URL.canParse('x'), URL.canParse('x', 'http://a')]",
    "new URL('x')",
    "[...new URLSearchParams('?a=%20b+c&a=2&d')]",
    "new URLSearchParams({ a: 1, b: 'ä&' }).toString()",
    "new URLSearchParams(new URLSearchParams([['q', 1], ['q', '2']])).toString()",
    "(() => { const p = new URLSearchParams('c=1&a=2&b=3&a=1'); p.sort(); p.set('a', 'x'); p.delete('b'); return [p.toString(), p.size, p.has('a', 'x'), p.has('a', 'y'), p.get('b'), ...p.keys(), ...p.values()]; })()",
  ],
  Buffer: [
    ...['utf8', 'hex', 'base64', 'base64url', 'latin1'].flatMap((encoding) => [
      `[...Buffer.from('68c3a9_-zz', '${encoding}')]`,
      `Buffer.from('héllo?>').toString('${encoding}')`,
    ]),
    '[...Buffer.from([1, 2, 300])]',
    'Buffer.from(new Uint8Array([65, 66]).buffer, 1).toString()',
    "Buffer.from(JSON.parse(JSON.stringify(Buffer.from('abc')))).toString()",
    'Buffer.from(5)',
    "Buffer.from('a', 'zz')",
    "[...Buffer.alloc(3), ...Buffer.alloc(3, 'ab'), ...Buffer.alloc(2, 1)]",
    "Buffer.concat([Buffer.from('a'), new Uint8Array([66])]).toString()",
    "[...Buffer.concat([Buffer.from('abc'), Buffer.from('def')], 4), ...Buffer.concat([Buffer.from('a')], 3)]",
    "[Buffer.byteLength('é'), Buffer.byteLength('aGk=', 'base64'), Buffer.byteLength(new ArrayBuffer(3))]",
    "Buffer.compare(Buffer.from('a'), Buffer.from('b'))",
    "[Buffer.isBuffer(Buffer.from('a')), Buffer.isBuffer(new Uint8Array()), Buffer.name]",
    "[Buffer.from('hello').equals(Buffer.from('hello')), Buffer.from('hello').indexOf('l')]",
    "(() => { const b = Buffer.from('hello'); b.slice(1, 3)[0] = 65; return [b.toString(), b.subarray(-2).toString(), b.toString('hex', 1, 3)]; })()",
    '(() => { const b = Buffer.alloc(8); return [b.writeInt16BE(-5, 2), b.writeFloatLE(1.5, 4), b.fill(7, 0, 1) === b, b.readUInt32BE(1), ...b]; })()',
    "Buffer.from('hello').readInt8(9)",
    "(() => { const b = Buffer.alloc(5); return [Buffer.from('abc').copy(b, 1, 1), ...b]; })()",
  ],
  process: [
    '[process.pid, process.platform, process.arch, process.version, process.cwd(), process.env.NOTHING]',
    '[process.hrtime().length, typeof process.hrtime.bigint(), typeof process.uptime(), typeof process.memoryUsage().heapUsed]',
    '[global === globalThis, typeof performance.now(), performance.timeOrigin > 1e12]',
    'crypto.getRandomValues(new Uint32Array(3)).length',
    'crypto.getRandomValues(new Uint8Array(70000))',
    'crypto.randomUUID().length',
  ],
};

describe.each(Object.entries(sameAsInNode))("%s behaves like Node's", (_, expressions) => {
  it.each(expressions)('%s', (expression) => {
    expect(evaluate(realm, expression)).toEqual(evaluate(runInThisContext, expression));
  });
});

/** Evaluates an expression, and returns a clone of its value or the name of its error. */
function evaluate(run: Realm, expression: string): unknown {
  try {
    return structuredClone(run(`(${expression})`));
  } catch (error) {
    return { threw: (error as Error).name };
  }
}

it('timers can be set and cleared, but never fire', () => {
  expect(realm('const timer = setTimeout(() => {}, 5); timer.unref() === timer')).toBe(true);
  realm('clearTimeout(timer); clearInterval(setInterval(() => {})); queueMicrotask(() => {})');
});

it('adding process listeners is harmless', () => {
  expect(realm("process.on('exit', () => {}).once('x').off('x') === process")).toBe(true);
});
