// The public API for finding exercises and reading their files.

export {
  type Exercise,
  publicFiles,
  readCatalog,
  type SimulationHome,
  secretFiles,
} from './catalog.ts';
export { AuthorError, checkJson, checkValue } from './checked.ts';
export type { ExerciseFacts } from './exercise-facts.ts';
export { type Guide, guideSections, listGuided, readGuide } from './guide.ts';
export { type HintLadder, parseHints, readHints } from './hints.ts';
export { resolveGroup, resolveGroupKeys, resolveGroups } from './renamed-groups.ts';
export { listLanguages, readTextFile } from './translations.ts';
