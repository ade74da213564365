import { expect, it } from 'vitest';
import { formatAge, formatHumanDuration } from './age.ts';

// Cases from apimachinery pkg/util/duration/duration_test.go, TestHumanDuration, plus the
// boundaries between them.
it.each([
  [0, '0s'],
  [1, '1s'],
  [119, '119s'],
  [120, '2m'],
  [121, '2m1s'],
  [599, '9m59s'],
  [600, '10m'],
  [179 * 60 + 59, '179m'],
  [180 * 60, '3h'],
  [7 * 3600 + 59 * 60, '7h59m'],
  [8 * 3600, '8h'],
  [47 * 3600 + 59 * 60, '47h'],
  [48 * 3600, '2d'],
  [49 * 3600, '2d1h'],
  [8 * 86400, '8d'],
  [729 * 86400, '729d'],
  [730 * 86400, '2y'],
  [731 * 86400, '2y1d'],
  [8 * 365 * 86400, '8y'],
])('formats %d seconds as %s', (seconds, text) => {
  expect(formatHumanDuration(seconds * 1000)).toBe(text);
});

it('formats a slightly negative duration as 0s, and a more negative one as invalid', () => {
  expect(formatHumanDuration(-1999)).toBe('0s');
  expect(formatHumanDuration(-2000)).toBe('<invalid>');
});

it('formats an age, or <unknown> if there is no timestamp', () => {
  expect(formatAge(undefined, 0)).toBe('<unknown>');
  expect(formatAge('2025-01-01T00:00:00Z', Date.UTC(2025, 0, 1, 0, 5))).toBe('5m');
});
