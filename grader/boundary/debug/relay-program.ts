/** The bundled source of `relay.ts`. The build fills it in. */
export const relayProgram: string = '';
