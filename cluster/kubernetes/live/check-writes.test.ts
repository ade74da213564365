import { describe, expect, it } from 'vitest';
import type { Write } from '../../../exercises/small-cluster/client/write-log.ts';
import { WriteChecks } from './check-writes.ts';

const metadata = { name: 'web', uid: 'a', resourceVersion: '7' };
const write: Write = {
  by: 'scheduler',
  verb: 'create',
  resource: 'pods',
  key: 'default/web',
  after: { metadata },
  revision: 7,
};
const newChecks = () => new WriteChecks((name) => name === 'node-1');

describe('nonsense is noticed when it is written', () => {
  it('an object without a resourceVersion', () => {
    const after = { metadata: { name: 'web', uid: 'a' } };
    expect(newChecks().find([{ ...write, after, revision: Number.NaN }])).toEqual({
      component: 'apiserver',
      error: expect.stringContaining('without a name, uid or resourceVersion'),
      request: 'create pods default/web',
    });
  });

  it('a revision that was there before', () => {
    const checks = newChecks();
    expect(checks.find([write])).toBeUndefined();
    expect(checks.find([write])).toMatchObject({ component: 'etcd' });
  });

  it('a Pod on a node that does not exist', () => {
    const bind = (nodeName: string): Write[] => [
      {
        ...write,
        verb: 'bind',
        after: { metadata, spec: { nodeName } } as Write['after'] & object,
      },
    ];
    expect(newChecks().find(bind('node-1'))).toBeUndefined();
    expect(newChecks().find(bind('node-9'))).toMatchObject({ component: 'scheduler' });
  });
});
