/** What a probe checks: whether a container has started, is alive, or is ready for traffic. */
export type ProbeType = 'startup' | 'liveness' | 'readiness';

/**
 * The kubelet's current probe result for a container. It's `unknown` only for a startup probe that is still undecided.
 * Upstream: kubernetes pkg/kubelet/prober/results/results_manager.go.
 */
export type ProbeResult = 'success' | 'failure' | 'unknown';

/** Returns the probe workers' current result, or undefined if no worker of this type has seen the container. */
export type ProbeResults = (type: ProbeType, containerID: string) => ProbeResult | undefined;
