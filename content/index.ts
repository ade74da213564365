// The public API for reading and typesetting lessons.

export { components, getComponentIndex, warmUpId } from './components.ts';
export { type CourseText, findEarlyTerms } from './early-terms.ts';
export { findLesson } from './find-lesson.ts';
export { formatNotice } from './format-notice.ts';
export { type Glossary, type GlossaryEntry, readGlossary } from './glossary.ts';
export { listTopics, selectTopic } from './goal-topics.ts';
export { checkGuessableQuizzes } from './guessable-quizzes.ts';
export {
  importGlossary,
  importHighlighter,
  importLessonHeads,
  importLessons,
  importWording,
} from './lazy.ts';
export {
  type Choice,
  type Experiment,
  type Lesson,
  type LessonBlock,
  type LessonHead,
  listBugQuestions,
  listCheckpointQuestions,
  listExperimentInputs,
  listQuestions,
  moreTitle,
  type Question,
  type SimulationBlock,
  type Task,
  type TryStep,
} from './lesson.ts';
export {
  addGoalNotice,
  getGoalLifetime,
  getGoalStage,
  getModelSolution,
  hasStages,
  labelMissing,
} from './lesson-goals.ts';
export { readLessonHeads } from './lesson-heads.ts';
export { checkLessonSize } from './lesson-size.ts';
export { readLesson, readLessons } from './lessons.ts';
export { lex } from './markdown/markdown.ts';
export { formatLesson } from './print/format-lesson.ts';
export {
  formatChoiceFeedback,
  formatQuestion,
  formatQuiz,
  formatQuizAnswers,
  getChoiceLetter,
} from './print/format-quiz.ts';
export { readIndexedHeads } from './read-indexed-heads.ts';
export { readMessages } from './read-messages.ts';
export { readWording } from './read-wording.ts';
export { formatHeading } from './standard-headings.ts';
export { checkMessages, findMissingMessages } from './translations/check-messages.ts';
export { checkTranslationFile, checkTranslations } from './translations/check-translations.ts';
export { extractMessages } from './translations/extract-messages.ts';
export type { Block } from './typeset/block.ts';
export { type ListItem, toneLabels } from './typeset/block.ts';
export { breakCommand, breakOutsideQuotes } from './typeset/break-command.ts';
export { experimentBlocks } from './typeset/experiment-blocks.ts';
export { highlight } from './typeset/highlight.ts';
export { lessonBlocks } from './typeset/lesson-blocks.ts';
export { inlineMarkdown, parseMarkdown } from './typeset/parse.ts';
export { withTranslationNotice } from './typeset/translation-notice.ts';
export { typeset, typesetAll } from './typeset/typeset.ts';
export { createPrintOptions, type TypesetOptions } from './typeset/typeset-options.ts';
export { deferBackgroundOutput } from './typeset/typeset-try.ts';
export type { Wording } from './wording.ts';
