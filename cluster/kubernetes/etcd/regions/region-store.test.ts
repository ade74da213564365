import { it } from 'vitest';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { expectSameAnswers } from '../testing/reopen-at-random.ts';

it.each([2, 5, 256])(
  'a store of regions with up to %i versions answers like a single one, also when it is saved and opened again',
  (mostVersions) => expectSameAnswers(MvccStore, mostVersions),
);
