import type { ResultRecord } from './record.ts';

/**
 * A JavaScript feature that older Node versions lack and `boundary/realm/polyfills/` can't provide.
 */
interface Feature {
  readonly name: string;
  /** The first even-numbered Node version that has it. */
  readonly since: number;
  /** Detects its use in source code or in an error message. */
  readonly pattern: RegExp;
}

const features: readonly Feature[] = [
  { name: 'JSON.rawJSON', since: 22, pattern: /\bJSON\.(rawJSON|isRawJSON)\(/ },
  {
    name: 'the transfer method of ArrayBuffer',
    since: 22,
    pattern: /([bB]uffer(\(\w*\))?\.transfer|\.transferToFixedLength)\(/,
  },
  {
    name: 'an inline regular expression flag such as (?i:...)',
    since: 24,
    pattern: /(?<!\\)\(\?([ims]+(-[ims]*)?|-[ims]+):/,
  },
  {
    name: 'a duplicate group name in a regular expression',
    since: 24,
    pattern:
      /\(\?<(\w+)>[^/"'`]{0,200}\|[^/"'`]{0,200}\(\?<\1>|\|.{0,400}Duplicate capture group name/,
  },
  { name: 'DisposableStack', since: 24, pattern: /\bnew (Async)?DisposableStack\b/ },
  { name: 'SuppressedError', since: 24, pattern: /\bSuppressedError is not defined/ },
  {
    name: 'a 16-bit float API such as Float16Array',
    since: 24,
    pattern: /\bFloat16Array[.(]|\bMath\.f16round\(|\.[gs]etFloat16\(/,
  },
  { name: 'Atomics.pause', since: 24, pattern: /\bAtomics\.pause\(/ },
  { name: 'Intl.DurationFormat', since: 24, pattern: /\bIntl\.DurationFormat\b/ },
  {
    name: 'a newer Intl.Locale method such as getWeekInfo',
    since: 24,
    pattern:
      /\.get(Calendars|Collations|HourCycles|NumberingSystems|TextInfo|TimeZones|WeekInfo) is not a function/,
  },
  {
    name: 'a Base64 or hex method of Uint8Array',
    since: 26,
    pattern: /\bUint8Array\.from(Base64|Hex)\(|\.(to|setFrom)(Base64|Hex) is not a function/,
  },
  { name: 'Temporal', since: 26, pattern: /\bTemporal\.[A-Z]\w+[.(]|\.toTemporalInstant\(/ },
];

/**
 * Marks a failed record as not gradable if the file uses a feature that this Node version lacks,
 * because it may be correct on a newer one. `code` is the compiled JavaScript of the learner's
 * files.
 */
export function blameOldNode(
  record: ResultRecord,
  code: readonly string[],
  version = process.versions.node,
): ResultRecord {
  if (record.status !== 'failed' && record.status !== 'timed-out') return record;
  const errors = record.tests.flatMap(({ message, received }) => [message, received ?? '']);
  const texts = [...code, record.problem?.message ?? '', ...errors];
  const missingFeature = features.findLast(
    ({ since, pattern }) =>
      Number.parseInt(version, 10) < since && texts.some((text) => pattern.test(text)),
  );
  if (!missingFeature) return record;
  const { name, since } = missingFeature;
  const message = `The file uses ${name}, which requires Node ${since}, but it was graded on Node ${version}. Avoid that feature, or grade with a newer version of Node: nvm install ${since}`;
  return {
    ...record,
    status: 'not-gradable',
    problem: { kind: 'old-node', message, at: record.problem?.at ?? null },
    points: 0,
    ...(record.groups && { groups: record.groups.map((group) => ({ ...group, earned: 0 })) }),
  };
}
