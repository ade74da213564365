import type { Check } from '../client/check.ts';
import type { ConformanceClient } from './conformance-client.ts';

/**
 * Something that a check requires of the host. `isolation` means sandboxed Pods (each Pod has its
 * own files, users and network), and the others are commands.
 */
export type HostRequirement = 'isolation' | 'bash' | 'ip' | 'script';

/** A check modeled on one of the Kubernetes conformance tests. */
export interface ConformanceCheck extends Check<ConformanceClient> {
  /**
   * Set if the check changes state that all namespaces share, such as nodes. No other check runs at
   * the same time.
   */
  readonly serial?: true;
  /** The check is skipped if the host lacks any of these. */
  readonly needs?: readonly HostRequirement[];
}

/** A conformance test that isn't run. These field names appear in `--json` output. */
export interface SkippedTest {
  readonly test: string;
  /** The reason shown to the user, such as `It sets a system-wide kernel parameter.` */
  readonly why: string;
  /**
   * Set if the test can never apply to a cluster whose Pods are processes. It doesn't count toward
   * the total.
   */
  readonly never?: true;
  /**
   * Set if the test has a check, but this host lacks its requirements. It doesn't count toward the
   * total.
   */
  readonly notHere?: true;
}

/** The conformance tests of one Kubernetes SIG (special interest group). */
export interface ConformanceArea {
  /** As it appears in upstream's test names, such as `sig-node`. */
  readonly name: string;
  readonly checks: readonly ConformanceCheck[];
  readonly leftOut: readonly SkippedTest[];
}
