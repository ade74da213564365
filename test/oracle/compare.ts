import type { Answer } from './answer.ts';
import { findChanges, readPath } from './changes.ts';
import { type Answers, baseCases } from './recording.ts';

/** How two answers can differ, the worst first. */
export const kinds = {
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

export type Kind = keyof typeof kinds;

export interface Difference {
  readonly subject: string;
  readonly request: string;
  readonly kind: Kind;
  readonly real: string;
  readonly ours: string;
}

type Found = Pick<Difference, 'kind' | 'real' | 'ours'>;

/** A difference of the objects of a case that changes nothing is told once, and not for each case. */
export function compare(subject: string, real: Answers, ours: Answers): Difference[] {
  const told = new Set<string>();
  return [...ours].flatMap(([request, answer]) => {
    const found = compareAnswers(real.get(request)!, answer).filter(
      (each) => !told.has(JSON.stringify(each)),
    );
    for (const each of baseCases.includes(request) ? found : [])
      if (each.kind === 'object' || each.kind === 'warnings') told.add(JSON.stringify(each));
    return found.map((each) => ({ subject, request, ...each }));
  });
}

const isTaken = ({ code }: Answer) => code >= 200 && code < 300;
const describe = ({ code, reason, message }: Answer) =>
  [code, reason, message].filter((part) => part !== undefined).join(' ');

function compareAnswers(real: Answer, ours: Answer): Found[] {
  const kind = findKind(real, ours);
  const whole = kind ? [{ kind, real: describe(real), ours: describe(ours) }] : [];
  if (isTaken(real) !== isTaken(ours)) return whole;
  return [...whole, ...compareObjects(real.object, ours.object), ...compareWarnings(real, ours)];
}

/** The real server names a field twice when two of its checks have the same rule. */
const listFields = ({ fields }: Answer) => [...new Set(fields)].join();

function findKind(real: Answer, ours: Answer): Kind | undefined {
  if (isTaken(real) !== isTaken(ours)) return isTaken(ours) ? 'taken' : 'refused';
  if (real.code !== ours.code || real.reason !== ours.reason) return 'code';
  if (listFields(real) !== listFields(ours)) return 'fields';
  const [wanted = '', given = ''] = [real.message, ours.message];
  if (wanted === given) return undefined;
  if (given.startsWith(wanted)) return 'help';
  const sortWords = (text: string) => `${text.split(/[\s,[\]]+/).sort()}`;
  return sortWords(wanted) === sortWords(given) ? 'order' : 'message';
}

function compareObjects(real: unknown, ours: unknown): Found[] {
  const [realKind, ourKind] = [readPath(real, 'kind'), readPath(ours, 'kind')];
  const paths = realKind === ourKind ? Object.keys(findChanges(real, ours)) : ['kind'];
  const show = (object: unknown, path: string) =>
    `${path}: ${JSON.stringify(readPath(object, path)) ?? 'absent'}`;
  return paths.map((path) => ({ kind: 'object', real: show(real, path), ours: show(ours, path) }));
}

function compareWarnings(
  { warnings: real = [] }: Answer,
  { warnings: ours = [] }: Answer,
): Found[] {
  const kind = 'warnings';
  return [
    ...real.filter((text) => !ours.includes(text)).map((text) => ({ real: text, ours: 'none' })),
    ...ours.filter((text) => !real.includes(text)).map((text) => ({ real: 'none', ours: text })),
  ].map((texts) => ({ kind, ...texts }));
}
