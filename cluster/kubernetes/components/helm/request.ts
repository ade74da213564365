import type { Chart, JsonObject, ReleaseObject, UpgradePlan } from 'course/kit';

/** Requests the values to render a chart with. */
export interface ValuesRequest {
  readonly about: 'values';
  readonly chart: Chart;
  /** The contents of the `--values` files, in order. */
  readonly files: readonly JsonObject[];
  /** The `--set` and `--set-string` arguments, in order. `asText` is true for `--set-string`. */
  readonly settings: readonly { readonly text: string; readonly asText: boolean }[];
}

/** Requests a plan for upgrading from the installed objects to the desired ones. */
export interface UpgradeRequest {
  readonly about: 'upgrade';
  readonly installed: readonly ReleaseObject[];
  readonly wanted: readonly ReleaseObject[];
}

/** A request from the course's install command to the Helm component. */
export type HelmRequest = ValuesRequest | UpgradeRequest;

/** The response to each type of request, keyed by `about`. */
export interface HelmResponses {
  /**
   * `given` holds the user's values, and `all` merges them over the charts' defaults. `refused` is
   * the error message for an invalid `--set`.
   */
  values: { readonly given: JsonObject; readonly all: JsonObject } | { readonly refused: string };
  upgrade: UpgradePlan;
}
