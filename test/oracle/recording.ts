import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { applyChanges, type Changes, findChanges, readPath } from './changes.ts';
import { generateCases } from './generate-cases.ts';
import type { NormalizedResponse } from './normalize-response.ts';
import { oracleFolder, type Subject } from './subject.ts';

/** One server's responses, keyed by case name. */
export type ResponsesByCase = ReadonlyMap<string, NormalizedResponse>;

/**
 * The cases that send the manifest unchanged. Other responses' objects are stored as diffs against
 * theirs.
 */
export const baseCases = ['create', 'update', 'status'];

/**
 * A response as stored in a recording. `like` names a base case, and `but` holds the changes to its
 * object.
 */
type RecordedResponse = NormalizedResponse & { readonly like?: string; readonly but?: Changes };

const getRecordingPath = ({ name }: Subject) => `${oracleFolder}/recordings/${name}.txt`;

/**
 * Returns a recording's first line. It contains a hash of the subject and its case names, to detect
 * stale recordings.
 */
function formatHeading(subject: Subject): string {
  const fingerprint = JSON.stringify([subject, [...generateCases(subject).keys()]]);
  return `# kube-apiserver's answers to ${createHash('sha256').update(fingerprint).digest('hex').slice(0, 12)}`;
}

/** Writes one line per case: its name, a tab, and the response. */
export function writeRecording(subject: Subject, responses: ResponsesByCase): void {
  const bases = new Map<string, unknown>();
  const lines = [...responses].map(([name, response]) => {
    const line = `${name}\t${JSON.stringify(toShortestForm(response, bases))}`;
    if (baseCases.includes(name)) bases.set(name, response.object);
    return line;
  });
  writeFileSync(getRecordingPath(subject), `${[formatHeading(subject), ...lines].join('\n')}\n`);
}

function toShortestForm(
  response: NormalizedResponse,
  bases: ReadonlyMap<string, unknown>,
): RecordedResponse {
  const { object, ...rest } = response;
  const lines = [...bases]
    .filter(([, base]) => object && readPath(base, 'kind') === readPath(object, 'kind'))
    .map(([like, base]) => ({ ...rest, like, but: findChanges(base, object) }));
  const sizeOf = (line: RecordedResponse) => JSON.stringify(line).length;
  return [response, ...lines].sort((a, b) => sizeOf(a) - sizeOf(b))[0]!;
}

export function readRecording(subject: Subject): ResponsesByCase {
  const file = getRecordingPath(subject);
  const [heading, ...lines] = existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : [];
  if (heading !== formatHeading(subject))
    throw new Error(
      `${file} is missing, or older than its subject. Run: npm run oracle -- --record ${subject.name}`,
    );
  const responses = new Map<string, NormalizedResponse>();
  for (const [name = '', text = ''] of lines.map((line) => line.split('\t'))) {
    const { like, but, ...response }: RecordedResponse = JSON.parse(text);
    const object = like && { object: applyChanges(responses.get(like)?.object, but) };
    responses.set(name, { ...response, ...object });
  }
  return responses;
}
