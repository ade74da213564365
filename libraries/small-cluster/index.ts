// The API of the small cluster, an in-memory Kubernetes. Simulations and controller suites import
// it as `#small-cluster`.

export * from '#kubernetes-logic';
export * from './controller/small-queue.ts';
export * from './controller/sync-key.ts';
export * from './fake-runtime.ts';
export * from './small-cluster.ts';
export * from './websites/describe-attempt.ts';
export * from './websites/operator-process.ts';
export * from './websites/website-cluster.ts';
