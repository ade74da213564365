import { expect, it } from 'vitest';
import type { LoggedCall } from '../../boundary/logged-call.ts';
import type { Wire } from '../../boundary/wire.ts';
import { nameCompared } from './name-compared.ts';

function call(label: string, returned: Wire): LoggedCall {
  const text = JSON.stringify({ value: returned });
  return { by: 'test', label, args: () => [], outcome: () => JSON.parse(text), returned };
}

it('names an object only if it is the result itself, unchanged', () => {
  const keys = ['b', 'a'];
  const calls = [call('store.keys', keys), call('store.count', 2)];
  const name = (subject: unknown) => nameCompared(subject, calls, () => '');
  expect(name(keys)).toBe('the result of store.keys');
  expect(name([...keys])).toBeUndefined();
  expect(name(keys.sort())).toBeUndefined();
});

it.each([
  ['(0, v.expect)(s.count(")", { a: f(1) }), "Rule 1").', 'the result of store.count'],
  ['(0, v.expect)(writes.length).', undefined],
  ['(0, v.expect)(s.count() - before).', undefined],
  ['(0, v.expect)(Math.abs(s.count())).', undefined],
])("names a method's primitive result only if it is passed directly: %s", (source, name) => {
  expect(nameCompared(2, [call('store.count', 2)], () => source)).toBe(name);
});
