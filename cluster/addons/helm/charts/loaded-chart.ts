import type { JsonObject } from 'course/kit';

/** A Helm chart with all its files read into memory. */
export interface LoadedChart {
  readonly name: string;
  readonly version: string;
  /** The contents of Chart.yaml. */
  readonly metadata: JsonObject;
  readonly values: JsonObject;
  /**
   * The files in `templates/`, keyed by their path in the chart, such as `templates/service.yaml`.
   */
  readonly templates: ReadonlyMap<string, string>;
  readonly subcharts: readonly LoadedChart[];
}
