import { expect, it } from 'vitest';
import { plainText } from '../../../../text/line.ts';
import type { ClusterView } from '../../../ports.ts';
import { logRows } from './log-rows.ts';

it('"only you and your code" shows files that never ask the apiserver', () => {
  const calls = { 'etcd/mvcc-store': 40, 'etcd/watch': 12 };
  const happenings: ClusterView['happenings'] = [{ at: 0, kind: 'work', component: 'etcd', calls }];
  const draw = (onlyMine: boolean) =>
    logRows({ happenings } as ClusterView, { onlyMine, all: false }).map((row) =>
      plainText(row.draw(60)),
    );
  expect(draw(true)).toEqual(['your etcd                  Calls: mvcc-store 40, watch 12']);
  expect(draw(false)).toEqual([]);
});
