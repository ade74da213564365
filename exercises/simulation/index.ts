// The API that simulations import as `#simulation`.

export * from '../../text/messages.ts';
export * from '../../text/words.ts';
export * from './canvas.ts';
export * from './choices.ts';
export type * from './cluster-picture.ts';
export * from './describe-cluster.ts';
export * from './draw-cluster.ts';
export { podSymbols, shortName } from './draw-pods.ts';
export { isOverloaded } from './draw-rows.ts';
export * from './join-clauses.ts';
export { alignText, maxWidth, padSpan } from './line-layout.ts';
export * from './live-lister.ts';
export * from './narrate-cluster.ts';
export * from './panel.ts';
export * from './pick-outcome.ts';
export * from './picture.ts';
export * from './show-cluster.ts';
export * from './show-panels.ts';
export * from './simulation.ts';
export * from './text-width.ts';
