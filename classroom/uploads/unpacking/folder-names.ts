import { mentions, removeKeywords } from '../../inputs/assignment/vocabulary.ts';
import { getNameWords } from '../../inputs/common/name-words.ts';

/** A `team` shares its work and a `section` doesn't. A `group` can be either. */
export type FolderKind = 'team' | 'group' | 'section';

/** Classifies a folder name such as "Team 4", "Gruppe 3" or "Tutorial B". */
export function classifyFolder(name: string): FolderKind | undefined {
  // Ignore plurals, which are folders of teams or Microsoft Teams exports. A "lab group" is often a
  // pair.
  const words = name.replace(/teams|groups|gruppen(?![a-z])|lab(?=[\s_-]*group)/gi, '');
  if (mentions(words, 'team')) return 'team';
  if (mentions(words, 'section', 'lab') || words.includes('班')) return 'section';
  return mentions(words, 'group') ? 'group' : undefined;
}

const fillerWords = /^(?:work|submitted|uploads?|hand|handed|ins?|days?|rendus?|en|con|作业|提出)$/;

/** Checks that a name only says when or where work was submitted, unlike "Ben late" or "Tuttle". */
export function isSortingFolder(name: string): boolean {
  const topics = ['onTime', 'late', 'extension', 'sorting', 'section', 'lab'] as const;
  const rest = getNameWords(removeKeywords(name, ...topics));
  if ((classifyFolder(name) ?? 'section') !== 'section') return false;
  return mentions(name, ...topics) && rest.every((word) => fillerWords.test(word));
}
