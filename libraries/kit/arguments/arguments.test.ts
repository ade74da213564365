import { expect, it } from 'vitest';
import * as kit from '../index.ts';

const { etcdArguments: etcd, clientArguments: client } = kit;
const clock = kit.manualClock();
const untyped = (value: unknown) => value as never;
const txn = (request: object) => etcd.txn({ compare: [], success: [], failure: [], ...request });

it('an argument error names the call, the field, the value and the expected shape', () => {
  const server = new kit.EtcdServer(untyped({}));
  const compare = [untyped({ key: 'a', target: 'modRevision', result: '=', than: 0 })];
  expect(() => server.txn({ compare, success: [], failure: [] })).toThrow(
    new TypeError(
      `txn(request): request.compare[0].target is "modRevision", but it must be one of 'version', 'create', 'mod', 'lease', 'value'. Example: { key: 'a', target: 'mod', result: '=', than: 7 }`,
    ),
  );
});

it.each<[string, () => unknown]>([
  ['request.failure is missing', () => txn({ failure: undefined })],
  ['than is missing', () => txn({ compare: [{ key: 'a', target: 'mod', result: '=', value: 0 }] })],
  ['success[0].value is {}', () => txn({ success: [{ op: 'put', key: 'a', value: {} }] })],
  ['options is "b"', () => etcd.range('a', 'b')],
  ['options.filters[0] is "PUT"', () => etcd.watch('a', { filters: ['PUT'] })],
  ['resource is "Pod"', () => client.list('Pod')],
  ['resource is "replicaSets"', () => client.list('replicaSets')],
  ['the argument name is missing', () => client.get('pods', 'default/web')],
  ['labelSelector is {"a":"b"}', () => client.list('pods', '', { labelSelector: { a: 'b' } })],
  ['patch.type is missing', () => client.patch('pods', 'default', 'web', { spec: {} })],
  ['key is {}', () => new kit.DelayingQueue(clock, untyped({}), () => 0).add(untyped({}))],
  ['children is 2', () => new kit.ControllerExpectations(clock).expectDeletions('a', untyped(2))],
  ['handler is a function', () => kit.informerArguments.addEventHandler(() => {})],
  ['type is "Created"', () => kit.recorderArguments.event({}, 'Created', 'It is there.')],
  ['selector is {"app":"web"}', () => kit.matchesLabelSelector(untyped({ app: 'web' }), {})],
  ['compareQuantities(quantity): quantity is 1', () => kit.compareQuantities(untyped(1), '2')],
  ['object is "default/web"', () => kit.keyOf(untyped('default/web'))],
  ['rules.nat is "-A X"', () => kit.restoreInput(untyped({ nat: '-A X', filter: [] }))],
  ['parts.resource is missing', () => new kit.RegistryWatch(untyped({ store: {} }))],
])('rejects an argument with the message: %s', (message, call) => expect(call).toThrow(message));

it('accepts arguments that work at runtime, even if the types forbid them', () => {
  expect(() => {
    txn({ why: 1, compare: [{ key: 'a', target: 'mod', result: '=', than: '7', note: '' }] });
    etcd.range('a', { limit: null });
    client.get('nodes', undefined, 'n1');
    client.list(untyped('widgets.example.com'), undefined, undefined);
    new kit.ControllerExpectations(clock).expectDeletions('a', untyped(new Set(['b'])));
  }).not.toThrow();
});
