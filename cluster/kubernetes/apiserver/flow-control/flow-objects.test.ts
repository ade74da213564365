import { type Client, manualClock } from 'course/kit';
import type { FlowSchema } from 'kubernetes-types/flowcontrol/v1';
import { beforeEach, expect, it } from 'vitest';
import { testAccess } from '../../../client/fake-access.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { Cluster } from '../../cluster.ts';
import { yaml } from '../../yaml/read-yaml.ts';
import { expressions } from '../cel/compile.ts';
import { autoUpdate } from './bootstrap.ts';

const parts = await loadReferences();
let client: Client;
let pass: (seconds: number) => void;

beforeEach(() => {
  const clock = manualClock();
  let uids = 0;
  const { apiserver } = new Cluster({
    parts,
    clock,
    seed: 1,
    people: testAccess.tokens,
    bindings: [],
    access: testAccess,
    newUid: () => `uid-${++uids}`,
    loadExpressions: () => expressions,
    loadYaml: () => yaml,
  });
  client = apiserver.clientOf('you');
  pass = (seconds) => {
    clock.advance(seconds * 1000);
    apiserver.turn();
  };
});

const read = (name: string) => client.get('flowschemas', '', name) as FlowSchema;

it('brings back within a minute what was deleted', () => {
  client.delete('flowschemas', '', 'catch-all');
  client.delete('prioritylevelconfigurations', '', 'workload-low');
  pass(60);
  expect(client.list('flowschemas').items).toHaveLength(13);
  expect(client.list('prioritylevelconfigurations').items).toHaveLength(8);
});

it.each([
  ['true', 2],
  ['false', 7],
  [null, 7],
])('with the annotation %s, a changed precedence ends as %i', (value, precedence) => {
  const metadata = { annotations: { [autoUpdate]: value } };
  const patch = { metadata, spec: { matchingPrecedence: 7 } };
  client.patch('flowschemas', '', 'probes', { type: 'merge', patch });
  pass(60);
  expect(read('probes').spec?.matchingPrecedence).toBe(precedence);
});

it('keeps the numbers of the level exempt', () => {
  const patch = { spec: { exempt: { nominalConcurrencyShares: 9 } } };
  client.patch('prioritylevelconfigurations', '', 'exempt', { type: 'merge', patch });
  pass(60);
  expect(client.get('prioritylevelconfigurations', '', 'exempt')).toMatchObject(patch);
});

it('tells a schema whether its level exists', () => {
  const conditions = () => read('service-accounts').status?.conditions;
  expect(conditions()).toMatchObject([{ type: 'Dangling', status: 'False', reason: 'Found' }]);
  client.delete('prioritylevelconfigurations', '', 'workload-low');
  pass(1);
  expect(conditions()).toMatchObject([{ type: 'Dangling', status: 'True', reason: 'NotFound' }]);
});

it('writes nothing while nothing changes', () => {
  const before = client.list('flowschemas').metadata;
  pass(60);
  pass(60);
  expect(client.list('flowschemas').metadata).toEqual(before);
});
