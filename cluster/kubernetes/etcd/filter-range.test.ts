import { manualClock } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { createReferenceEtcd } from './testing/reference-etcd.ts';

describe('a range with revision bounds', () => {
  const etcd = createReferenceEtcd(manualClock());
  for (const key of ['q/c', 'q/a', 'q/b']) etcd.put(key, key);
  etcd.put('q/c', 'again');
  const keys = (options: Parameters<typeof etcd.range>[1]) =>
    etcd.range('q/', { rangeEnd: 'q0', ...options }).kvs.map(({ key }) => key);

  it('returns only keys whose create or mod revision is within the bounds', () => {
    expect(keys({})).toEqual(['q/a', 'q/b', 'q/c']);
    expect(keys({ maxCreateRevision: 3 })).toEqual(['q/a', 'q/c']);
    expect(keys({ minCreateRevision: 3 })).toEqual(['q/a', 'q/b']);
    expect(keys({ minModRevision: 4, maxModRevision: 4 })).toEqual(['q/b']);
    expect(keys({ minModRevision: 4, maxCreateRevision: 2 })).toEqual(['q/c']);
  });

  it("finds a client's predecessor in a lock's queue", () => {
    const sort = { target: 'create', order: 'descend' } as const;
    expect(keys({ maxCreateRevision: 3, sort, limit: 1 })).toEqual(['q/a']);
  });

  it('applies the limit last and ignores the bounds when counting', () => {
    const options = { rangeEnd: 'q0', minCreateRevision: 2, limit: 2 };
    expect(etcd.range('q/', options)).toMatchObject({ count: 3, more: true });
    expect(etcd.range('q/', { ...options, limit: 3 }).more).toBe(false);
    expect(etcd.range('q/', { ...options, maxCreateRevision: 3 })).toMatchObject({
      count: 3,
      more: false,
    });
  });
});
