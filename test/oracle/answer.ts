import { applyChanges, isTree, type Tree } from './changes.ts';
import type { Response } from './server.ts';

/** What is compared of a response. */
export interface Answer {
  readonly code: number;
  readonly reason?: string;
  /** Those of the causes, sorted. */
  readonly fields?: readonly string[];
  readonly message?: string;
  readonly warnings?: readonly string[];
  /** The body of a success. */
  readonly object?: unknown;
}

/** What differs from run to run, unless the subject itself has said it. */
const passing: readonly (readonly [RegExp, string])[] = [
  [/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, '<uid>'],
  [/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, '<time>'],
  [/\b10\.96\.\d+\.\d+\b/g, '<address>'],
  [/(?<=[nN]odePort\\?": ?)3[0-2]\d{3}\b/g, '30000'],
  [/(?<=resourceVersion\\*": ?\\*"|ResourceVersion in record \()\d+/g, '<version>'],
  [/(?<="continue": ?")[^"]+/g, '<continue>'],
  [/\beyJ[\w-]+\.[\w-]+\.[\w-]+/g, '<token>'],
  [/(?<=kube-api-access-)[a-z0-9]{5}\b|(?<=generated-)[b-z2-9]{5}\b/g, '<random>'],
  [/\b0xc[0-9a-f]{9}\b/g, '<pointer>'],
  [/\u00a0/g, ' '],
];

const longestMessage = 1500;

/** `said` is the text of all that was sent, and `ignore` has paths of the object. */
export function readAnswer(response: Response, said: string, ignore: readonly string[]): Answer {
  const { code } = response;
  const body = parseBody(steady(response.body, said));
  const quoted = steady(response.warning, said).match(/(?<=299 - )"(?:[^"\\]|\\.)*"/g);
  const warnings = quoted && { warnings: quoted.map((text) => String(parseBody(text))) };
  if (code < 300) return { code, ...warnings, object: leaveOut(body, ignore) };
  const { reason, details, message = '' } = (isTree(body) ? body : { message: body }) as Refusal;
  const fields = details?.causes?.flatMap(({ field }) => field ?? []).sort() ?? [];
  return {
    code,
    ...(reason && { reason }),
    ...(fields.length > 0 && { fields }),
    message: message.slice(0, longestMessage),
    ...warnings,
  };
}

interface Refusal {
  readonly reason?: string;
  readonly message?: string;
  readonly details?: { readonly causes?: readonly { readonly field?: string }[] };
}

function steady(text: string, said: string): string {
  const shortened = text.replace(/([a-z0-9])\1{59,}/g, (run, one) => `<${run.length} ${one}>`);
  return passing.reduce(
    (at, [pattern, sign]) => at.replace(pattern, (found) => (isSaid(found, said) ? found : sign)),
    shortened,
  );
}

function isSaid(found: string, said: string): boolean {
  // Another number can be in a text by chance.
  return /\D.|^3\d{4}$/.test(found) && said.includes(found);
}

/** JSON, or else the text itself. */
export function parseBody(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text.trim();
  }
}

function leaveOut(body: unknown, paths: readonly string[]): unknown {
  if (!isTree(body)) return body;
  const rest: Tree = applyChanges(body, Object.fromEntries(paths.map((path) => [path, null])));
  if (Array.isArray(rest.items)) rest.items = rest.items.map((item) => leaveOut(item, paths));
  return JSON.parse(JSON.stringify(rest));
}
