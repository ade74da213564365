import { expect, it } from 'vitest';
import { plainText } from '../../../../../text/line.ts';
import type { ClusterView } from '../../../ports.ts';
import { logRows } from './log-rows.ts';

it('the "only you and your code" filter includes files that never call the apiserver', () => {
  const calls = { 'etcd/mvcc-store': 40, 'etcd/watch': 12 };
  const happenings: ClusterView['happenings'] = [{ at: 0, kind: 'work', component: 'etcd', calls }];
  const draw = (onlyMine: boolean) =>
    logRows({ happenings } as ClusterView, { onlyMine, showsAll: false }).map((row) =>
      plainText(row.draw(60)),
    );
  expect(draw(true)).toEqual([
    'your etcd                  Calls: mvcc-store 40',
    'your etcd                  Calls: watch 12',
  ]);
  expect(draw(false)).toEqual([]);
});

it("lists a watched exercise's row last and hides rows from before it passed", () => {
  const happenings: ClusterView['happenings'] = [
    { at: 1, kind: 'work', component: 'etcd', calls: { 'etcd/lease': 1 } },
    { at: 6, kind: 'work', component: 'etcd', calls: { 'etcd/watch': 1, 'etcd/mvcc-store': 1 } },
  ];
  const filter = { onlyMine: true, showsAll: false, watched: { id: 'etcd/watch', since: 5 } };
  const rows = logRows({ happenings } as ClusterView, filter);
  expect(rows.map(({ exercise }) => exercise)).toEqual(['etcd/mvcc-store', 'etcd/watch']);
});
