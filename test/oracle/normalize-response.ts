import { applyChanges, isTree, type Tree } from './changes.ts';
import type { Response } from './server.ts';

/** The parts of an apiserver response that the oracle compares, with run-specific values masked. */
export interface NormalizedResponse {
  readonly code: number;
  readonly reason?: string;
  /** The field paths in `details.causes`, sorted. */
  readonly fields?: readonly string[];
  readonly message?: string;
  readonly warnings?: readonly string[];
  /** The body of a successful response. */
  readonly object?: unknown;
}

/**
 * Values that vary between runs, and their placeholders. A value that appears in the subject itself
 * isn't masked.
 */
const volatilePatterns: readonly (readonly [RegExp, string])[] = [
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

const maxMessageLength = 1500;

/**
 * Reduces a response to its comparable parts. `sentText` is the text of everything that was sent,
 * and `ignore` lists paths to drop from the object.
 */
export function normalizeResponse(
  response: Response,
  sentText: string,
  ignore: readonly string[],
): NormalizedResponse {
  const { code } = response;
  const body = parseBody(maskVolatileValues(response.body, sentText));
  const quoted = maskVolatileValues(response.warning, sentText).match(
    /(?<=299 - )"(?:[^"\\]|\\.)*"/g,
  );
  const warnings = quoted && { warnings: quoted.map((text) => String(parseBody(text))) };
  if (code < 300) return { code, ...warnings, object: omitPaths(body, ignore) };
  const { reason, details, message = '' } = (isTree(body) ? body : { message: body }) as StatusBody;
  const fields = details?.causes?.flatMap(({ field }) => field ?? []).sort() ?? [];
  return {
    code,
    ...(reason && { reason }),
    ...(fields.length > 0 && { fields }),
    message: message.slice(0, maxMessageLength),
    ...warnings,
  };
}

interface StatusBody {
  readonly reason?: string;
  readonly message?: string;
  readonly details?: { readonly causes?: readonly { readonly field?: string }[] };
}

function maskVolatileValues(text: string, sentText: string): string {
  const shortened = text.replace(/([a-z0-9])\1{59,}/g, (run, char) => `<${run.length} ${char}>`);
  return volatilePatterns.reduce(
    (masked, [pattern, placeholder]) =>
      masked.replace(pattern, (match) => (wasSent(match, sentText) ? match : placeholder)),
    shortened,
  );
}

function wasSent(match: string, sentText: string): boolean {
  // Other numbers could appear in the sent text by coincidence.
  return /\D.|^3\d{4}$/.test(match) && sentText.includes(match);
}

/** Parses JSON, falling back to the trimmed text. */
export function parseBody(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text.trim();
  }
}

function omitPaths(body: unknown, paths: readonly string[]): unknown {
  if (!isTree(body)) return body;
  const rest: Tree = applyChanges(body, Object.fromEntries(paths.map((path) => [path, null])));
  if (Array.isArray(rest.items)) rest.items = rest.items.map((item) => omitPaths(item, paths));
  return JSON.parse(JSON.stringify(rest));
}
