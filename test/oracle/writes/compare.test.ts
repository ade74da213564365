import { describe, expect, it } from 'vitest';
import { applyChanges, type Changes } from '../changes.ts';
import { findMismatch } from './compare.ts';
import { Normalizer } from './normalize.ts';
import type { Outcome, Sequence } from './sequence.ts';

const write = { verb: 'apply', manager: 'alpha', body: {} } as const;
const sequence: Sequence = { kind: 'ConfigMap', writes: [write, write] };

/** Returns the outcomes on a server whose values end in `id`, where the second write makes `changes`. */
function observe(id: number, changes: Changes): Outcome[] {
  const name = `sample-${id}`;
  const managedFields = ['alpha', 'beta'].map((manager) => ({
    manager,
    time: `2020-01-01T00:00:0${id}Z`,
    fieldsV1: { 'f:data': {} },
  }));
  const metadata = { name, uid: `u${id}`, resourceVersion: `${id}`, generation: 1, managedFields };
  const object = { metadata, data: { x: 'a' } };
  const normalizer = new Normalizer(name);
  return [object, applyChanges(object, changes)].map((each) => {
    const response = { code: 200, body: JSON.stringify(each), warning: '' };
    return normalizer.toOutcome(response, response);
  });
}

describe('comparing two servers', () => {
  it('ignores which names, uids, times and versions they choose', () => {
    const real = observe(1, { 'metadata.resourceVersion': '70' });
    const ours = observe(2, { 'metadata.resourceVersion': '3' });
    expect(findMismatch(sequence, real, ours)).toBeUndefined();
  });

  it.each([
    ['data.x', 'b', 'data.x'],
    ['metadata.uid', 'u9', 'metadata.uid'],
    ['metadata.generation', 2, 'generation'],
    ['metadata.resourceVersion', '9', 'resourceVersion'],
    ['metadata.managedFields[1].fieldsV1', {}, 'owners'],
    ['metadata.managedFields[1].time', '2020-01-01T00:00:09Z', 'times'],
  ])('notices when only one changes %s', (path, value, aspect) => {
    const mismatch = findMismatch(sequence, observe(1, {}), observe(2, { [path]: value }));
    expect(mismatch).toMatchObject({ index: 1, summary: `apply: stored ${aspect}` });
  });

  it('notices a conflict that reads differently', () => {
    const conflict = (message: string) => [{ code: 409, reason: 'Conflict', message }];
    expect(findMismatch(sequence, conflict('a'), conflict('b'))?.summary).toBe('apply: message');
  });
});
