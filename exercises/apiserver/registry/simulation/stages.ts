import { msg } from '#simulation';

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

/** Display these with `t`. */
export const stageNames: Readonly<Record<RequestStage, string>> = {
  authentication: msg('stage::authentication'),
  authorization: msg('stage::authorization'),
  reading: msg('stage::reading'),
  defaulting: msg('stage::defaulting'),
  admission: msg('stage::admission'),
  validation: msg('stage::validation'),
  writing: msg('stage::writing'),
};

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
