/**
 * The bundled source of `main.ts`, as an expression that evaluates to its `serve` function. The
 * build fills it in.
 */
export const realmProgram: string = '';
