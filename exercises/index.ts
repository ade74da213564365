// The public API for finding exercises and reading their files.

export {
  type Exercise,
  listLessonSimulations,
  publicFiles,
  readCatalog,
  type SimulationOwner,
  secretFiles,
} from './catalog.ts';
export {
  finalProject,
  firstOutageId,
  primerId,
  realApiserverLessonId,
  storyId,
} from './course-ids.ts';
export {
  type CoursePath,
  coursePath,
  type MilestoneDefinition,
} from './course-path.ts';
export { isBuiltIn, toWarning, warnIfCustom } from './custom-content.ts';
export type { ExerciseMetadata } from './exercise-metadata.ts';
export { type Guide, guideSections, listExercisesWithGuide, readGuide } from './guide.ts';
export { type HintLadder, parseHints, readHints } from './hints.ts';
export { resolveGroup, resolveGroupKeys, resolveGroups } from './renamed-groups.ts';
export {
  hashOriginal,
  listLanguages,
  parseStamp,
  readTextFile,
  readTranslation,
  type TextFile,
} from './translations.ts';
export {
  AuthorError,
  AuthorWarning,
  hasErrors,
  parseContentJson,
  StaleError,
  validateContent,
} from './validate-content.ts';
