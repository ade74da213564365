import { expect, it } from 'vitest';
import { NftError } from './nft-error.ts';
import { renderTransaction } from './render.ts';
import { validateTransaction } from './validate.ts';

const key = { ip: '10.96.0.20', protocol: 'tcp', port: 80 };
const addRule = (action: object, match: object = key) => ({
  op: 'add rule',
  chain: 'web',
  rule: { match, action },
});
const dnat = (to: unknown, mod = 1) => addRule({ type: 'dnat', mod, to });
const valid = [
  { op: 'add map', map: 'ips' },
  { op: 'add element', map: 'ips', key, goto: 'web' },
  { op: 'delete element', map: 'ips', key },
  { op: 'flush chain', chain: 'web' },
  addRule({ type: 'goto', chain: 'api' }),
  addRule({ type: 'vmap', map: 'ips' }),
  dnat({ 0: '10.244.0.5:8080' }),
];

/** Returns a copy for each string or number in `value`, with `suffix` appended to it. */
function appendToEachField(value: unknown, suffix: string): unknown[] {
  if (typeof value !== 'object') return [`${value}${suffix}`];
  return Object.entries(value!).flatMap(([name, field]) =>
    appendToEachField(field, suffix).map((each) => ({ ...value, [name]: each })),
  );
}

it('copies only the fields that it knows', () => {
  expect(validateTransaction(valid.map((each) => ({ ...each, hook: 'input' })))).toEqual(valid);
});

it.each(['\n', ';', ' x', '}', '"', '$x', '#', '\0'])('rejects %j in every field', (suffix) => {
  for (const operation of valid.flatMap((each) => appendToEachField(each, suffix)))
    expect(() => validateTransaction([operation]), JSON.stringify(operation)).toThrow(NftError);
});

it.each<[string, unknown]>([
  ['an array of operations', {}],
  ['operations[0] must be an object', new Array(1)],
  ['up to 254', [{ op: 'add chain', chain: 'a'.repeat(255) }]],
  ['an IPv4 address', [addRule({ type: 'drop' }, { ip: 'example.com' })]],
  ['from 1 to 65535', [addRule({ type: 'drop' }, { port: 65_536 })]],
  ['must have an ip', [{ op: 'delete element', map: 'ips', key: { port: 80 } }]],
  ['at least one endpoint', [dnat({})]],
  ['Each key', [dnat({ first: '10.244.0.5:8080' })]],
  ['more than 300000', new Array(301).fill(dnat(new Array(1000).fill('10.244.0.5:80')))],
])('reports "%s"', (message, value) => {
  expect(() => validateTransaction(value)).toThrow(message);
});

it('validates before rendering', () => {
  expect(() => renderTransaction([{ op: 'add chain', chain: 'a b' }])).toThrow(NftError);
});
