import { escapeControlChars } from '../../../text/index.ts';
import { t } from '../../../text/messages.ts';

/**
 * The file that `course hand-in` adds to its archive. Its "From:" line, the signature, names the
 * author.
 */
export const handInFileName = 'hand-in.txt';

/** Longer signatures are truncated to this many characters. */
export const maxSignatureLength = 200;

/** Formats the line that names a submission's author. */
export function formatSignature(from: string): string {
  return t('From: {name}', { name: from });
}

/** Returns the author named in a hand-in.txt, or undefined if the line is missing. */
export function parseSignature(content: Buffer): string | undefined {
  const [, from] = /^From: (.*\S)/m.exec(content.toString()) ?? [];
  return from && escapeControlChars(from.slice(0, maxSignatureLength));
}

/** The line that marks a signature as left over from other work, maybe with another team. */
export const rememberedSignatureLine = 'Signature: remembered from an earlier hand-in';

/** Returns whether a hand-in.txt has that line. */
export function hasRememberedSignature(content: Buffer): boolean {
  return content.toString().split(/\r?\n/).includes(rememberedSignatureLine);
}

/** Returns the date and time in a hand-in.txt's "Created" line, as written. */
export function findCreatedText(content: Buffer): string | undefined {
  return /^Created (.{1,60}) with course version/m.exec(content.toString())?.[1];
}

/** Returns the title of the assignment that a hand-in.txt was written for, if it names one. */
export function parseAssignmentTitle(content: Buffer): string | undefined {
  return /^(.{1,200}): your submission\r?\n/.exec(content.toString())?.[1];
}

/** Lists the names that were given to `hand-in` for this assignment, rather than an earlier one. */
export function listNewSignatures(contents: {
  readonly signatures: ReadonlySet<string>;
  readonly rememberedSignatures: ReadonlySet<string>;
}): string[] {
  return [...contents.signatures.difference(contents.rememberedSignatures)];
}
