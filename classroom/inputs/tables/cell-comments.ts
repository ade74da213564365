import { decodeText, joinRuns, parseRichText } from './rich-text.ts';
import { attribute, contentOf, elements, listContents } from './sheet-xml.ts';
import { type Parts, readLinkedPart } from './workbook-parts.ts';

/** A note, or one message of a comment thread. */
export interface CellComment {
  readonly address: string;
  readonly text: string;
}

/** Reads the notes and threaded comments of a worksheet, without the names of their authors. */
export function readComments(parts: Parts, sheetPath: string): CellComment[] {
  const threads = parseThreads(readLinkedPart(parts, sheetPath, 'threadedComment'));
  const threaded = new Set(threads.map(({ address }) => address));
  // Excel also stores each thread as a note, for older applications.
  const notes = parseNotes(readLinkedPart(parts, sheetPath, 'comments')).filter(
    ({ address }) => !threaded.has(address),
  );
  return [...threads, ...notes].filter(({ text }) => text !== '');
}

function parseThreads(xml: string): CellComment[] {
  return [...xml.matchAll(elements('threadedComment'))].map(([, , attributes, content = '']) => ({
    address: attribute(attributes!, 'ref') ?? '',
    text: decodeText(contentOf(content, 'text') ?? '').trim(),
  }));
}

function parseNotes(xml: string): CellComment[] {
  const authors = listContents(xml, 'author').map(decodeText);
  return [...xml.matchAll(elements('comment'))].map(([, , attributes, content = '']) => {
    const text = joinRuns(parseRichText(content)).trim();
    const prefix = `${authors[Number(attribute(attributes!, 'authorId'))]}:`;
    return {
      address: attribute(attributes!, 'ref') ?? '',
      text: text.startsWith(prefix) ? text.slice(prefix.length).trim() : text,
    };
  });
}
