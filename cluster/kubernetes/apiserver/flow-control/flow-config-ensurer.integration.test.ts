import { type Client, manualClock } from 'course/kit';
import type { FlowSchema } from 'kubernetes-types/flowcontrol/v1';
import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { Cluster } from '../../cluster.ts';
import { yaml } from '../../yaml/read-yaml.ts';
import { expressions } from '../cel/compile.ts';
import { autoUpdateAnnotation } from './bootstrap.ts';

const parts = await loadReferences();
let client: Client;
let advanceSeconds: (seconds: number) => void;

beforeEach(() => {
  const clock = manualClock();
  let uids = 0;
  const { apiserver } = new Cluster({
    parts,
    clock,
    seed: 1,
    users: testAccess.tokens,
    bindings: [],
    access: testAccess,
    newUid: () => `uid-${++uids}`,
    loadCel: () => expressions,
    loadYaml: () => yaml,
  });
  client = apiserver.clientOf('you');
  advanceSeconds = (seconds) => {
    clock.advance(seconds * 1000);
    apiserver.turn();
  };
});

const getSchema = (name: string) => client.get('flowschemas', '', name) as FlowSchema;

it('restores deleted objects within a minute', () => {
  client.delete('flowschemas', '', 'catch-all');
  client.delete('prioritylevelconfigurations', '', 'workload-low');
  advanceSeconds(60);
  expect(client.list('flowschemas').items).toHaveLength(11);
  expect(client.list('prioritylevelconfigurations').items).toHaveLength(8);
});

it.each([
  ['true', 2],
  ['false', 7],
  [null, 7],
])(
  'with the auto-update annotation set to %s, leaves an edited precedence at %i',
  (value, precedence) => {
    const metadata = { annotations: { [autoUpdateAnnotation]: value } };
    const patch = { metadata, spec: { matchingPrecedence: 7 } };
    client.patch('flowschemas', '', 'probes', { type: 'merge', patch });
    advanceSeconds(60);
    expect(getSchema('probes').spec?.matchingPrecedence).toBe(precedence);
  },
);

it("keeps changes to the exempt level's shares", () => {
  const patch = { spec: { exempt: { nominalConcurrencyShares: 9 } } };
  client.patch('prioritylevelconfigurations', '', 'exempt', { type: 'merge', patch });
  advanceSeconds(60);
  expect(client.get('prioritylevelconfigurations', '', 'exempt')).toMatchObject(patch);
});

it("sets a schema's Dangling condition when its level is deleted", () => {
  const conditions = () => getSchema('service-accounts').status?.conditions;
  expect(conditions()).toMatchObject([{ type: 'Dangling', status: 'False', reason: 'Found' }]);
  client.delete('prioritylevelconfigurations', '', 'workload-low');
  advanceSeconds(1);
  expect(conditions()).toMatchObject([{ type: 'Dangling', status: 'True', reason: 'NotFound' }]);
});

it("doesn't write when nothing has changed", () => {
  const before = client.list('flowschemas').metadata;
  advanceSeconds(60);
  advanceSeconds(60);
  expect(client.list('flowschemas').metadata).toEqual(before);
});
