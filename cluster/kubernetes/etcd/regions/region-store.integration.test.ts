import { it } from 'vitest';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { expectSameAsSingleStore } from '../testing/compare-stores.ts';

it.each([2, 5, 256])(
  'behaves like a single store with up to %i versions per region, even when saved and reopened',
  (maxVersions) => expectSameAsSingleStore(MvccStore, maxVersions),
);
