import type { Exercise } from './catalog.ts';
import { readTextFile } from './translations.ts';
import { AuthorError } from './validate-content.ts';

/**
 * The hints for one group of tests: three to five Markdown levels, from a nudge to almost the
 * full code.
 */
export interface HintLadder {
  readonly group: string;
  readonly levels: readonly string[];
}

const minHints = 3;
const maxHints = 5;

/**
 * Reads an exercise's hints, one ladder per group, in the order of `points`. Throws AuthorError.
 */
export function readHints(exercise: Exercise, language?: string): HintLadder[] {
  const { text, path } = readTextFile(exercise, 'hints', language);
  const ladders = parseHints(text, path);
  return Object.keys(exercise.points).map((group) => findLadder(group, ladders, path));
}

/**
 * Parses a hints.md, in which each `## <group>` heading is followed by a numbered list. Throws
 * AuthorError.
 */
export function parseHints(text: string, path: string): HintLadder[] {
  const [, ...sections] = text.split(/^## /m);
  return sections.map((section) => {
    const end = section.indexOf('\n');
    const group = section.slice(0, end).trim();
    const levels = parseNumberedList(section.slice(end));
    if (levels.length < minHints || levels.length > maxHints)
      throw new AuthorError(
        path,
        `"## ${group}"`,
        `has ${levels.length} ${levels.length === 1 ? 'hint' : 'hints'}`,
        `write ${minHints} to ${maxHints} numbered items`,
      );
    return { group, levels };
  });
}

function findLadder(group: string, ladders: readonly HintLadder[], path: string): HintLadder {
  const matches = ladders.filter((ladder) => ladder.group === group);
  if (matches.length === 1) return matches[0]!;
  throw new AuthorError(
    path,
    `"## ${group}"`,
    matches.length ? 'appears twice' : 'is missing',
    'write one section for each group in exercise.json',
  );
}

/**
 * Splits a numbered list into items. Continuation lines are indented by three spaces, the width of
 * the number.
 */
function parseNumberedList(section: string): string[] {
  const [, ...items] = section.split(/^\d+\.[ \t]+/m);
  return items.map((item) => item.replace(/^ {1,3}/gm, '').trim());
}
