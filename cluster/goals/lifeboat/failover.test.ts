import { expect, it } from 'vitest';
import { checkTiming } from './failover.ts';

it.each([
  { tolerationSeconds: undefined, says: 'still be on its node after five minutes' },
  { tolerationSeconds: 300, says: 'still be on its node after five minutes' },
  { tolerationSeconds: 41, says: 'after 91 seconds of silence, which is too late' },
  { tolerationSeconds: 40, says: 'on time' },
  { tolerationSeconds: 10, says: 'on time' },
  { tolerationSeconds: 9, says: 'after 59 seconds of silence, which is too early' },
])('judges a toleration of $tolerationSeconds s', ({ tolerationSeconds, says }) => {
  const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds }];
  expect(checkTiming({ containers: [], tolerations }) ?? 'on time').toContain(says);
});
