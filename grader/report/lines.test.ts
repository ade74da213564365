import { expect, it } from 'vitest';
import { createFakeRecord, createFakeTest } from '../verdict/testing/fake-record.ts';
import { formatLinesReport } from './lines.ts';

it('prints each diagnostic on one line with its location, like a compiler', () => {
  const failed = createFakeTest('Live', 'b', {
    status: 'failed',
    message: 'It threw\n  an error.',
    received: 'x',
    at: { file: 'etcd/watch.ts', line: 12, column: 5 },
  });
  const typeErrors = [{ at: { file: 'etcd/watch.ts', line: 3, column: 9 }, message: 'TS2322: no' }];
  const record = createFakeRecord({ tests: [createFakeTest('Replay', 'a'), failed], typeErrors });
  expect(formatLinesReport(record)).toBe(
    'etcd/watch.ts:12:5: error: Live: b. It threw an error.\netcd/watch.ts:3:9: warning: TS2322: no\n',
  );
});
