import { closeSync } from 'node:fs';

/**
 * Closes the file descriptor that the sandbox's script was loaded from, if it was passed as one.
 * Otherwise, as under bubblewrap, that descriptor number belongs to Node and must stay open.
 */
export function closeScriptDescriptor(): void {
  const [, descriptor] = /^\/(?:proc\/self|dev)\/fd\/(\d+)$/.exec(process.argv[1] ?? '') ?? [];
  if (descriptor) closeSync(Number(descriptor));
}
