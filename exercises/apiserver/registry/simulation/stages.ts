/** The stages that a request goes through, in the order of the picture. */
export const stages = [
  'authentication',
  'authorization',
  'reading',
  'defaulting',
  'admission',
  'validation',
  'writing',
] as const;
export type RequestStage = (typeof stages)[number];

/** The result of one stage: the request passed, was rejected, or has to be retried. */
export interface StageResult {
  readonly stage: RequestStage;
  readonly outcome: 'passed' | 'rejected' | 'retried';
  /** A short label for the picture. */
  readonly note: string;
  readonly sentence: string;
}

/** Creates the result of a stage that the request passed. */
export function passStage(stage: RequestStage, note: string, sentence: string): StageResult {
  return { stage, outcome: 'passed', note, sentence };
}
