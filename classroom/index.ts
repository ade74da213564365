// The classroom's public API.

export type { EarlyRequest } from './adjustments/early-requests.ts';
export type { Recipients } from './adjustments/recipients.ts';
export type { Assignment } from './assignment/assignment.ts';
export { formatDateTime } from './assignment/format-date-time.ts';
export { computeLateness } from './assignment/late-policy.ts';
export { formatLearnerName, formatLearners } from './assignment/learner-name.ts';
export { isProject, projectExercise } from './assignment/project.ts';
export type { CourseClass } from './class.ts';
export type { ClassRun } from './class-run.ts';
export { ClassInputError, NoClassError } from './common/class-input-error.ts';
export { fillOutOption, formatOutOption } from './common/out-option.ts';
export { preparePrivateFile } from './common/private-files.ts';
export { readInputBytes } from './common/read-input-bytes.ts';
export { archiveFormats, type ExportFormat, exportFormats } from './export/formats.ts';
export type { GradeChange } from './gradebook/changes.ts';
export { findOverride, getCell } from './gradebook/get-cell.ts';
export type { Gradebook, GradebookRow } from './gradebook/gradebook.ts';
export type { Penalties, Penalty } from './gradebook/penalties.ts';
export { roundPoints, scalePoints } from './gradebook/points.ts';
export { graderVersion } from './grading/grader-version.ts';
export { validatePath } from './intake/classify-path.ts';
export { formatGoalReport, type GoalReport } from './intake/goal-report.ts';
export {
  isBinary,
  isUntouchedProject,
  maxProjectFileBytes,
  maxProjectFiles,
} from './intake/project-files.ts';
export {
  formatGradingInputs,
  formatScores,
  type HandInScore,
  parseRecordedScores,
} from './intake/recorded-scores.ts';
export {
  formatSignature,
  handInFileName,
  maxSignatureLength,
  parseSignature,
  rememberedSignatureLine,
} from './intake/signature.ts';
export * from './lazy.ts';
export type { MergeReport } from './merge/class-merge.ts';
export type { Findings } from './reading/findings.ts';
export type { Preview } from './reading/preview.ts';
export type { RunRequest } from './setup/run-request.ts';
export type { ClassProgress } from './store/job-queue.ts';
export type { ClassStatus } from './store/postgres/class-status.ts';
export { isXlsx } from './tables/file-format.ts';
export { termFormats } from './term/formats.ts';
export { parsePoints } from './term/parse-mark.ts';
export type { TermRequest } from './term/summarize-term.ts';
