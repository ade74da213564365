// How a file follows its stub from one release to the next. `course update` applies these changes,
// and a class has to recognize them, because they aren't a student's work.

export { findEqualStub, findOrigin } from './find-origin.ts';
export { isSameStub } from './is-same-stub.ts';
export { mergeStub } from './merge-stub.ts';
export * from './stub-history.ts';
export { countStudentLines, findStudentLines } from './student-lines.ts';
export type { LineRange } from './three-way-merge.ts';
