import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { MultiVersionStore } from 'course/kit';
import { expect, it } from 'vitest';
import { expectSameAnswers } from './testing/reopen-at-random.ts';

const folder = join(import.meta.dirname, '../../../grader/answer-keys/etcd/mvcc-store/accepted');

it.each(readdirSync(folder))(
  'etcd can go on after a restart with any solution: %s',
  async (file) => {
    const part = (await import(join(folder, file))) as { MvccStore: new () => MultiVersionStore };
    expect(part.MvccStore).toBeDefined();
    expectSameAnswers(part.MvccStore, 4);
  },
);
