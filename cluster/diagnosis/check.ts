import type { PartName } from '#cluster';
import type { DiagnosisCluster } from './diagnosis-cluster.ts';

/** Something that every correct cluster does. */
export interface Check {
  /** A whole sentence: `A Deployment has as many Pods as it wants.` */
  readonly name: string;
  /** The part that is to blame most of the time, so that it is tried first. */
  readonly suspect: PartName;
  /** Uses the cluster as a client does. Throws Surprise. */
  readonly look: (cluster: DiagnosisCluster) => Promise<void>;
}
