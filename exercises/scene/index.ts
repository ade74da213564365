// What the scene of an exercise imports, as `#scene`.

export * from './props.ts';
export type * from './scene.ts';
export * from './wordings.ts';
