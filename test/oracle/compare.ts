import { findChanges, readPath } from './changes.ts';
import type { NormalizedResponse } from './normalize-response.ts';
import { baseCases, type ResponsesByCase } from './recording.ts';

/**
 * The ways in which two responses can differ, most severe first. The keys are matched by meant.yaml
 * and `--kind`. `taken` means accepted.
 */
export const differenceKinds = {
  taken: 'invalid, but taken',
  refused: 'valid, but refused',
  object: 'another object',
  code: 'another code or reason',
  fields: 'other fields',
  message: 'another message',
  order: 'the same errors in another order',
  help: 'the same message, with more after it',
  warnings: 'other warnings',
} as const;

export type DifferenceKind = keyof typeof differenceKinds;

export interface Difference {
  readonly subject: string;
  readonly request: string;
  readonly kind: DifferenceKind;
  readonly real: string;
  readonly ours: string;
}

type Mismatch = Pick<Difference, 'kind' | 'real' | 'ours'>;

/**
 * Lists the differences between two sets of responses. Object and warning differences in a base
 * case are reported once, not repeated for every other case.
 */
export function findDifferences(
  subject: string,
  real: ResponsesByCase,
  ours: ResponsesByCase,
): Difference[] {
  const reported = new Set<string>();
  return [...ours].flatMap(([request, response]) => {
    const mismatches = compareResponses(real.get(request)!, response).filter(
      (each) => !reported.has(JSON.stringify(each)),
    );
    for (const each of baseCases.includes(request) ? mismatches : []) {
      if (each.kind === 'object' || each.kind === 'warnings') reported.add(JSON.stringify(each));
    }
    return mismatches.map((each) => ({ subject, request, ...each }));
  });
}

const isAccepted = ({ code }: NormalizedResponse) => code >= 200 && code < 300;
const summarize = ({ code, reason, message }: NormalizedResponse) =>
  [code, reason, message].filter((part) => part !== undefined).join(' ');

function compareResponses(real: NormalizedResponse, ours: NormalizedResponse): Mismatch[] {
  const kind = findKind(real, ours);
  const overall = kind ? [{ kind, real: summarize(real), ours: summarize(ours) }] : [];
  if (isAccepted(real) !== isAccepted(ours)) return overall;
  return [...overall, ...compareObjects(real.object, ours.object), ...compareWarnings(real, ours)];
}

/**
 * Deduplicates, because the real server reports a field twice when two of its checks enforce the
 * same rule.
 */
const listFields = ({ fields }: NormalizedResponse) => [...new Set(fields)].join();

function findKind(real: NormalizedResponse, ours: NormalizedResponse): DifferenceKind | undefined {
  if (isAccepted(real) !== isAccepted(ours)) return isAccepted(ours) ? 'taken' : 'refused';
  if (real.code !== ours.code || real.reason !== ours.reason) return 'code';
  if (listFields(real) !== listFields(ours)) return 'fields';
  const [expected = '', actual = ''] = [real.message, ours.message];
  if (expected === actual) return undefined;
  if (actual.startsWith(expected)) return 'help';
  const sortWords = (text: string) => `${text.split(/[\s,[\]]+/).sort()}`;
  return sortWords(expected) === sortWords(actual) ? 'order' : 'message';
}

function compareObjects(real: unknown, ours: unknown): Mismatch[] {
  const realKind = readPath(real, 'kind');
  const ourKind = readPath(ours, 'kind');
  const paths = realKind === ourKind ? Object.keys(findChanges(real, ours)) : ['kind'];
  const show = (object: unknown, path: string) =>
    `${path}: ${JSON.stringify(readPath(object, path)) ?? 'absent'}`;
  return paths.map((path) => ({ kind: 'object', real: show(real, path), ours: show(ours, path) }));
}

function compareWarnings(
  { warnings: real = [] }: NormalizedResponse,
  { warnings: ours = [] }: NormalizedResponse,
): Mismatch[] {
  const kind = 'warnings';
  return [
    ...real.filter((text) => !ours.includes(text)).map((text) => ({ real: text, ours: 'none' })),
    ...ours.filter((text) => !real.includes(text)).map((text) => ({ real: 'none', ours: text })),
  ].map((texts) => ({ kind, ...texts }));
}
