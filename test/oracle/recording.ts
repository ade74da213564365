import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Answer } from './answer.ts';
import { applyChanges, type Changes, findChanges, readPath } from './changes.ts';
import { makeCases } from './make-cases.ts';
import { oracleFolder, type Subject } from './subject.ts';

/** The answers of one server by the names of the cases. */
export type Answers = ReadonlyMap<string, Answer>;

/** The cases that change nothing. The objects of other answers are written as changes of theirs. */
export const baseCases = ['create', 'update', 'status'];

/** An answer as it is written. */
type Line = Answer & { readonly like?: string; readonly but?: Changes };

const fileOf = ({ name }: Subject) => `${oracleFolder}/recordings/${name}.txt`;

function writeHeading(subject: Subject): string {
  const asked = JSON.stringify([subject, [...makeCases(subject).keys()]]);
  return `# kube-apiserver's answers to ${createHash('sha256').update(asked).digest('hex').slice(0, 12)}`;
}

/** Writes a line for each case: its name, a tab, and the answer. */
export function writeRecording(subject: Subject, answers: Answers): void {
  const bases = new Map<string, unknown>();
  const lines = [...answers].map(([name, answer]) => {
    const line = `${name}\t${JSON.stringify(shorten(answer, bases))}`;
    if (baseCases.includes(name)) bases.set(name, answer.object);
    return line;
  });
  writeFileSync(fileOf(subject), `${[writeHeading(subject), ...lines].join('\n')}\n`);
}

function shorten(answer: Answer, bases: ReadonlyMap<string, unknown>): Line {
  const { object, ...rest } = answer;
  const lines = [...bases]
    .filter(([, base]) => object && readPath(base, 'kind') === readPath(object, 'kind'))
    .map(([like, base]) => ({ ...rest, like, but: findChanges(base, object) }));
  const sizeOf = (line: Line) => JSON.stringify(line).length;
  return [answer, ...lines].sort((a, b) => sizeOf(a) - sizeOf(b))[0]!;
}

export function readRecording(subject: Subject): Answers {
  const file = fileOf(subject);
  const [heading, ...lines] = existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : [];
  if (heading !== writeHeading(subject))
    throw new Error(
      `${file} is missing, or older than its subject. Run: npm run oracle -- --record ${subject.name}`,
    );
  const answers = new Map<string, Answer>();
  for (const [name = '', text = ''] of lines.map((line) => line.split('\t'))) {
    const { like, but, ...answer }: Line = JSON.parse(text);
    const object = like && { object: applyChanges(answers.get(like)?.object, but) };
    answers.set(name, { ...answer, ...object });
  }
  return answers;
}
