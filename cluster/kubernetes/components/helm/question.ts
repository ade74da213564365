import type { Chart, JsonObject, ReleaseObject, UpgradePlan } from 'course/kit';

/** With which values is a chart rendered? */
export interface ValuesQuestion {
  readonly about: 'values';
  readonly chart: Chart;
  /** The files of `--values`, in their order. */
  readonly files: readonly JsonObject[];
  /** The texts of `--set` and `--set-string`, in their order. */
  readonly settings: readonly { readonly text: string; readonly asText: boolean }[];
}

/** What must an upgrade do? */
export interface UpgradeQuestion {
  readonly about: 'upgrade';
  readonly installed: readonly ReleaseObject[];
  readonly wanted: readonly ReleaseObject[];
}

/** What the course's install command asks. */
export type HelmQuestion = ValuesQuestion | UpgradeQuestion;

/** What each gives. */
export interface HelmAnswers {
  /** `given` are the user's own values, `all` has those of the charts below them. */
  values: { readonly given: JsonObject; readonly all: JsonObject } | { readonly refused: string };
  upgrade: UpgradePlan;
}
