import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { MultiVersionStore } from 'course/kit';
import { expect, it, vi } from 'vitest';
import { narrowExports } from '../../../grader/boundary/declared/narrow-exports.ts';
import { declaredTypes } from '../../../grader/hosting.ts';
import { splitCases } from '../../../test/support/nightly.ts';
import { expectSameAsSingleStore } from './testing/compare-stores.ts';

const folder = join(import.meta.dirname, '../../../grader/answer-keys/etcd/mvcc-store/accepted');
const types = declaredTypes({
  dir: join(import.meta.dirname, '../../../exercises/etcd/mvcc-store'),
});

for (const [numRuns, tier] of splitCases([40, 300]))
  it.each(readdirSync(folder))(
    `restores etcd after a restart with the store solution %s, in ${numRuns} histories`,
    tier,
    async (file) => {
      // Solutions may log to the console.
      vi.spyOn(console, 'log').mockImplementation(() => {});
      const part = (await import(join(folder, file))) as { MvccStore: new () => MultiVersionStore };
      expect(part.MvccStore).toBeDefined();
      // Load the module the same way as the cluster does.
      await expectSameAsSingleStore(narrowExports(part, types).MvccStore, 4, numRuns);
    },
  );
