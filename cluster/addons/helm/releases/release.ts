import type { JsonObject } from 'course/kit';
import type { LoadedChart } from '../charts/loaded-chart.ts';

/** One revision of a release, in Helm's storage format. Timestamps use RFC 3339. */
export interface Release {
  readonly name: string;
  readonly namespace: string;
  readonly version: number;
  readonly info: {
    readonly first_deployed: string;
    readonly last_deployed: string;
    readonly deleted: '';
    readonly description: string;
    readonly status: ReleaseStatus;
    readonly notes: string;
  };
  /** Helm also stores the templates, but we never need them again. */
  readonly chart: {
    readonly metadata: JsonObject;
    readonly values: JsonObject;
    readonly templates: readonly [];
  };
  /** The values supplied by the user. */
  readonly config: JsonObject;
  /** All rendered objects as YAML. */
  readonly manifest: string;
}

/** `superseded` means that a newer revision has replaced this one. */
type ReleaseStatus = 'deployed' | 'superseded' | 'failed';

/** The inputs for a new revision. */
export interface ReleaseOptions
  extends Pick<Release, 'name' | 'namespace' | 'config' | 'manifest'> {
  readonly revision: number;
  readonly notes: string;
  readonly chart: Pick<LoadedChart, 'metadata' | 'values'>;
  /** The `info` of an earlier revision, if there is one. */
  readonly first: Release['info'] | undefined;
}

/**
 * Creates the record of a revision that was just installed. With `errorMessage`, the revision is
 * marked as failed.
 */
export function createRelease(
  { revision, notes, chart, first, name, namespace, config, manifest }: ReleaseOptions,
  errorMessage?: string,
): Release {
  const now = new Date().toISOString();
  return {
    name,
    namespace,
    version: revision,
    config,
    manifest,
    info: {
      first_deployed: first?.first_deployed ?? now,
      last_deployed: now,
      deleted: '',
      description: errorMessage ?? (first ? 'Upgrade complete' : 'Install complete'),
      status: errorMessage === undefined ? 'deployed' : 'failed',
      notes,
    },
    chart: { metadata: chart.metadata, values: chart.values, templates: [] },
  };
}
