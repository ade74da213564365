// The entry point for running a simulated cluster in a browser.

export { ClusterClient } from './client/cluster-client.ts';
export { loadReferences } from './client/load-references.ts';
export { simulatedClusterOptions } from './client/simulate-cluster.ts';
export { SimulatedBackend } from './client/simulated-backend.ts';
export type { CoreInput, CoreOutput } from './kubernetes/live/exchange.ts';
export type { LiveClusterOptions } from './kubernetes/live/live-cluster.ts';
export { LiveCluster } from './kubernetes/live/live-cluster.ts';
export type { Stage } from './kubernetes/live/stage.ts';
export { FakeMachine } from './kubernetes/node/runtime/fake-machine.ts';
export { findLoopBodies } from './scenes/loop-bodies.ts';
export { playPassed, playUnfinished } from './scenes/rehearse-scene.ts';
export { type CoreBundle, entryFile } from './supervisor/core-bundle.ts';
