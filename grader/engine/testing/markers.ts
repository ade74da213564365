import { hidden } from './fixture/grader/answer-keys/fixture/notebook/hidden.ts';

/** Strings that the fixture's suite only uses as expected values. */
export const hiddenMarkers: readonly string[] = Object.values(hidden);
