import type { ResultRecord } from './record.ts';

/** A part of the language that older versions of Node lack, and that `boundary/realm/polyfills/` cannot give them. */
interface Feature {
  readonly name: string;
  /** The first even version of Node that has it. */
  readonly since: number;
  /** Finds its use in a file's code, or in an error. */
  readonly use: RegExp;
}

const features: readonly Feature[] = [
  { name: 'JSON.rawJSON', since: 22, use: /\bJSON\.(rawJSON|isRawJSON)\(/ },
  {
    name: 'the transfer method of ArrayBuffer',
    since: 22,
    use: /([bB]uffer(\(\w*\))?\.transfer|\.transferToFixedLength)\(/,
  },
  {
    name: 'an inline regular expression flag such as (?i:...)',
    since: 24,
    use: /(?<!\\)\(\?([ims]+(-[ims]*)?|-[ims]+):/,
  },
  {
    name: 'a duplicate group name in a regular expression',
    since: 24,
    use: /\(\?<(\w+)>[^/"'`]{0,200}\|[^/"'`]{0,200}\(\?<\1>|\|.{0,400}Duplicate capture group name/,
  },
  { name: 'DisposableStack', since: 24, use: /\bnew (Async)?DisposableStack\b/ },
  { name: 'SuppressedError', since: 24, use: /\bSuppressedError is not defined/ },
  {
    name: 'a 16-bit float API such as Float16Array',
    since: 24,
    use: /\bFloat16Array[.(]|\bMath\.f16round\(|\.[gs]etFloat16\(/,
  },
  { name: 'Atomics.pause', since: 24, use: /\bAtomics\.pause\(/ },
  { name: 'Intl.DurationFormat', since: 24, use: /\bIntl\.DurationFormat\b/ },
  {
    name: 'a newer Intl.Locale method such as getWeekInfo',
    since: 24,
    use: /\.get(Calendars|Collations|HourCycles|NumberingSystems|TextInfo|TimeZones|WeekInfo) is not a function/,
  },
  {
    name: 'a Base64 or hex method of Uint8Array',
    since: 26,
    use: /\bUint8Array\.from(Base64|Hex)\(|\.(to|setFrom)(Base64|Hex) is not a function/,
  },
  { name: 'Temporal', since: 26, use: /\bTemporal\.[A-Z]\w+[.(]|\.toTemporalInstant\(/ },
];

/**
 * A file that fails, and uses what this Node lacks, can be right on a newer one. Its record then says so, and gives no verdict.
 * `code` is the JavaScript of the learner's files.
 */
export function blameOldNode(
  record: ResultRecord,
  code: readonly string[],
  version = process.versions.node,
): ResultRecord {
  if (record.status !== 'failed' && record.status !== 'timed-out') return record;
  const errors = record.tests.flatMap(({ message, received }) => [message, received ?? '']);
  const texts = [...code, record.problem?.message ?? '', ...errors];
  const lacking = features.findLast(
    ({ since, use }) =>
      Number.parseInt(version, 10) < since && texts.some((text) => use.test(text)),
  );
  if (!lacking) return record;
  const { name, since } = lacking;
  const message = `The file uses ${name}, which requires Node ${since}, but it was graded on Node ${version}. Avoid that feature, or grade with a newer version of Node: nvm install ${since}`;
  return {
    ...record,
    status: 'not-gradable',
    problem: { kind: 'old-node', message, at: record.problem?.at ?? null },
    points: 0,
    ...(record.groups && { groups: record.groups.map((group) => ({ ...group, earned: 0 })) }),
  };
}
