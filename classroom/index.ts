// The classroom's public API.

export type { Findings } from './authors/read-class/findings.ts';
export type { Preview } from './authors/read-class/preview.ts';
export type { CourseClass } from './commands/class.ts';
export type { ClassRun } from './commands/class-run.ts';
export type { MergeReport } from './commands/merge/class-merge.ts';
export { termFormats } from './commands/term/formats.ts';
export { parsePoints } from './commands/term/parse-mark.ts';
export type { TermRequest } from './commands/term/summarize-term.ts';
export type { Assignment } from './inputs/assignment/assignment.ts';
export { formatDateTime } from './inputs/assignment/format-date-time.ts';
export { computeLateness } from './inputs/assignment/late-policy.ts';
export { formatLearnerName, formatLearners } from './inputs/assignment/learner-name.ts';
export { isProject, projectExercise } from './inputs/assignment/project.ts';
export { ClassInputError, NoClassError } from './inputs/common/class-input-error.ts';
export { fillOutOption, formatOutOption } from './inputs/common/out-option.ts';
export { preparePrivateFile } from './inputs/common/private-files.ts';
export { readInputBytes } from './inputs/common/read-input-bytes.ts';
export { isXlsx } from './inputs/tables/file-format.ts';
export * from './lazy.ts';
export { archiveFormats, type ExportFormat, exportFormats } from './outputs/export/formats.ts';
export type { EarlyRequest } from './points/adjustments/early-requests.ts';
export type { Recipients } from './points/adjustments/recipients.ts';
export type { GradeChange } from './points/gradebook/changes.ts';
export { findOverride, getCell } from './points/gradebook/get-cell.ts';
export type { Gradebook, GradebookRow } from './points/gradebook/gradebook.ts';
export type { Penalties, Penalty } from './points/gradebook/penalties.ts';
export { roundPoints, scalePoints } from './points/gradebook/points.ts';
export { graderVersion } from './results/grading/grader-version.ts';
export type { RunRequest } from './results/setup/run-request.ts';
export type { ClassProgress } from './store/job-queue.ts';
export type { ClassStatus } from './store/postgres/class-status.ts';
export { validatePath } from './uploads/unpacking/classify-path.ts';
export { formatGoalReport, type GoalReport } from './uploads/unpacking/goal-report.ts';
export {
  isBinary,
  isUntouchedProject,
  maxProjectFileBytes,
  maxProjectFiles,
} from './uploads/unpacking/project-files.ts';
export {
  formatGradingInputs,
  formatScores,
  type HandInScore,
  parseRecordedScores,
} from './uploads/unpacking/recorded-scores.ts';
export {
  formatSignature,
  handInFileName,
  maxSignatureLength,
  parseSignature,
  rememberedSignatureLine,
} from './uploads/unpacking/signature.ts';
